package dev.quorate.plan;

import dev.quorate.facts.QuorumView;
import dev.quorate.model.MemberId;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The voters that an action relies on to keep the quorum (I1).
 *
 * <p>A leader reports a follower as synced until {@code syncLimit} runs out, so the four-letter
 * words do not show a recent partition or a hung disk. These voters must therefore pass a write
 * check immediately before the action.
 */
public final class RemainingVoters {
  private RemainingVoters() {}

  /** Empty for an action that neither takes a synced voter away nor adds a vote. */
  public static SortedSet<MemberId> after(Action action, QuorumView quorum) {
    return switch (action) {
      case Action.EvictPod evict -> after(List.of(evict.member()), List.of(), quorum);
      case Action.DeletePod delete -> after(List.of(delete.member()), List.of(), quorum);
      case Action.Reconfigure reconfigure ->
          after(
              reconfigure.change().leaving(),
              reconfigure.change().joining().stream()
                  .filter(server -> server.role() == Role.VOTER)
                  .map(ServerLine::id)
                  .filter(quorum.joinable()::contains)
                  .toList(),
              quorum);
      default -> new TreeSet<>();
    };
  }

  private static SortedSet<MemberId> after(
      Collection<MemberId> leaving, List<MemberId> joining, QuorumView quorum) {
    SortedSet<MemberId> remaining = new TreeSet<>(quorum.synced());
    boolean losesVoter = remaining.removeAll(leaving);
    remaining.addAll(joining);
    return losesVoter || !joining.isEmpty() ? remaining : new TreeSet<>();
  }
}
