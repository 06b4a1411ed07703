package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsSecrets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that no condition claims more than the operator knows while it cannot see the members. */
class ConditionsWithoutMembersTest {
  private static final DiagnosisResult NO_PROBLEMS =
      new DiagnosisResult(List.of(), Probed.known(true), false, Set.of());

  private static List<String> conditions(
      Ensemble ensemble, ObservedStates states, DiagnosisResult diagnosis) {
    return new StatusComputer()
            .compute(
                null,
                1,
                ReconcileSummaries.planned(ensemble, states),
                diagnosis,
                ObservedStates.NOW)
            .conditions()
            .stream()
            .map(c -> "%s=%s %s".formatted(c.type(), c.status(), c.reason()))
            .toList();
  }

  @Test
  void stoppedEnsembleStaysEncryptedAndIsNotExamined() {
    var stopped = Ensembles.of(3).tls(true).stopped().build();
    var states =
        TlsSecrets.addTo(ObservedStates.healthy(3), stopped)
            .templateTls(TlsStage.REQUIRED)
            .replicas(0)
            .podMissing(1)
            .podMissing(2)
            .podMissing(3);

    assertThat(conditions(stopped, states, NO_PROBLEMS))
        .contains(
            "Paused=True Stopped",
            "QuorumAvailable=False Stopped",
            "Degraded=False Stopped",
            "MembershipInSync=Unknown MembershipUnknown",
            "DiagnosisClear=Unknown NotExamined",
            "Encrypted=True AsExpected")
        .noneMatch(condition -> condition.startsWith("UpToDate=True"));
  }

  @Test
  void pausedEnsembleReportsWhatItsMembersDo() {
    var paused = Ensembles.of(3).paused().build();

    assertThat(conditions(paused, ObservedStates.healthy(3), NO_PROBLEMS))
        .contains(
            "Paused=True Paused",
            "Ready=False Paused",
            "QuorumAvailable=True LeaderElected",
            "DiagnosisClear=True NoProblemFound");
    assertThat(conditions(paused, ObservedStates.healthy(3).podMissing(1), NO_PROBLEMS))
        .contains("Degraded=True VoterNotSynced");
  }

  @Test
  void newEnsembleIsOnlyReconciling() {
    var conditions =
        conditions(
            Ensembles.of(3).tls(true).build(), ObservedStates.justCreated(3), DiagnosisResult.NONE);

    assertThat(conditions)
        .contains("DiagnosisClear=Unknown NotExamined", "Encrypted=False PodMissing");
    assertThat(conditions)
        .filteredOn(c -> c.contains("=True"))
        .singleElement()
        .asString()
        .startsWith("Reconciling");
  }
}
