package dev.quorate.ensemble.state.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the operator blames if servers close its connections, as a proxy can do too. */
class ClosedConnectionsTest {
  private static ObservedStates allClosing() {
    return ObservedStates.healthy(3).full(1).full(2).full(3);
  }

  private static ObservedState withConfig(ObservedStates states, String zooCfg) {
    var name = Ensembles.three().names().revisionConfigMap(ObservedStates.REVISION);
    return states.object(new LiveObjectBuilder("ConfigMap", name).zooCfg(zooCfg).build()).build();
  }

  private static String memberMessage(ObservedState state) {
    return MemberHealthCheck.of(state.member(new MemberId(1)), state).message();
  }

  private static String ensembleMessage(ObservedState state) {
    return new PlannerFixture().plan(Ensembles.three(), state).stage().message();
  }

  @ParameterizedTest
  @ValueSource(strings = {"maxClientCnxns=0", "maxClientCnxns=0\nmaxCnxns=0"})
  void serverWithoutALimitIsNotFull(String zooCfg) {
    var state = withConfig(allClosing(), zooCfg);

    assertThat(memberMessage(state)).contains("proxy or firewall").doesNotContain("maxCnxns");
    assertThat(ensembleMessage(state)).doesNotContain("maxCnxns", "may be serving");
  }

  /** ZooKeeper's own default limits each client to 60 connections. */
  @ParameterizedTest
  @ValueSource(strings = {"maxClientCnxns=10", "maxClientCnxns=0\nmaxCnxns=100", "tickTime=2000"})
  void serverWithALimitMayBeFull(String zooCfg) {
    var state = withConfig(allClosing(), zooCfg);

    assertThat(memberMessage(state)).contains("maxCnxns");
    assertThat(ensembleMessage(state)).contains("maxCnxns");
  }

  @Test
  void readyPodsWithoutALimitPointToTheNetwork() {
    var states = allClosing();
    List.of(1, 2, 3).forEach(id -> states.change(id, member -> member.forceReady = true));

    assertThat(ensembleMessage(withConfig(states, "maxClientCnxns=0")))
        .contains("check the network");
  }

  @Test
  void serverWithAnUnknownConfigurationMayBeFull() {
    assertThat(ensembleMessage(allClosing().build())).contains("maxCnxns");
  }
}
