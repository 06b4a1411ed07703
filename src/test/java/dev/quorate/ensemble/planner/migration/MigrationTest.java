package dev.quorate.ensemble.planner.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.execute.voters.RemainingVotersCheck;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.model.SourceRequest;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.model.spec.Migration;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.zookeeper.session.Login;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that a migration does not harm the serving source ensemble. */
class MigrationTest {
  private static final long VERSION = 1L << 32;
  private static final ServerIdMapping FROM_11 = new ServerIdMapping(11);
  private static final List<ServerLine> SOURCE_SERVERS =
      IntStream.rangeClosed(1, 3)
          .mapToObj(id ->
              ServerLine.parse("server.%1$d=m%1$d.example:2888:3888".formatted(id)).orElseThrow())
          .toList();
  private static final Ensemble FOLLOWING =
      ensemble(FROM_11, Optional.of(new Migration(SOURCE_SERVERS, false)));
  private static final Ensemble MIGRATING =
      ensemble(FROM_11, Optional.of(new Migration(SOURCE_SERVERS, true)));
  private static final ResourceNames NAMES = MIGRATING.names();

  private final PlannerFixture steps = new PlannerFixture();

  private static Ensemble ensemble(ServerIdMapping serverIdMapping, Optional<Migration> migration) {
    return Ensembles.of(3)
        .withOrigin(new EnsembleOrigin(serverIdMapping, Optional.empty(), migration))
        .build();
  }

  private static QuorumConfig config(long version, int... voters) {
    return new QuorumConfig(
        version,
        IntStream.of(voters)
            .mapToObj(id ->
                id <= 3
                    ? SOURCE_SERVERS.get(id - 1)
                    : NAMES.serverLine(new MemberId(id), Role.VOTER))
            .toList());
  }

  /** Server 1 leads the running source servers and the given number of managed members. */
  private static SourceEnsembleFacts source(QuorumConfig config, int managed, int... running) {
    int followers = running.length - 1 + managed;
    long voting =
        config.voters().stream()
                .filter(
                    id -> id.value() > 10 || IntStream.of(running).anyMatch(n -> n == id.value()))
                .count()
            - 1;
    SortedMap<MemberId, Probed<ServerFacts>> responses = new TreeMap<>();
    for (int id : running) {
      var sync =
          new ServerFacts.Sync(
              "any - broadcast",
              OptionalLong.of(followers),
              OptionalLong.of(followers - voting),
              OptionalLong.empty());
      responses.put(
          new MemberId(id),
          Probed.known(
              new Serving(
                  id == 1 ? ServerMode.LEADER : ServerMode.FOLLOWER,
                  ObservedStates.EPOCH << 32,
                  "3.8.5",
                  Probed.known(sync),
                  Probed.known(config),
                  Probed.unknown("-"),
                  Probed.unknown("-"))));
    }
    return new SourceEnsembleFacts(SOURCE_SERVERS, responses);
  }

  private static ObservedStates following(QuorumConfig config) {
    var states = ObservedStates.withNames(NAMES).committed(config).replicas(3);
    IntStream.rangeClosed(11, 13)
        .forEach(
            id -> states.synced(id).revision(id, PlannerFixture.revisions(MIGRATING).voters()));
    return states.membership(
        Probed.known(
            Optional.of(RecordedMemberships.of(config.servers(), true, Optional.empty(), false))));
  }

  private static ObservedState observe(ObservedStates states, SourceEnsembleFacts source) {
    var s = states.build();
    return new ObservedState(
        s.now(),
        s.objects(),
        s.formedInStatus(),
        s.publishedOutline(),
        s.membership(),
        s.statefulSets(),
        s.superuser(),
        s.tls(),
        s.members(),
        QuorumView.of(NAMES, s.members().values(), Map.of(), source),
        FROM_11,
        source,
        s.podNames(),
        AuthFacts.NONE,
        RecordedFacts.NONE);
  }

  private static ObservedState initialState(SourceEnsembleFacts source) {
    return observe(ObservedStates.withNames(NAMES), source);
  }

  private static ObservedState stateWith(QuorumConfig config, int... running) {
    return observe(following(config), source(config, 3, running));
  }

