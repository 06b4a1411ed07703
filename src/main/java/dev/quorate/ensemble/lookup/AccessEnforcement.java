package dev.quorate.ensemble.lookup;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.AccessRulesCheck;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable.Advisory;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the members of an ensemble enforce the access records in its data.
 *
 * @param isActive whether every member that serves enforces them, now and after any restart, so
 *     that the operator may write records
 * @param gap why the ACLs must still be scanned; empty if the members leave no way around a record
 */
public record AccessEnforcement(boolean isActive, Optional<String> gap) {
  public static final AccessEnforcement COMPLETE = new AccessEnforcement(true, Optional.empty());

  /** With this vulnerability, one kind of request avoids the members' check. */
  private static final Advisory BYPASS =
      ValidationTables.fromClasspath().versions().advisories().stream()
          .filter(advisory -> advisory.id().equals("CVE-2026-79993"))
          .findFirst()
          .orElseThrow();

  static AccessEnforcement of(Ensemble ensemble, ObservedState state) {
    var cause = new AccessRulesCheck(ensemble, state).findInactiveCause();
    if (cause.isPresent()) {
      return inactive(cause.get());
    }
    if (possibleVersions(ensemble, state).noneMatch(BYPASS::affects)) {
      return COMPLETE;
    }
    var fixed = BYPASS.fixed().stream().map(ZooKeeperVersion::toString).toList();
    return new AccessEnforcement(
        true,
        Optional.of(
            "before ZooKeeper %s, %s (%s); upgrade spec.version of ZookeeperCluster %s"
                .formatted(
                    String.join(" and ", fixed),
                    BYPASS.about(),
                    BYPASS.id(),
                    ensemble.names().qualifiedName())));
  }

  /** Includes what a member that is down would return with. */
  private static Stream<ZooKeeperVersion> possibleVersions(Ensemble ensemble, ObservedState state) {
    return Stream.of(
            Stream.of(ensemble.version()),
            state.runningVersions(),
            state.pods().flatMap(pod -> pod.settings().version().stream()),
            state.statefulSets().values().stream()
                .flatMap(set -> set.template().flatMap(ObservedPodTemplate::version).stream()))
        .flatMap(versions -> versions);
  }

  /** Returns the state of an ensemble that must not get records yet. */
  public static AccessEnforcement inactive(String cause) {
    return new AccessEnforcement(false, Optional.of(cause));
  }

  /** Returns whether the records alone keep clients out. */
  public boolean isComplete() {
    return isActive && gap.isEmpty();
  }
}
