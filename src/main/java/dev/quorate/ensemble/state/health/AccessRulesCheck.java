package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;

/**
 * Determines whether the members enforce access rules. Reaching {@link AccessRulesStage#REQUIRED}
 * needs a current report from every member (invariant I15). Afterwards only evidence to the
 * contrary counts, because a member that is down cannot return without enforcing.
 */
public record AccessRulesCheck(Ensemble ensemble, ObservedState state) {

  /** Returns the stage to record. The PVCs keep it if the membership ConfigMap is lost. */
  public AccessRulesStage nextStage() {
    var recorded = state.recordedAccessRules();
    boolean isOnPvcs =
        state.dataPvcs().anyMatch(pvc -> pvc.hasFormed() && pvc.records().requiresAccessRules());
    boolean isDue =
        recorded == AccessRulesStage.WANTED && findObstacle().isEmpty() && haveAllConfirmed();
    return isOnPvcs || isDue ? AccessRulesStage.REQUIRED : recorded;
  }

  /** Returns why no record may be written, and the remedy; empty if the members enforce them. */
  public Optional<String> findInactiveCause() {
    var obstacle = findObstacle();
    if (obstacle.isPresent() || state.recordedAccessRules() == AccessRulesStage.REQUIRED) {
      return obstacle;
    }
    return Optional.of(
        "not all members of ZookeeperCluster %s have confirmed yet that they enforce access rules; its status shows which member is down"
            .formatted(names().qualifiedName()));
  }

  private Optional<String> findObstacle() {
    return findExternalServers()
        .or(this::findOpenAdoption)
        .or(this::findUnableMembers)
        .or(this::findOutdatedSingleVoter)
        .or(this::findPendingRestarts);
  }

  /** This includes a migration, which can be rolled back until its last source server has left. */
  private Optional<String> findExternalServers() {
    if (state.knownServers().stream().allMatch(names()::isManagedInAnyDomain)) {
      return Optional.empty();
    }
    return Optional.of(
        "ZookeeperCluster %s has external servers, which do not enforce access rules; finish the migration, or remove them from the ensemble"
            .formatted(names().qualifiedName()));
  }

  private Optional<String> findOpenAdoption() {
    if (!names().isAdopted() || state.findObject("Secret", names().rollbackSecret()).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the adoption can still be rolled back to servers that do not enforce access rules; to end it, run "
            + ShellLine.format(
                "kubectl zk adopt finish %s -n %s", names().cluster(), names().namespace()));
  }

  /** Explains that members have the code but do not enforce, so that a restart would not help. */
  public Optional<String> findUnableMembers() {
    if (state.members().values().stream()
        .noneMatch(m -> !m.lacksAccessRules() && reports(m, false))) {
      return Optional.empty();
    }
    return Optional.of(
        "members of ZookeeperCluster %s cannot enforce access rules, because their image has a modified ZooKeeper or sets skipACL; correct spec.image"
            .formatted(names().qualifiedName()));
  }

  /** Explains that the only voter needs a restart, which the operator leaves to the user. */
  public Optional<String> findOutdatedSingleVoter() {
    var voters = ServerLine.voterIds(state.knownServers());
    if (voters.size() != 1 || !state.member(voters.getFirst()).lacksAccessRules()) {
      return Optional.empty();
    }
    String restart =
        ShellLine.format("kubectl zk restart %s -n %s", names().cluster(), names().namespace());
    return Optional.of(
        "%s needs a restart to enforce access rules, and the operator does not restart the only voter for that; %s"
            .formatted(
                names().pod(voters.getFirst()),
                ensemble.hasEphemeralStorage()
                    ? "set spec.replicas to 3, because a restart would delete the ephemeral data"
                    : "set spec.replicas to 3, or accept a short outage and run " + restart));
  }

  private Optional<String> findPendingRestarts() {
    boolean areTemplatesCurrent =
        state.statefulSets().values().stream()
            .flatMap(set -> set.template().stream())
            .allMatch(ObservedPodTemplate::hasAccessRules);
    if (areTemplatesCurrent
        && state.members().values().stream().noneMatch(ObservedMember::lacksAccessRules)) {
      return Optional.empty();
    }
    return Optional.of(
        "the members of ZookeeperCluster %s must restart once to enforce access rules; its status shows the progress, or the approval or window that they wait for"
            .formatted(names().qualifiedName()));
  }

  private boolean haveAllConfirmed() {
    return state.quorum().isAvailable()
        && state.knownServers().stream()
            .allMatch(server -> reports(state.member(server.id()), true));
  }

  private static boolean reports(ObservedMember member, boolean enforces) {
    return member
        .serving()
        .filter(server -> server.enforcesAccessRules().equals(Probed.known(enforces)))
        .isPresent();
  }

  private ResourceNames names() {
    return ensemble.names();
  }
}
