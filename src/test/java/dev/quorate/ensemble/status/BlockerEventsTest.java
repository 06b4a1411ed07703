package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockerEventsTest {

  private static final List<StatusCase> CASES = StatusCases.all().toList();

  private static ReconcileSummary summaryOf(String caseName) {
    return CASES.stream()
        .filter(c -> c.name().equals(caseName))
        .findFirst()
        .orElseThrow()
        .summary();
  }

  @ParameterizedTest
  @CsvSource({
    "foreign-member, Warning ForeignMember",
    "a-joiner-takes-too-long, Warning JoiningTakesLong",
    "a-volume-cannot-grow, Warning VolumeCannotGrow",
    "a-volume-cannot-shrink, Warning VolumeChangeRefused",
    "volumes-of-another-class, Warning VolumeClassDiffers",
    "progress-deadline-exceeded, Warning ProgressDeadlineExceeded",
    "waiting-for-window, Normal WaitingForWindow"
  })
  void longLastingBlockerIsReportedOnce(String caseName, String headline) {
    var sequence =
        ReconcileSequence.startingAfter(ReconcileSummaries.threeVoters(healthy(3)))
            .reconcile(summaryOf(caseName))
            .reconcile(summaryOf(caseName));

    assertThat(sequence.headlines()).filteredOn(events -> events.startsWith(headline)).hasSize(1);
  }

  @Test
  void blockerInTheFirstStatusIsNotReported() {
    assertThat(new ReconcileSequence().reconcile(summaryOf("foreign-member")).headlines())
        .noneMatch(events -> events.contains("ForeignMember"));
  }

  @Test
  void eventAboutUnmanagedServerNamesNoPod() {
    var events =
        ReconcileSequence.startingAfter(ReconcileSummaries.threeVoters(healthy(3)))
            .reconcile(summaryOf("foreign-member"))
            .events();

    assertThat(events).anyMatch(text -> text.startsWith("Warning ForeignMember : "));
  }

  @Test
  void completedVolumeExpansionIsReportedOnce() {
    var sequence =
        ReconcileSequence.startingAfter(summaryOf("a-volume-grows"))
            .reconcile(summaryOf("a-volume-grows"));
    assertThat(sequence.headlines()).doesNotContain("Normal VolumesGrown");

    sequence.reconcile(summaryOf("the-set-is-replaced"));
    assertThat(sequence.headlines()).contains("Normal VolumesGrown");
    assertThat(sequence.reconcile(ReconcileSummaries.threeVoters(healthy(3))).headlines())
        .filteredOn(events -> events.contains("VolumesGrown"))
        .hasSize(1);
  }

  @Test
  void failedVolumeExpansionIsNotReportedAsCompleted() {
    var sequence =
        ReconcileSequence.startingAfter(summaryOf("a-volume-grows"))
            .reconcile(summaryOf("a-volume-cannot-grow"));

    assertThat(sequence.headlines()).noneMatch(events -> events.contains("VolumesGrown"));
  }
}
