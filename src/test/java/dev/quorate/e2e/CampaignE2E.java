package dev.quorate.e2e;

import dev.quorate.scenario.Campaign;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a campaign on the test node. {@code dev/campaign --node} starts it. */
@Tag("campaign")
class CampaignE2E {
  @Test
  void search() {
    new Campaign(NodeCampaignPlatform::new, 1).search(NodeCampaignPlatform.UNSUPPORTED);
  }
}
