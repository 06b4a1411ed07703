package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.quorum.MemberId;
import java.util.Optional;

/**
 * How a {@link PendingStep} affects the quorum, as shown to the user who approves it.
 *
 * @param before a summary of the quorum before the step
 * @param tolerableFailures how many more voters may fail during the step; negative if the step
 *     itself loses the quorum
 * @param after a summary of the quorum after the step
 * @param causesElection whether the step restarts or removes the leader
 */
public record QuorumImpact(
    String before, int tolerableFailures, String after, boolean causesElection) {

  public static QuorumImpact of(PlanInput before, Action action, PlanInput after) {
    var quorum = before.state().quorum();
    return new QuorumImpact(
        QuorumSummary.format(quorum),
        Math.min(
            toleratedFailuresDuring(quorum, action), after.state().quorum().tolerableFailures()),
        QuorumSummary.format(after.state().quorum()),
        findRemovedMember(action)
            .map(id -> quorum.knownLeader().equals(Optional.of(id)))
            .orElse(false));
  }

  /** Combines this impact with that of the following action. */
  QuorumImpact followedBy(QuorumImpact next) {
    return new QuorumImpact(
        before,
        Math.min(tolerableFailures, next.tolerableFailures),
        next.after,
        causesElection || next.causesElection);
  }

  private static int toleratedFailuresDuring(QuorumView quorum, Action action) {
    boolean restarts =
        !(action instanceof Action.Reconfigure)
            && findRemovedMember(action).filter(quorum.synced()::contains).isPresent();
    int majority = quorum.config().ifKnown().orElseThrow().majority();
    return quorum.synced().size() - (restarts ? 1 : 0) - majority;
  }

  /** Returns the member that the action takes out of service, for a restart or for good. */
  private static Optional<MemberId> findRemovedMember(Action action) {
    return switch (action) {
      case Action.EvictPod evict -> evict.onlyMember();
      case Action.DeletePod delete -> delete.onlyMember();
      case Action.Reconfigure change ->
          change.onlyMember().filter(_ -> !change.change().leaving().isEmpty());
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.RemovePods _,
          Action.ReplaceVolumes _,
          Action.StopMembers _,
          Action.NonDisruptive _ ->
          Optional.empty();
    };
  }

  public String describe() {
    String during =
        tolerableFailures < 0
            ? "outage during the step"
            : "may lose %d during the step".formatted(tolerableFailures);
    String afterwards = before.equals(after) ? "unchanged" : after;
    return "%s; %s; afterward %s%s"
        .formatted(
            before, during, afterwards, causesElection ? "; causes one leader election" : "");
  }
}
