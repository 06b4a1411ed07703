package dev.quorate.ensemble.monitor;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One client of zk-0, with an address in the members' /16 network, does not reconnect after an
 * election.
 */
class MissingClientTrackerTest {
  private String address = "10.0.7.7";
  private Optional<ClientPod> pod = Optional.empty();
  private boolean localSessions;
  private Map<MemberId, ServerReport> reports = Map.of();
  private final MissingClientTracker tracker =
      new MissingClientTracker(
          new Sampler.DataSources(
              _ -> Map.of(),
              (_, _) -> Probed.known(""),
              _ -> Map.of(),
              (_, _) -> Optional.of(Map.of(address, 1)),
              _ -> Probed.known(pod),
              (_, _) -> {},
              _ -> Optional.empty()));

  private void givenPodAtTheAddress(int startedSecond, boolean hostNetwork) {
    var found =
        Yaml.parse(
            Pod.class,
            "{metadata: {name: app, namespace: shop}, spec: {hostNetwork: %s}, status: {phase: Running, startTime: '%s'}}",
            hostNetwork,
            NOW.plusSeconds(startedSecond));
    pod = Optional.of(found).filter(ClientPod::ownsItsIp).map(p -> ClientPod.of(p, Map.of()));
  }

  private List<MissingClient> sample(int second, long epoch, int clients) {
    var states = ObservedStates.healthy(3).epoch(epoch).at(NOW.plusSeconds(second));
    states.change(1, member -> member.ip = Optional.of("10.0.1.5"));
    var global = OptionalLong.of(localSessions ? 0 : clients);
    for (int id = 1; id <= 3; id++) {
      int connections = id == 1 ? clients : 0;
      states.load(
          id,
          new Load(
              0,
              0,
              connections,
              global,
              0,
              5,
              0,
              0,
              OptionalLong.empty(),
              localSessions ? connections : 0));
    }
    return update(states);
  }

  private List<MissingClient> update(ObservedStates states) {
    var diagnosisContext =
        new DiagnosisContext(
            Ensembles.three().names(), Map.of(), Thresholds.defaults(), Map.of(), false);
    return tracker.update(EnsembleSample.of(diagnosisContext, states.build(), reports));
  }

  private List<String> missingAfterElection() {
    sample(0, 3, 1);
    sample(15, 3, 1);
    return sample(90, 4, 0).stream().map(MissingClient::describe).toList();
  }

  @Test
  void sessionThatTheCliTunnelsThroughAMemberIsNotMissed() {
    address = "10.0.1.5";
    givenPodAtTheAddress(-60, false);

    assertThat(missingAfterElection()).isEmpty();
  }

  @Test
  void clientWhosePodStillRunsIsMissing() {
    givenPodAtTheAddress(-60, false);

    assertThat(missingAfterElection()).containsExactly("10.0.7.7 (pod shop/app): 0 of 1 session");
  }

  @Test
  void clientWhosePodWasDeletedIsNotMissing() {
    assertThat(missingAfterElection()).isEmpty();
  }

  @Test
  void clientThatConnectsFromTheNodesBridgeIsMissing() {
    address = "10.0.1.1";

    assertThat(missingAfterElection()).containsExactly("10.0.1.1: 0 of 1 session");
  }

  @Test
  void newerPodThatReusesTheAddressIsNotMissing() {
    givenPodAtTheAddress(60, false);

    assertThat(missingAfterElection()).isEmpty();
  }

  @Test
  void hostNetworkClientIsMissingWithoutAPodName() {
    givenPodAtTheAddress(60, true);

    assertThat(missingAfterElection()).containsExactly("10.0.7.7: 0 of 1 session");
  }

  @Test
  void clientWithALocalSessionIsTracked() {
    localSessions = true;
    givenPodAtTheAddress(-60, false);

    assertThat(missingAfterElection()).hasSize(1);
  }

  /** A global session that ends without an expiry was closed by its client. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyALocalSessionIsLostInAFollowersRestart(boolean isLocal) {
    localSessions = isLocal;
    var noExpiry = MetricValues.of(Map.of(DiagnosticMetric.SESSIONS_EXPIRED, 0.0));
    reports = Map.of(new MemberId(2), new ServerReport(noExpiry, Optional.empty()));
    givenPodAtTheAddress(-60, false);
    sample(0, 3, 1);
    sample(15, 3, 1);
    update(ObservedStates.healthy(3).podMissing(1).at(NOW.plusSeconds(30)));

    assertThat(sample(45, 3, 0)).hasSize(isLocal ? 1 : 0);
  }

  private void sampleWithoutAnswerFrom(int id) {
    givenPodAtTheAddress(-60, false);
    sample(0, 3, 1);
    sample(15, 3, 1);
    update(ObservedStates.healthy(3).readyButUnreachable(id).at(NOW.plusSeconds(30)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void clientThatLeavesWhileAQueryTimesOutIsNotMissing(int member) {
    sampleWithoutAnswerFrom(member);

    assertThat(sample(45, 3, 0)).isEmpty();
    assertThat(sample(180, 3, 0)).isEmpty();
  }

  @Test
  void electionWhileTheLeaderDidNotAnswerIsAnInterruption() {
    sampleWithoutAnswerFrom(2);

    assertThat(sample(300, 4, 0)).hasSize(1);
  }

  @Test
  void lostPodOfASilentMemberIsAnInterruption() {
    sampleWithoutAnswerFrom(1);
    update(ObservedStates.healthy(3).podMissing(1).at(NOW.plusSeconds(45)));

    assertThat(sample(60, 3, 0)).hasSize(1);
  }
}
