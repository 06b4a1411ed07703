package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an operator that manages two ensembles and may change only one at a time. */
@Tag("roll")
class ChangeSlotsIT extends EnsembleTestBase {
  private static final String ANT = "ant";
  private static final String BEE = "bee";

  @BeforeEach
  void startTwoEnsembles() {
    useCluster(RunningCluster.withoutOperator("turns"));
    cluster.startOperator(Map.of("QUORATE_CONCURRENT_CHANGES", "1"));
    user.apply(Manifests.ensemble(ANT, 1));
    user.apply(Manifests.ensemble(BEE, 1));
    user.awaitReady(ANT);
    user.awaitReady(BEE);
  }

  private void changeConfig(String ensemble) {
    user.apply(Manifests.ensemble(ensemble, 1, "config: {tickTime: \"3000\"}"));
  }

  @Test
  void secondEnsembleReportsWaitingForTurnAndChangesAfterFirst() {
    var memberFaultInjector = new MemberFaultInjector(cluster, ANT);
    List<String> antUids = cluster.liveMembers(ANT).uids();
    List<String> beeUids = cluster.liveMembers(BEE).uids();

    memberFaultInjector.suspendDns("ant-0");
    changeConfig(ANT);
    cluster.await("a new ant", () -> !cluster.liveMembers(ANT).uids().equals(antUids));
    changeConfig(BEE);
    user.awaitCondition(BEE, "Ready", "False WaitingForTurn");
    cluster.await(() ->
        assertThat(user.message(BEE, "Ready"))
            .contains(
                "to finish changing default/ant", "next: 1 of 1 members still have to restart"));
    assertThat(cluster.liveMembers(BEE).uids()).isEqualTo(beeUids);
    cluster.await("it serves", () -> cluster.liveMembers(BEE).areAllVotersSynced());

    memberFaultInjector.resumeDns("ant-0");
    user.awaitReady(ANT);
    user.awaitReady(BEE);
    assertThat(cluster.liveMembers(BEE).uids()).isNotEqualTo(beeUids);
  }
}
