package dev.quorate.ensemble.execute.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.testing.ObservedStates;
import dev.quorate.zookeeper.session.ClientCertificate;
import dev.quorate.zookeeper.session.Login;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class RemainingVotersCheckTest {
  private static final ClientCertificate CERTIFICATE = new ClientCertificate("own", "trusted");

  private final Set<String> checked = ConcurrentHashMap.newKeySet();
  private String failingIp = "";

  private List<String> check(Action action, ObservedState state) {
    return new RemainingVotersCheck(
            (server, login) -> {
              checked.add(
                  server.host()
                      + ":"
                      + server.number()
                      + (login.certificate().isPresent() ? " TLS" : ""));
              return Optional.of("its disk hangs").filter(_ -> server.host().equals(failingIp));
            })
        .findFailures(action, state, new Login.Anonymous(Optional.of(CERTIFICATE)));
  }

  private static String ip(ObservedState state, int id) {
    return state.member(new MemberId(id)).pod().orElseThrow().ip().orElseThrow();
  }

  private static Action evict(ObservedState state, int id) {
    var member = new MemberId(id);
    return Action.EvictPod.of(member, state.member(member).pod().orElseThrow(), false, "restart");
  }

  private static Action reconfigure(ObservedState state, int id, MembershipChange change) {
    var config = state.quorum().config().ifKnown().orElseThrow();
    return new Action.Reconfigure(new MemberId(id), change, config, List.of(), "scale");
  }

  @Test
  void evictionChecksEveryOtherVoterIncludingTheLeader() {
    var state = ObservedStates.healthy(3).build();
    assertThat(check(evict(state, 1), state)).isEmpty();
    assertThat(checked).containsOnly(ip(state, 2) + ":2181", ip(state, 3) + ":2181");
  }

  @Test
  void failureNamesTheVoterAndTheCause() {
    var state = ObservedStates.healthy(3).build();
    failingIp = ip(state, 3);
    assertThat(check(evict(state, 1), state))
        .containsExactly(
            "zk-2 failed the write check and cannot be counted for the quorum: its disk hangs");
  }

  @Test
  void faultyVoterItselfCanBeRestarted() {
    var state = ObservedStates.healthy(3).build();
    failingIp = ip(state, 3);
    assertThat(check(evict(state, 3), state)).isEmpty();
  }

  @Test
  void repairingAVoterThatIsDownNeedsNoCheck() {
    var state = ObservedStates.healthy(3).podFailed(1, "Evicted").build();
    var member = new MemberId(1);
    var pod = state.member(member).pod().orElseThrow();
    check(Action.DeletePod.of(member, pod, Reason.HEALING, "it has ended"), state);
    check(reconfigure(state, 1, MembershipChange.leave(member)), state);
    assertThat(checked).isEmpty();
  }

  @Test
  void promotionAlsoChecksTheJoiner() {
    var state = ObservedStates.healthy(4).committed(1, 2, 3).build();
    var joiner = ServerLine.of(new MemberId(4), "zk-3", Role.VOTER);
    check(reconfigure(state, 4, MembershipChange.join(joiner)), state);
    assertThat(checked).hasSize(4).contains(ip(state, 4) + ":2181");
  }

  @Test
  void membersThatRejectPlaintextAreCheckedOverTls() {
    var state = ObservedStates.healthy(3).tls(TlsStage.REQUIRED).build();
    check(evict(state, 1), state);
    assertThat(checked).containsOnly(ip(state, 2) + ":2281 TLS", ip(state, 3) + ":2281 TLS");
  }
}
