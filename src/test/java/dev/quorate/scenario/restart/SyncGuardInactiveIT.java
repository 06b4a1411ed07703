package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a member whose zkServer.sh drops JVMFLAGS, and then corrects that. */
@Tag("versions")
class SyncGuardInactiveIT extends EnsembleTestBase {
  /** Bash imports this variable as a function, which hides the script. */
  private static final String DROP_JVMFLAGS =
      "{name: 'BASH_FUNC_zkServer.sh%%', value: '() { JVMFLAGS= exec zkServer.sh \"$@\"; }'}";

  @Test
  void inactiveGuardIsReportedUntilItIsActive() {
    var intact = Manifests.ensemble(ZK, 1);
    var overlay =
        "    template: {spec: {containers: [{name: zookeeper, env: [%s]}]}}\n"
            .formatted(DROP_JVMFLAGS);
    startEnsembleWithFastDiagnosis(
        "sync-guard-inactive", intact.replace("  pod:\n", "  pod:\n" + overlay));
    cluster.await(() -> assertThat(reportedMembers()).containsExactly("zk-0"));

    applyAndAwaitReady(intact);
    cluster.await(() -> assertThat(reportedMembers()).isEmpty());
  }

  private List<String> reportedMembers() {
    return user.status(ZK).orElseThrow().problems().stream()
        .filter(problem -> problem.rule().equals("SyncGuardInactive"))
        .map(ProblemStatus::member)
        .toList();
  }
}
