package dev.quorate.ensemble.validation;

import dev.quorate.api.AdoptSpec;
import dev.quorate.api.AdoptionSource;
import dev.quorate.api.MigrationGoal;
import dev.quorate.api.MigrationSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.model.spec.Migration;
import java.util.Optional;

/**
 * Converts the fields for taking over an existing ensemble, such as {@code spec.adopt} and {@code
 * spec.migrateFrom}, to an {@link EnsembleOrigin}. Members are observed before the spec is
 * validated, so this class skips invalid values instead of failing.
 */
public final class OriginMapper {
  private OriginMapper() {}

  public static EnsembleOrigin toOrigin(ZookeeperClusterSpec spec) {
    return spec == null
        ? EnsembleOrigin.CREATED_BY_OPERATOR
        : new EnsembleOrigin(
            OriginRules.serverIdMapping(spec),
            Optional.ofNullable(spec.adopt()).map(OriginMapper::adoption),
            Optional.ofNullable(spec.migrateFrom()).map(OriginMapper::migration));
  }

  private static Adoption adoption(AdoptSpec spec) {
    return new Adoption(
        spec.from() != AdoptionSource.STATEFUL_SET,
        OriginRules.subPath(spec),
        OriginRules.strippedValues(spec.services())
            .filter(OriginRules::isServiceName)
            .distinct()
            .toList(),
        spec.from() == AdoptionSource.PRAVEGA_RESOURCE);
  }

  private static Migration migration(MigrationSpec spec) {
    return new Migration(OriginRules.parseServers(spec), spec.until() == MigrationGoal.MOVED);
  }
}
