package dev.quorate.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.LiveMembers;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One operator scales two ensembles at the same time, both under client load. */
@Tag("roll")
class TwoEnsemblesIT extends EnsembleTestBase {
  private static final String ANT = "ant";
  private static final String BEE = "bee";

  private LiveMembers ants;
  private LiveMembers bees;
  @AutoClose private ClientLoad antLoad;
  @AutoClose private ClientLoad beeLoad;

  @BeforeAll
  void startTwoEnsemblesUnderLoad() throws Exception {
    useCluster(RunningCluster.withOperator("two-ensembles"));
    ants = cluster.liveMembers(ANT);
    bees = cluster.liveMembers(BEE);
    user.apply(Manifests.ensemble(ANT, 1));
    user.apply(Manifests.ensemble(BEE, 3));
    user.awaitReady(ANT);
    user.awaitReady(BEE);
    antLoad = ClientLoad.start(ants::addresses);
    beeLoad = ClientLoad.start(bees::addresses);
  }

  @Test
  @Order(1)
  void oneEnsembleScalesUpWhileOtherScalesDown() {
    user.apply(Manifests.ensemble(ANT, 3));
    user.apply(Manifests.ensemble(BEE, 1));
    user.awaitReady(ANT);
    user.awaitReady(BEE);
    cluster.await(() -> {
      assertThat(ants.voters()).containsExactly(1, 2, 3);
      assertThat(bees.voters()).containsExactly(1);
    });
  }

  @Test
  @Order(2)
  void blockedEnsembleDoesNotBlockOther() {
    var memberFaultInjector = new MemberFaultInjector(cluster, ANT);
    memberFaultInjector.suspendDns("ant-3");
    user.apply(Manifests.ensemble(ANT, 5));
    cluster.await("a joiner", () -> ants.pods().contains("ant-3"));
    user.apply(Manifests.ensemble(BEE, 3));
    user.awaitReady(BEE);
    cluster.await(() -> {
      assertThat(bees.voters()).containsExactly(1, 2, 3);
      assertThat(ants.voters()).containsExactly(1, 2, 3);
    });
    user.awaitCondition(ANT, "Ready", "False AddingMember");
    user.apply(Manifests.ensemble(ANT, 3));
    memberFaultInjector.resumeDns("ant-3");
    user.awaitReady(ANT);
    cluster.await(() -> assertThat(ants.pods()).containsExactly("ant-0", "ant-1", "ant-2"));
  }

  @Test
  @Order(3)
  void noAcknowledgedWriteAndNoSessionIsLost() throws Exception {
    for (var load : List.of(antLoad, beeLoad)) {
      load.stopAndVerify().assertGuaranteesKept();
    }
  }
}
