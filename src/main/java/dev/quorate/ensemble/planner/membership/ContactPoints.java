package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Selects the servers to which a membership change is sent: the synced voters, by pod IP. Voters
 * that reject the superuser password are left out. If all voters reject it, non-voting members are
 * used, because a server authenticates the client itself and forwards its identity to the leader.
 */
public final class ContactPoints {
  private ContactPoints() {}

  public static List<String> of(PlanInput input) {
    return addresses(input, candidates(input));
  }

  /**
   * The servers of a migration's source ensemble do not know the operator's superuser, but the
   * members that follow them do.
   */
  private static SortedSet<MemberId> candidates(PlanInput input) {
    var quorum = input.quorum();
    SortedSet<MemberId> candidates = new TreeSet<>(quorum.synced());
    if (input.state().source().isMigrating()) {
      candidates.addAll(quorum.joinable());
    }
    return candidates;
  }

  /** Leaves out the member that is being removed, because it could not report the outcome. */
  static List<String> excluding(PlanInput input, MemberId leaver) {
    SortedSet<MemberId> others = candidates(input);
    others.remove(leaver);
    return addresses(input, others);
  }

  /** Whether no member accepts the current superuser password. */
  public static boolean allRejectPassword(PlanInput input) {
    var state = input.state();
    return !state.superuser().outdatedMembers().isEmpty()
        && connectedMembers(state).noneMatch(id -> acceptsPassword(state, id));
  }

  private static Stream<MemberId> connectedMembers(ObservedState state) {
    var quorum = state.quorum();
    return Stream.of(quorum.joinable(), quorum.observing(), quorum.synced())
        .flatMap(SortedSet::stream);
  }

  private static boolean acceptsPassword(ObservedState state, MemberId id) {
    return !state.superuser().outdatedMembers().contains(id)
        && state.member(id).pod().flatMap(PodFacts::ip).isPresent();
  }

  private static List<String> addresses(PlanInput input, SortedSet<MemberId> members) {
    var state = input.state();
    boolean ignorePassword =
        state.superuser().outdatedMembers().isEmpty() || allRejectPassword(input);
    var usable =
        members.stream().filter(id -> ignorePassword || acceptsPassword(state, id)).toList();
    var pods =
        (ignorePassword || !usable.isEmpty()
                ? usable.stream()
                : connectedMembers(state).filter(id -> acceptsPassword(state, id)))
            .flatMap(id -> state.member(id).pod().stream())
            .toList();
    return addresses(pods);
  }

  /**
   * A session uses one protocol for all addresses, so TLS is used only if all pods serve it. Pods
   * that reject plaintext never coexist with pods without TLS.
   */
  public static List<String> addresses(List<PodFacts> pods) {
    boolean tls = pods.stream().allMatch(pod -> pod.clientTls().hasPort());
    return pods.stream()
        .flatMap(pod -> (tls ? pod.clientAddress() : pod.plaintextAddress()).stream())
        .toList();
  }
}
