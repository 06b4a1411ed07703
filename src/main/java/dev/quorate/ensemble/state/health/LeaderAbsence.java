package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerMode;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/**
 * Classifies why the operator sees no leader. If a majority may still be serving, the state is
 * unknown, which blocks every step that depends on it (invariant I2). If a majority is electing,
 * the election ends without intervention. Otherwise the quorum is lost until members return.
 *
 * @param reason QUORUM_UNKNOWN, NO_LEADER or QUORUM_LOST
 * @param voters the number of voters
 * @param mayServe the voters that report that they serve, or that are unreachable but have a ready
 *     pod or may be full
 * @param mayBeFull whether a voter closes new connections, as it does at a connection limit
 * @param electing the voters that respond, are looking for a leader and may have a vote
 * @param withoutData the voters that have lost their data and therefore their vote
 * @param isEphemeral whether the voters have no PVCs
 * @param isOverdue whether a voter has been electing for longer than any election takes
 */
public record LeaderAbsence(
    Reason reason,
    int voters,
    int mayServe,
    boolean mayBeFull,
    int electing,
    int withoutData,
    boolean isEphemeral,
    boolean isOverdue) {
  private static final Duration LONGEST_ELECTION = Duration.ofMinutes(2);

  /** Counts the states of the given voters. All other members are ignored. */
  public static LeaderAbsence of(ObservedState state, Collection<MemberId> voters) {
    int mayServe = (int) voters.stream().filter(id -> mayServe(state, id)).count();
    int electing = (int) voters.stream().filter(id -> isElecting(state, id)).count();
    int withoutData =
        (int) voters.stream().filter(id -> DataLossCheck.hasLostData(state.member(id))).count();
    int majority = voters.size() / 2 + 1;
    boolean isEphemeral =
        state.statefulSet(Role.VOTER).filter(set -> set.claimTemplates().isEmpty()).isPresent();
    return new LeaderAbsence(
        reason(mayServe, electing, majority),
        voters.size(),
        mayServe,
        voters.stream().map(state::member).anyMatch(state::mayBeFull),
        electing,
        withoutData,
        isEphemeral,
        voters.stream()
            .filter(id -> isElecting(state, id))
            .flatMap(id -> state.member(id).pod().flatMap(PodFacts::serverUnreadySince).stream())
            .anyMatch(since -> since.plus(LONGEST_ELECTION).isBefore(state.now())));
  }

  private static Reason reason(int mayServe, int electing, int majority) {
    if (mayServe >= majority) {
      return Reason.QUORUM_UNKNOWN;
    }
    return mayServe + electing >= majority ? Reason.NO_LEADER : Reason.QUORUM_LOST;
  }

  /** The servers of a migration's source ensemble are not members and are probed separately. */
  private static Probed<ServerFacts> serverState(ObservedState state, MemberId id) {
    return state.source().probeResults().getOrDefault(id, state.member(id).server());
  }

  private static boolean mayServe(ObservedState state, MemberId id) {
    if (state.source().probeResults().containsKey(id)) {
      return !isElecting(state, id);
    }
    var member = state.member(id);
    return member.serving().filter(serving -> serving.mode() != ServerMode.READ_ONLY).isPresent()
        || state.mayBeFull(member)
        || (member.server() instanceof Probed.Unknown<ServerFacts>
            && member.pod().map(PodFacts::ready).orElse(false));
  }

  /** A server in read-only mode is also looking for a leader. */
  private static boolean isElecting(ObservedState state, MemberId id) {
    if (DataLossCheck.hasLostData(state.member(id))) {
      return false;
    }
    return switch (serverState(state, id)) {
      case Probed.Known<ServerFacts>(ServerFacts.NotServing _) -> true;
      case Probed.Known<ServerFacts>(ServerFacts.Serving serving) ->
          serving.mode() == ServerMode.READ_ONLY;
      case Probed.Unknown<ServerFacts> _ -> false;
    };
  }

  /** Returns the quorum size. */
  public int majority() {
    return voters / 2 + 1;
  }

  /**
   * Returns advice for the case that the voters cannot elect a leader without help. Only the user
   * can decide that a lost volume will not come back.
   */
  public Optional<String> findRemedy(ResourceNames resourceNames) {
    String recover =
        ShellLine.format(
            "kubectl zk recover %s -n %s", resourceNames.cluster(), resourceNames.namespace());
    if (reason == Reason.NO_LEADER && isOverdue) {
      return explainEndlessElection(recover);
    }
    if (reason != Reason.QUORUM_LOST || withoutData == 0 || voters - withoutData >= majority()) {
      return Optional.empty();
    }
    String remedy =
        isEphemeral
            ? ". Do not delete the other pods, which may have the last copy. To check the recovery options: "
            : " until their volumes are restored. If the volumes are permanently lost, check the recovery options: ";
    return Optional.of(
        "%d of %d voters have lost their data, so no leader can be elected%s%s"
            .formatted(withoutData, voters, remedy, recover));
  }

  private Optional<String> explainEndlessElection(String recover) {
    // The members may have committed a smaller configuration that the operator has not seen.
    if (withoutData > 0) {
      return Optional.of(
          "the election may depend on a voter that has lost its data. If it does not end, check the recovery options: "
              + recover);
    }
    return voters == 1
        ? Optional.of(
            "the only voter may be waiting for the voters from before an interrupted restore or recovery. Request it again, or check the recovery options: "
                + recover)
        : Optional.empty();
  }

  /** Describes the numbers that led to the classification. */
  public String describe() {
    return switch (reason) {
      case QUORUM_UNKNOWN ->
          ("%d of %d voters may be serving, majority is %d, but the operator cannot confirm a"
                  + " quorum; check %s")
              .formatted(
                  mayServe,
                  voters,
                  majority(),
                  mayBeFull
                      ? "the connection limits maxCnxns and maxClientCnxns"
                      : "the network between the operator and the members");
      case NO_LEADER ->
          ("%d of %d voters are running without a leader, majority is"
                  + " %d: a leader election is in progress")
              .formatted(mayServe + electing, voters, majority());
      default ->
          "too few of the %d voters are serving (a quorum needs %d)".formatted(voters, majority());
    };
  }
}
