package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.MemberId;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the voters are distributed over the Kubernetes nodes.
 *
 * @param nodes the node of each voter that has one
 */
public record VoterPlacement(Map<MemberId, String> nodes) {
  /** Reads the placement of the given voters from their pods. */
  public static VoterPlacement of(ObservedState state, Collection<MemberId> voters) {
    Map<MemberId, String> nodes = new TreeMap<>();
    voters.forEach(id ->
        state
            .member(id)
            .pod()
            .flatMap(pod -> pod.placement().node())
            .ifPresent(node -> nodes.put(id, node)));
    return new VoterPlacement(nodes);
  }

  /** Whether the voters share more nodes than in their best recorded placement. */
  public static boolean hasWorsened(ObservedState state) {
    var best = new VoterPlacement(state.memberRecords().spread().nodes());
    return of(state, best.nodes().keySet()).isWorseThan(best);
  }

  /** Counts the voters on the node of this voter, including itself. */
  public int countOnNodeOf(MemberId id) {
    return Collections.frequency(nodes.values(), nodes.get(id));
  }

  public boolean hasMajorityOnOneNode() {
    return nodes.keySet().stream().anyMatch(id -> 2 * countOnNodeOf(id) > nodes.size());
  }

  /** Whether more pairs of voters share a node. */
  public boolean isWorseThan(VoterPlacement other) {
    return countPairs() > other.countPairs();
  }

  private int countPairs() {
    return nodes.keySet().stream().mapToInt(id -> countOnNodeOf(id) - 1).sum() / 2;
  }
}
