package dev.quorate.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.campaign.CampaignSpec.Feature;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CampaignSequenceTest {
  private static final List<CampaignSequence> NIGHTLY =
      LongStream.range(0, 200).mapToObj(seed -> CampaignSequence.generate(seed, Set.of())).toList();

  @Test
  void everyPairOfFeaturesAndEveryStepOccurs() {
    Set<Set<Feature>> specs = new HashSet<>();
    NIGHTLY.forEach(sequence -> specs.add(sequence.spec().features()));

    for (var one : Feature.values()) {
      for (var other : Feature.values()) {
        assertThat(specs)
            .as("%s with %s", one, other)
            .anyMatch(all -> all.contains(one) && all.contains(other));
      }
    }
    var steps = EnumSet.complementOf(EnumSet.copyOf(CampaignStep.nodeFaults()));
    assertThat(NIGHTLY).flatMap(CampaignSequence::steps).hasSameElementsAs(steps);
  }

  @Test
  void consecutiveSeedsHaveOneNodeFaultEachInTurn() {
    var faults = CampaignStep.nodeFaults();

    for (int seed = 0; seed < 200; seed++) {
      var sequence = CampaignSequence.generateWithNodeFault(seed, Set.of());

      assertThat(sequence.isPossible()).as("%s is possible", sequence).isTrue();
      assertThat(sequence.steps())
          .filteredOn(CampaignStep::isNodeFault)
          .containsExactly(faults.get(seed % faults.size()));
    }
  }

  @Test
  void textReplaysTheSameSequence() {
    assertThat(NIGHTLY)
        .allMatch(sequence -> CampaignSequence.parse(sequence.toString()).equals(sequence));
  }

  @Test
  void shrinkingKeepsOnlyWhatTheFailureNeeds() {
    var shrunk =
        CampaignSequence.parse("1+tls+sasl,pause,scale-up,stop,lose-majority")
            .shrink(sequence ->
                sequence.spec().has(Feature.TLS)
                    && sequence.steps().contains(CampaignStep.LOSE_MAJORITY));

    assertThat(shrunk).hasToString("1+tls,scale-up,lose-majority");
  }
}
