package dev.quorate.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leader uses up its 32-bit transaction counter, and ZooKeeper forces an election. */
@Tag("failure")
class ZxidRolloverIT extends EnsembleTestBase {
  /** ZooKeeper's own test setting makes each leader start 1,000 transactions before the end. */
  private static final String NEARLY_EXHAUSTED =
      "-Dzookeeper.testingonly.initialZxid=" + (0xffffffffL - 1000);

  @Test
  void rolloverIsAnnouncedAndRestartsNoMember() throws Exception {
    useCluster(RunningCluster.withoutOperator("zxid-rollover"));
    Files.writeString(cluster.local().kubelet().files().extraJavaOptionsFile(), NEARLY_EXHAUSTED);
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    applyAndAwaitReady(threeVoters(""));
    var pods = liveMembers.uids();
    long epoch = liveMembers.epoch();
    startLoad();

    cluster.await(() -> assertThat(findProblem("ZxidRollOver")).isPresent());
    cluster.await(() -> assertThat(liveMembers.epoch()).isGreaterThan(epoch));
    user.awaitReady(ZK);
    awaitWrites();

    assertThat(liveMembers.uids()).isEqualTo(pods);
    assertThat(liveMembers.restarts()).isZero();
    assertThat(user.eventReasons(ZK)).doesNotContain("RepairingMember");
  }
}
