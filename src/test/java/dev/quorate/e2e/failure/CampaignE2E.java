package dev.quorate.e2e.failure;

import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.scenario.campaign.Campaign;
import dev.quorate.scenario.campaign.CampaignPlatform;
import dev.quorate.scenario.campaign.CampaignStep;
import dev.quorate.testing.SlowMachineSettings;
import java.util.EnumSet;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a campaign on the test node. {@code dev/campaign --node} starts it. */
@Tag("campaign")
class CampaignE2E {
  private static final int WORKERS = Integer.getInteger("quorate.campaign.workers", 1);
  private static final String THRESHOLDS = "QUORATE_DIAGNOSIS_THRESHOLDS";

  @Test
  void search() {
    var settings = new TreeMap<>(CampaignPlatform.OPERATOR_SETTINGS);
    if (WORKERS > 1) {
      // Simultaneous sequences slow each other down, which is no problem of their ensembles.
      settings.put(THRESHOLDS, SlowMachineSettings.OPERATOR_ENV.get(THRESHOLDS));
    }
    try (var cluster = RealCluster.connect()) {
      var unsupported = EnumSet.copyOf(NodeCampaignPlatform.UNSUPPORTED);
      if (cluster.client().nodes().list().getItems().size() <= WorkersTestBase.WORKERS.size()) {
        unsupported.addAll(CampaignStep.nodeFaults());
      }
      cluster.kubectl("apply", "--server-side", "--force-conflicts", "-k", "crds");
      cluster.kubectl("wait", "--for=condition=Established", "crd", "--all");
      new Campaign(
              (worker, name) -> NodeCampaignPlatform.start(cluster, worker, name, settings),
              WORKERS)
          .search(unsupported);
    }
  }
}
