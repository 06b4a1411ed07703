package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.SlowMachineSettings;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the outage metric and events while every reconciliation fails to write the status. */
@Tag("diagnosis")
class RejectedStatusIT extends EnsembleTestBase {
  @BeforeAll
  void startEnsemble() {
    useCluster(RunningCluster.withOperator("rejected-status"));
    applyAndAwaitReady(threeVoters(SlowMachineSettings.SPEC));
  }

  @Test
  void outageAndItsEndAreReported() {
    var faults = new MemberFaultInjector(cluster, ZK);
    var metrics = cluster.operatorMetrics();
    try (var rejection =
        cluster
            .local()
            .api()
            .faultInjector()
            .inject(
                request -> request.isWrite() && request.resource().equals("zookeeperclusters"),
                new Fault.Reject(500, "InternalError", "failed calling webhook"))) {
      faults.freeze("zk-0");
      faults.freeze("zk-1");
      try {
        cluster.await(() -> assertThat(metrics.outageReasons()).containsExactly("QuorumUnknown"));
        user.awaitEvents(ZK, "QuorumUnknown");
      } finally {
        faults.thaw("zk-0");
        faults.thaw("zk-1");
      }
      cluster.await(() -> assertThat(metrics.outageReasons()).isEmpty());
      user.awaitEvents(ZK, "QuorumRestored");
      assertThat(rejection.hits()).isPositive();
    }
  }
}
