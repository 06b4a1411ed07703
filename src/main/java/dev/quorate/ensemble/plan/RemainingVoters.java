package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Determines the voters that an action relies on to keep the quorum while it disrupts a member.
 *
 * <p>A leader reports a follower as synced until {@code syncLimit} expires, so four-letter word
 * commands do not show a recent partition or a hung disk. These voters must therefore prove
 * immediately before the action that they can take part in a write (invariant I1).
 */
public final class RemainingVoters {
  private RemainingVoters() {}

  /** Returns an empty set for an action that neither removes a synced voter nor adds a voter. */
  public static SortedSet<MemberId> afterAction(Action action, QuorumView quorum) {
    return switch (action) {
      case Action.EvictPod evict -> afterAction(List.of(evict.member()), List.of(), quorum);
      case Action.DeletePod delete -> afterAction(List.of(delete.member()), List.of(), quorum);
      case Action.Reconfigure reconfigure ->
          afterAction(
              reconfigure.change().leaving(),
              ServerLine.voterIds(reconfigure.change().joining()).stream()
                  .filter(quorum.joinable()::contains)
                  .toList(),
              quorum);
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.RemovePods _,
          Action.ReplaceVolumes _,
          Action.StopMembers _,
          Action.NonDisruptive _ ->
          new TreeSet<>();
    };
  }

  private static SortedSet<MemberId> afterAction(
      Collection<MemberId> leaving, List<MemberId> joining, QuorumView quorum) {
    SortedSet<MemberId> remaining = new TreeSet<>(quorum.synced());
    boolean losesVoter = remaining.removeAll(leaving);
    remaining.addAll(joining);
    return losesVoter || !joining.isEmpty() ? remaining : new TreeSet<>();
  }
}
