package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a missing metric means that the sync guard is not active. */
class SyncGuardInactiveTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the guard is active,                 true,  zk_znode_count=5;zk_sync_guard_active=1.0, NoMatch",
    "the database was replaced,           true,  zk_znode_count=5;zk_sync_guard_active=0, Match",
    "the guard was not loaded,            true,  zk_znode_count=5, Match",
    "the pod is from an earlier operator, false, zk_znode_count=5, NoMatch",
    "the server reports no gauges,        true,  zk_peer_state=leading, Unknown"
  })
  void ruleNeedsAPodThatWouldReportItsGuard(
      String situation, boolean reports, String metrics, String expected) {
    var mntr = "zk_version=3.9.6-0, built on 2026-01-01;zk_server_state=leader;" + metrics + ";";
    var sample =
        EnsembleSampleBuilder.healthy()
            .withMember(2, member -> member.reportsSyncGuard = reports)
            .withMntr(2, mntr.replace('=', '\t').replace(';', '\n'));

    assertThat(RuleEvaluations.evaluate("SyncGuardInactive", sample, 2).getClass().getSimpleName())
        .as(situation)
        .isEqualTo(expected);
  }
}
