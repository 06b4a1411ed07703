package dev.quorate.diagnosis.sample;

import dev.quorate.diagnosis.client.MissingClient;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.QuorumView;
import dev.quorate.health.Formation;
import dev.quorate.health.HealthCheck;
import dev.quorate.model.MemberId;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What is known about an ensemble at one moment.
 *
 * @param formed whether a quorum has ever served
 * @param voters who decides: by the committed configuration, else as recorded
 * @param members by their ids, those that have left and those that do not vote included
 * @param planned epochs that began because the operator took the leader away
 * @param restarted members that the operator restarts itself at this moment
 * @param missing clients that have not come back after an interruption
 */
public record EnsembleSample(
    Instant at,
    Setup setup,
    boolean formed,
    SortedSet<MemberId> voters,
    QuorumView quorum,
    SortedMap<MemberId, MemberSample> members,
    Set<Long> planned,
    Set<MemberId> restarted,
    List<MissingClient> missing) {

  public EnsembleSample {
    planned = Set.copyOf(planned);
    restarted = Set.copyOf(restarted);
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /**
   * From what a pass has seen.
   *
   * @param told by each server that answered; the others have told nothing
   */
  public static EnsembleSample of(
      Setup setup, ObservedState state, Map<MemberId, ServerReport> told) {
    return of(setup, state, told, Map.of());
  }

  /**
   * The same where somebody measures volumes.
   *
   * @param volumeUse percent of the fullest volume of a member, by its id
   */
  public static EnsembleSample of(
      Setup setup,
      ObservedState state,
      Map<MemberId, ServerReport> told,
      Map<MemberId, Double> volumeUse) {
    SortedMap<MemberId, MemberSample> members = new TreeMap<>();
    state
        .members()
        .forEach((id, seen) -> {
          var words = told.getOrDefault(id, ServerReport.NOTHING);
          members.put(
              id,
              new MemberSample(
                  setup.names().pod(id),
                  seen,
                  HealthCheck.of(seen, state),
                  words.figures(),
                  words.settings(),
                  VolumeUse.of(state, id, words, volumeUse),
                  LogSigns.NONE,
                  ProbeSummary.NONE,
                  OptionalDouble.empty()));
        });
    return new EnsembleSample(
        state.now(),
        setup,
        Formation.of(state).isFormed(),
        voters(state),
        state.quorum(),
        members,
        Set.of(),
        Set.of(),
        List.of());
  }

  /** The same when it is known which elections the operator has caused. */
  public EnsembleSample planned(Set<Long> epochs) {
    return new EnsembleSample(
        at, setup, formed, voters, quorum, members, epochs, restarted, missing);
  }

  /** The same when it is known whom the operator restarts. */
  public EnsembleSample restarted(Set<MemberId> ids) {
    return new EnsembleSample(at, setup, formed, voters, quorum, members, planned, ids, missing);
  }

  /** The same when it is known who has not come back. */
  public EnsembleSample without(List<MissingClient> clients) {
    return new EnsembleSample(
        at, setup, formed, voters, quorum, members, planned, restarted, clients);
  }

  /** The same when logs of some members have been read. */
  public EnsembleSample logged(Map<MemberId, LogSigns> logs) {
    return with(member -> member.with(logs.getOrDefault(member.id(), LogSigns.NONE)));
  }

  /**
   * The same where the performance probe works.
   *
   * @param states of members, by the names of their pods
   */
  public EnsembleSample probed(Map<String, ProbeSummary> states) {
    return with(member -> member.with(states.getOrDefault(member.pod(), ProbeSummary.NONE)));
  }

  /** The same when each member's data have been compared with the others'. */
  public EnsembleSample compared(Function<MemberSample, OptionalDouble> otherResults) {
    return with(member -> member.with(otherResults.apply(member)));
  }

  private EnsembleSample with(UnaryOperator<MemberSample> news) {
    SortedMap<MemberId, MemberSample> changed = new TreeMap<>(members);
    changed.replaceAll((_, member) -> news.apply(member));
    return new EnsembleSample(
        at, setup, formed, voters, quorum, changed, planned, restarted, missing);
  }

  private static SortedSet<MemberId> voters(ObservedState state) {
    return state
        .quorum()
        .config()
        .ifKnown()
        .map(QuorumConfig::voters)
        .orElseGet(() -> recordedVoters(state));
  }

  private static SortedSet<MemberId> recordedVoters(ObservedState state) {
    return state.membership().ifKnown().flatMap(recorded -> recorded).stream()
        .flatMap(recorded -> recorded.servers().stream())
        .filter(server -> server.role() == Role.VOTER)
        .map(ServerLine::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The member that leads, when that is known. */
  public Optional<MemberSample> leader() {
    return quorum.leading().map(members::get);
  }

  /** Whether any server has said anything. */
  public boolean isAnsweredByAny() {
    return members.values().stream().anyMatch(m -> m.seen().server().ifKnown().isPresent());
  }
}