  private void assertBlocked(Ensemble ensemble, ObservedState state, String message) {
    var plan = steps.plan(ensemble, state);
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.stage().message()).contains(message);
  }

  /** Otherwise the new members would form a separate empty ensemble, or never get a vote. */
  @Test
  void nothingIsCreatedUntilTheSourceIsSyncedAndPrepared() {
    assertBlocked(
        MIGRATING,
        initialState(source(config(VERSION, 1, 2, 3), 0)),
        "server.1 (m1.example): the operator has not queried the server");
    assertBlocked(
        MIGRATING, initialState(source(config(VERSION, 1, 2, 3), 0, 1)), "not a majority");
    assertBlocked(
        MIGRATING, initialState(source(config(VERSION, 1, 2, 3), 0, 1, 2)), "2 of 3 voters synced");
    assertBlocked(
        MIGRATING, initialState(source(config(0, 1, 2, 3), 0, 1, 2, 3)), "reconfigEnabled");
  }

  @Test
  void initialMembershipContainsTheSourceServers() {
    steps.plan(MIGRATING, initialState(source(config(VERSION, 1, 2, 3), 0, 1, 2, 3)));

    assertThat(steps.configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
  }

  @Test
  void statusDoesNotSuggestRemovingASourceServerByHand() {
    var source = config(VERSION, 1, 2, 3).servers().getFirst();

    assertThat(MembershipDrift.removalAdvice(source, MIGRATING.names()))
        .doesNotContain("reconfig -remove");
  }

  @Test
  void membersGetVotesOnlyIfTheSpecRequestsIt() {
    var state = stateWith(config(VERSION, 1, 2, 3), 1, 2, 3);

    assertThat(steps.nextSteps(FOLLOWING, state)).containsExactly("wait for FollowingSource");
    assertThat(steps.nextSteps(MIGRATING, state))
        .singleElement()
        .asString()
        .startsWith("join server.11=zk-0.")
        .doesNotEndWith("[]");
  }

  @Test
  void sourceServerIsStoppedBeforeItsRemovalAndTheNextJoin() {
    assertThat(
            steps
                .plan(MIGRATING, stateWith(config(VERSION, 1, 2, 3, 11), 1, 2, 3))
                .stage()
                .message())
        .startsWith("stop server.3 (m3.example) permanently now; 4 of 4");
    assertThat(steps.nextSteps(MIGRATING, stateWith(config(VERSION, 1, 2, 3, 11), 1, 2)))
        .singleElement()
        .asString()
        .startsWith("leave [3]");
    assertThat(steps.nextSteps(MIGRATING, stateWith(config(VERSION, 1, 2, 3, 11), 1, 3)))
        .containsExactly("wait for Moving");
    assertThat(
            steps.plan(MIGRATING, stateWith(config(VERSION, 1, 2, 11), 1, 2, 3)).stage().message())
        .contains("stop server.3", "second ensemble");
  }

  /** The cutover was interrupted after the user had stopped server.3. */
  @Test
  void rollbackAsksForAStoppedServerThatStillHasItsVote() {
    var state = stateWith(config(VERSION, 1, 2, 3, 11), 1, 2);

    assertThat(steps.plan(FOLLOWING, state).stage().message())
        .contains("waiting for server.3", "if it is stopped, start it now");
  }

  /** The server is not in the dynamic configuration, so only the action has its address. */
  @Test
  void rollbackChecksTheReturningSourceServerAtItsAddress() {
    var state = stateWith(config(VERSION, 1, 11, 12), 1, 2);
    var join =
        steps.plan(FOLLOWING, state).actions().stream()
            .filter(Action::isDisruptive)
            .findFirst()
            .orElseThrow();
    Set<String> checked = ConcurrentHashMap.newKeySet();
    var check =
        new RemainingVotersCheck((server, _) -> {
          checked.add(server.host());
          return Optional.empty();
        });

    assertThat(check.findFailures(join, state, new Login.Anonymous())).isEmpty();
    assertThat(checked).hasSize(4).contains("m1.example", "m2.example");
  }

  /** Otherwise a slow network could trigger the last step. */
  @Test
  void serverThatTheLeaderCountsIsNotConsideredStopped() {
    var config = config(VERSION, 1, 2, 3, 11);
    var source = source(config, 3, 1, 2, 3);
    var responses = new TreeMap<>(source.probeResults());
    responses.put(new MemberId(3), Probed.unknown("no response within 2 s"));

    assertThat(
            steps.nextSteps(
                MIGRATING, observe(following(config), source.withProbeResults(responses))))
        .containsExactly("wait for MoveHeld");
  }

  /**
   * Otherwise its configuration would be recorded, and restarting members would discard their data
   * for its data.
   */
  @Test
  void separateQuorumOfSourceServersIsIgnored() {
    var managed = following(config(VERSION, 1, 11, 12)).pvcWithFormedRecord(11).electing();

    assertThat(
            observe(managed, source(config(VERSION + 9, 1, 2, 3), 0, 1, 2)).quorum().isAvailable())
        .isFalse();
  }

  @Test
  void migrateFromAndServerIdsCannotChangeDuringAMigration() {
    var state = observe(following(config(VERSION, 1, 2, 11)), SourceEnsembleFacts.NONE);

    assertBlocked(ensemble(FROM_11, Optional.empty()), state, "the migration is not finished");
    assertBlocked(
        ensemble(new ServerIdMapping(21), MIGRATING.names().origin().migration()),
        state,
        "set spec.firstServerId to 11");
  }

  /** Older releases of the CLI read the message, so it must agree with the field. */
  @Test
  void requestsForSourceServersAreReportedInAFieldAndInTheMessage() {
    assertRequest(
        MIGRATING,
        stateWith(config(VERSION, 1, 2, 3, 11), 1, 2, 3),
        new SourceRequest(SourceRequest.Action.STOP, "m3.example", false));
    assertRequest(
        MIGRATING,
        stateWith(config(VERSION, 1, 11, 12, 13), 1),
        new SourceRequest(SourceRequest.Action.STOP, "m1.example", true));
    assertRequest(
        MIGRATING,
        stateWith(config(VERSION, 1, 2, 3, 11), 1, 3),
        new SourceRequest(SourceRequest.Action.SYNC, "m2.example", false));
    assertRequest(
        FOLLOWING,
        stateWith(config(VERSION, 1, 11, 12), 1),
        new SourceRequest(SourceRequest.Action.START, "m2.example", false));
  }

  private void assertRequest(Ensemble ensemble, ObservedState state, SourceRequest expected) {
    var plan = steps.plan(ensemble, state);
    assertThat(plan.blockers().stream().flatMap(blocker -> blocker.sourceRequest().stream()))
        .containsExactly(expected);
  }

  /** The first member follows the source, and the other two are in the join queue. */
  private static ObservedStates queued() {
    var servers = new ArrayList<>(SOURCE_SERVERS);
    servers.add(NAMES.serverLine(new MemberId(11), Role.OBSERVER));
    var queue = new JoinQueue(Map.of(new MemberId(12), "zk-1", new MemberId(13), "zk-2"), Map.of());
    var recorded =
        RecordedMemberships.of(
            servers, true, Optional.empty(), false, MemberRecords.NONE.with(queue));
    return following(config(VERSION, 1, 2, 3))
        .creating(12)
        .creating(13)
        .membership(Probed.known(Optional.of(recorded)));
  }

  /** No member joins before all follow, so a queue that waited for a join would never move. */
  @Test
  void nextServerStartsWhenThePreviousOneFollowsTheSource() {
    var plan =
        steps.plan(FOLLOWING, observe(queued(), source(config(VERSION, 1, 2, 3), 1, 1, 2, 3)));

    assertThat(plan.actions().getLast())
        .isInstanceOfSatisfying(
            Action.AddPod.class,
            add ->
                assertThat(add.membership().orElseThrow().getData())
                    .containsEntry(RecordKeys.JOIN_WAITING, "13=zk-2\n"));
  }

  @Test
  void noMemberGetsAVoteWhileTheStartOfTheNextOneIsHeldBack() {
    var held = Ensembles.of(3).withOrigin(FOLLOWING.names().origin()).requireApproval().build();
    var source = source(config(VERSION, 1, 2, 3), 1, 1, 2, 3);

    assertThat(steps.nextSteps(held, observe(queued(), source)))
        .containsExactly("keep 1 pods, not [12, 13]");
    assertThat(
            steps.nextSteps(
                held, observe(queued().replicas(1).podMissing(12).podMissing(13), source)))
        .containsExactly("wait for WaitingForApproval");
  }
}
