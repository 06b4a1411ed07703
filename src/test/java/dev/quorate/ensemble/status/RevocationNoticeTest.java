package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.diagnosis.Diagnosis;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what the status and the metrics report about revocations that are not in effect. */
class RevocationNoticeTest {
  private static final Instant OVERDUE = NOW.minus(RevocationNotice.GRACE_PERIOD);
  private static final List<PendingRevocation> PENDING =
      List.of(new PendingRevocation("shop/orders", OVERDUE, "spec.paused is true"));

  private static ZookeeperClusterStatus status(
      ZookeeperClusterStatus previous, Ensemble ensemble, RevocationNotice notice) {
    var summary = ReconcileSummaries.planned(ensemble, ObservedStates.healthy(3));
    return new StatusComputer()
        .compute(previous, 1, summary, DiagnosisResult.NONE.withRevocations(notice), NOW);
  }

  private static ZookeeperClusterStatus status(List<PendingRevocation> pending) {
    return status(null, Ensembles.three(), RevocationNotice.of(pending, NOW));
  }

  @Test
  void runningPausedAndStoppedEnsemblesReportIt() {
    for (var builder :
        List.of(Ensembles.of(3), Ensembles.of(3).paused(), Ensembles.of(3).stopped())) {
      var status = status(null, builder.build(), RevocationNotice.of(PENDING, NOW));

      assertThat(status.problems())
          .extracting(ProblemStatus::message)
          .containsExactly(
              "The revoked credentials of shop/orders may still work: spec.paused is true");
      assertThat(StatusMetrics.between(null, status).severityByRule())
          .containsEntry("RevocationPending", 1);
    }
  }

  @Test
  void revocationThatHasJustStartedIsNoProblem() {
    var recent = new PendingRevocation("shop/orders", OVERDUE.plusSeconds(1), "in progress");

    assertThat(status(List.of(recent)).problems()).isEmpty();
  }

  @Test
  void thousandsGiveOneShortMessageRegardlessOfTheirOrder() {
    var pending =
        IntStream.range(0, 10_000)
            .mapToObj(i -> new PendingRevocation("a/u" + i, OVERDUE.minusSeconds(i), "no quorum"))
            .toList();

    assertThat(status(pending)).isEqualTo(status(pending.reversed()));
    assertThat(status(pending).problems().getFirst().message())
        .isEqualTo(
            "The revoked credentials of a/u9999, a/u9998, a/u9997 and 9997 more may still work: no quorum");
  }

  @Test
  void problemStaysUntilANewOperatorHasReadTheRecord() {
    var before = status(PENDING);

    assertThat(status(before, Ensembles.three(), RevocationNotice.UNKNOWN)).isEqualTo(before);
    assertThat(status(before, Ensembles.three(), RevocationNotice.of(List.of(), NOW)).problems())
        .isEmpty();
  }

  @Test
  void fullListOfProblemsKeepsEveryNotice() {
    var notice = status(PENDING).problems().getFirst();
    var other = new ProblemStatus("Other", "Warning", null, null, "", null, null, null);

    var problems =
        ProblemStatuses.append(
            Collections.nCopies(Diagnosis.MAX_PROBLEMS, other), List.of(notice, notice));

    assertThat(problems).hasSize(Diagnosis.MAX_PROBLEMS).endsWith(notice, notice);
  }
}
