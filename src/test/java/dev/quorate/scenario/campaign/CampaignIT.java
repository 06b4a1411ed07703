package dev.quorate.scenario.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs campaigns in the local cluster. {@code dev/campaign} starts it. */
class CampaignIT {
  private static final Path REGRESSIONS = Path.of("src/test/resources/campaign/regressions.txt");

  private final Campaign campaign =
      new Campaign(
          (_, name) -> new LocalCampaignPlatform(name, true),
          Integer.getInteger("quorate.campaign.workers", 2));

  @Test
  void shortFixedRun() {
    var withoutAlerts = new Campaign((_, name) -> new LocalCampaignPlatform(name, false), 1);
    withoutAlerts.assertPass(
        "fixed", List.of(CampaignSequence.parse("1+ephemeral,invalid-edit,lose-all-data")));
  }

  @Test
  @Tag("campaign")
  void pastFaults() throws IOException {
    campaign.assertPass(
        "regression",
        Files.readAllLines(REGRESSIONS).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(CampaignSequence::parse)
            .toList());
  }

  /** The steps that destroy data follow the advice of the status and the CLI. */
  @Test
  @Tag("campaign")
  void everyFaultOnEveryKindOfEnsemble() {
    List<CampaignSequence> sequences = new ArrayList<>();
    for (var spec : List.of("1", "3", "1+ephemeral", "3+ephemeral", "3+tls+sasl")) {
      for (var step : CampaignStep.values()) {
        sequences.add(new CampaignSequence(CampaignSpec.parse(spec), List.of(step)));
      }
    }
    sequences.removeIf(sequence -> LocalCampaignPlatform.UNSUPPORTED.containsAll(sequence.steps()));
    sequences.removeIf(
        sequence -> !sequence.steps().getFirst().isFault() || !sequence.isPossible());
    campaign.assertPass("advice", sequences);
  }

  @Test
  @Tag("campaign")
  void search() {
    campaign.search(LocalCampaignPlatform.UNSUPPORTED);
  }
}
