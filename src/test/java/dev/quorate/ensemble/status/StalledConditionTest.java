package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.JoinQueues;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsSecrets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests states that need manual action, so that GitOps tools should fail immediately. {@link
 * StatusCases} covers the others.
 */
class StalledConditionTest {
  private static Condition stalled(Ensemble ensemble, ObservedStates states) {
    return new StatusComputer()
            .compute(null, 1, ReconcileSummaries.planned(ensemble, states), ObservedStates.NOW)
            .conditions()
            .stream()
            .filter(condition -> condition.type().equals("Stalled"))
            .findFirst()
            .orElseThrow();
  }

  @Test
  void pvcsOfPreviousEnsembleStallARestore() {
    var storage =
        new BackupStorage(
            "ns/zk",
            new BackupStorageType.Pvc("backups"),
            Optional.empty(),
            BackupStorage.PodIdentity.DEFAULT);
    var restored =
        Ensembles.of(3)
            .restore(
                new RestoreSource(
                    new JobImage("quorate:1", List.of()),
                    Optional.of("nightly"),
                    Optional.empty(),
                    storage))
            .build();

    assertThat(stalled(restored, ObservedStates.justCreated(3).pvcWithFormedRecord(1)))
        .returns("True", Condition::status)
        .returns("RestoreRefused", Condition::reason);
  }

  @Test
  void lostTlsSecretsStallTheEnsemble() {
    var encrypted = Ensembles.of(3).tls(true).build();
    var withoutSecrets = ObservedStates.healthy(3).tls(TlsStage.REQUIRED).rejectingPlaintext(true);

    assertThat(stalled(encrypted, TlsSecrets.addTo(withoutSecrets, encrypted, new String[0])))
        .returns("True", Condition::status)
        .returns("CertificatesLost", Condition::reason);
  }

  @Test
  void timeInTheJoinQueueDoesNotCountTowardsTheDeadline() {
    var five = Ensembles.of(5).build();
    var states = ObservedStates.healthy(4).replicas(5);

    assertThat(stalled(five, JoinQueues.waiting(states, 5)).status()).isEqualTo("False");
    assertThat(stalled(five, JoinQueues.started(states, 5, 900)).status()).isEqualTo("False");
    assertThat(stalled(five, JoinQueues.started(states, 5, 901)).status()).isEqualTo("True");
  }

  @Test
  void removalOfAPodThatHasWaitedLongIsNoStall() {
    var states = JoinQueues.waiting(ObservedStates.healthy(3), 5).replicas(3).terminating(5);

    assertThat(stalled(Ensembles.three(), states).status()).isEqualTo("False");
  }
}
