package dev.quorate.model.spec;

import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import java.util.List;
import java.util.Optional;

/**
 * Describes whether an ensemble is created by the operator, adopted (taken over with its pods and
 * volumes), or migrated from a source ensemble whose servers are replaced. The origin determines
 * the names and server IDs of the members.
 */
public record EnsembleOrigin(
    ServerIdMapping numbering, Optional<Adoption> adoption, Optional<Migration> migration) {

  public static final EnsembleOrigin CREATED_BY_OPERATOR =
      new EnsembleOrigin(ServerIdMapping.DEFAULT, Optional.empty(), Optional.empty());

  /**
   * Returns whether the ensemble was adopted from a plain StatefulSet, for example from a Helm
   * chart or a handwritten manifest.
   */
  public boolean isAdoptedStatefulSet() {
    return adoption.filter(adopted -> !adopted.fromPravega()).isPresent();
  }

  /** Returns the Services that clients used before the adoption and continue to use. */
  public List<String> previousServices() {
    return adoption.map(Adoption::services).orElse(List.of());
  }

  /** Returns whether a configured server belongs to the source ensemble of a migration. */
  public boolean isSourceServer(ServerLine server) {
    return migration.filter(source -> source.isSourceServer(server)).isPresent();
  }
}
