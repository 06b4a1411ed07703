package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Optional;

/**
 * The reason why a member's pod must be recreated: an outdated revision (the hash of the pod
 * template and configuration) or ZooKeeper version, a restart request, or an outdated superuser
 * password. A pod with an unknown revision counts as outdated, because unknown is unsafe (invariant
 * I2).
 *
 * @param message the explanation, which follows the member's name in messages
 */
public record RestartReason(Reason reason, String message) {

  /**
   * Returns empty if the member needs no restart.
   *
   * @param revisions the revisions that members should run
   */
  public static Optional<RestartReason> of(
      ObservedMember member, Revisions revisions, Ensemble ensemble, SuperuserFacts superuser) {
    return member
        .pod()
        .flatMap(pod ->
            forOutdatedRevision(member, pod, revisions, ensemble)
                .or(() -> forRestartRequest(pod))
                .or(() -> forOutdatedPassword(member, ensemble.names(), superuser)));
  }

  private static Optional<RestartReason> forOutdatedPassword(
      ObservedMember member, ResourceNames resourceNames, SuperuserFacts superuser) {
    return superuser.outdatedMembers().contains(member.id())
        ? Optional.of(
            new RestartReason(Reason.RESTARTING_MEMBERS, outdatedPasswordMessage(resourceNames)))
        : Optional.empty();
  }

  public static String outdatedPasswordMessage(ResourceNames resourceNames) {
    return "it still uses the old superuser password, not the one in Secret "
        + resourceNames.superuserSecret();
  }

  private static Optional<RestartReason> forOutdatedRevision(
      ObservedMember member, PodFacts pod, Revisions revisions, Ensemble ensemble) {
    var desired = revisions.forMember(member.id());
    if (desired.isEmpty() || member.runsDesiredRevision(revisions)) {
      return Optional.empty();
    }
    if (member.needsSyncGuard(revisions) && pod.runsRevision(desired.get())) {
      return Optional.of(
          new RestartReason(
              Reason.CONFIGURATION_CHANGED,
              "its pod is from before an operator upgrade, and lacks the protection from ZOOKEEPER-2846, which more than three servers need"));
    }
    if (member.needsAccessRules(revisions) && pod.runsRevision(desired.get())) {
      return Optional.of(
          new RestartReason(
              Reason.CONFIGURATION_CHANGED,
              "its pod is from before an operator upgrade, and does not enforce the access rules of users and znodes"));
    }
    var change = RevisionChange.of(member, revisions).map(RevisionChange::describe);
    var otherVersion =
        member
            .serving()
            .flatMap(s -> ZooKeeperVersion.parse(s.version()))
            .filter(running -> !running.equals(ensemble.version()));
    if (otherVersion.isPresent()) {
      String versions =
          "it runs ZooKeeper %s instead of %s".formatted(otherVersion.get(), ensemble.version());
      return Optional.of(
          new RestartReason(
              Reason.VERSION_CHANGED, change.map(text -> text + "; " + versions).orElse(versions)));
    }
    return Optional.of(
        new RestartReason(
            Reason.CONFIGURATION_CHANGED,
            change.orElseGet(() -> describeWithoutInputs(pod, desired.get(), ensemble))));
  }

  private static String describeWithoutInputs(PodFacts pod, String desired, Ensemble ensemble) {
    if (pod.templateRevision().equals(Optional.of(desired))) {
      return "the IP address of a voter's Service changed";
    }
    return pod.revision().isEmpty() && ensemble.names().isAdopted()
        ? "its pod is from before the adoption (spec.adopt)"
        : "it runs revision %s instead of %s".formatted(pod.describeRevision(), desired);
  }

  private static Optional<RestartReason> forRestartRequest(PodFacts pod) {
    if (!pod.userRequests().restart()) {
      return Optional.empty();
    }
    String means =
        pod.has(PodFacts.Flag.RESTART_IN_TEMPLATE)
            ? "kubectl rollout restart, or by Reloader"
            : "the pod annotation " + Labels.RESTART;
    return Optional.of(
        new RestartReason(Reason.RESTART_REQUESTED, "a restart was requested with " + means));
  }
}
