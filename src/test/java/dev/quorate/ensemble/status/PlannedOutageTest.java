package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that stopping and starting an ensemble with {@code spec.stopped} raises no warnings. */
class PlannedOutageTest {
  private static final Ensemble STOPPED = Ensembles.of(3).stopped().build();

  private static ObservedStates withoutPods() {
    return ObservedStates.healthy(3)
        .pvcObjects(3)
        .replicas(0)
        .podMissing(1)
        .podMissing(2)
        .podMissing(3);
  }

  private static ReconcileSequence stoppedEnsemble() {
    return ReconcileSequence.startingAfter(
            ReconcileSummaries.threeVoters(ObservedStates.healthy(3)))
        .editSpec()
        .reconcile(ReconcileSummaries.planned(STOPPED, withoutPods()));
  }

  private static List<String> trueConditions(ReconcileSequence sequence) {
    return sequence.status().conditions().stream()
        .filter(c -> c.status().equals("True"))
        .map(c -> c.type() + " " + c.reason())
        .toList();
  }

  @Test
  void stoppedEnsembleIsPausedThenReconcilingAndNeverDegraded() {
    var sequence = stoppedEnsemble();
    assertThat(trueConditions(sequence))
        .contains("Paused Stopped")
        .noneMatch(c -> c.matches("(Ready|Degraded|Reconciling|Stalled) .*"));

    sequence.editSpec().reconcile(withoutPods()).reconcile(ObservedStates.healthy(3).electing());
    assertThat(trueConditions(sequence))
        .contains("Reconciling Waking")
        .noneMatch(c -> c.matches("(Ready|Degraded|Paused|Stalled) .*"));

    sequence.reconcile(ObservedStates.healthy(3));
    assertThat(trueConditions(sequence)).contains("Ready EnsembleReady");
    assertThat(sequence.events())
        .noneMatch(event -> event.matches("(Warning|QuorumLost|NoLeader|PodMissing).*"));
  }

  @Test
  void stoppedEnsembleDoesNotWakeWhileItIsPaused() {
    var sequence = stoppedEnsemble();

    for (var spec : List.of(Ensembles.of(3).stopped(), Ensembles.of(3))) {
      sequence
          .editSpec()
          .reconcile(ReconcileSummaries.planned(spec.paused().build(), withoutPods()));
      assertThat(sequence.status().conditions())
          .extracting(c -> c.type() + " " + c.reason())
          .contains("QuorumAvailable Stopped")
          .noneMatch(c -> c.endsWith("Waking"));
    }

    sequence.editSpec().reconcile(withoutPods());
    assertThat(trueConditions(sequence)).contains("Reconciling Waking");
  }

  @Test
  void readyNamesTheRejectedEditOfAStoppedEnsemble() {
    var violation = new Violation("spec.replicas", "must be odd", "write 3");
    var rejected =
        new ReconcileSummary.InvalidSpec(
            STOPPED.names(),
            new ValidationResult.Invalid(List.of(violation)),
            withoutPods().build(),
            Optional.of(ReconcileSummaries.planned(STOPPED, withoutPods())));

    assertThat(stoppedEnsemble().editSpec().reconcile(rejected).status().conditions())
        .extracting(c -> c.type() + " " + c.reason())
        .contains("Ready InvalidSpec", "Stalled InvalidSpec", "QuorumAvailable Stopped");
  }

  @Test
  void ensembleWithoutQuorumFiveMinutesAfterStartIsDegraded() {
    var sequence = stoppedEnsemble().editSpec().reconcile(withoutPods());
    sequence.reconcile(
        ObservedStates.healthy(3).electing().at(ObservedStates.NOW.plusSeconds(310)));
    assertThat(trueConditions(sequence)).contains("Degraded NoLeader");
  }
}
