package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the warning about stopping an ensemble whose data may be on node-local volumes. The volumes
 * of the local cluster are directories, and their PVCs name no provisioner.
 */
@Tag("storage")
class StopWarningIT extends EnsembleTestBase {
  @Test
  void stoppingWarnsAboutNodeAutoscalersInStatusAndWithAnEvent() {
    startEnsemble("stop-warning", Manifests.ensemble(ZK, 1));
    assertThat(user.eventReasons(ZK)).doesNotContain("SpecWarning");

    user.apply(Manifests.ensemble(ZK, 1, "stopped: true"));

    user.awaitEvents(ZK, "SpecWarning");
    cluster.await(() -> {
      assertThat(liveMembers.pods()).isEmpty();
      assertThat(user.message(ZK, "SpecWarnings"))
          .startsWith("spec.stopped: PVC data-zk-0 ")
          .contains("every copy of the data", "scale-down-disabled=true");
    });
  }
}
