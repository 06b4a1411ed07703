package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Switches a single voter with an observer to TLS, which happens only on request. */
@Tag("roll")
class SingleVoterTlsIT extends EnsembleTestBase {
  private static final String OBSERVER = "observers: {replicas: 1}";

  @Test
  void requestedRestartSkipsTheStages() {
    startEnsemble("single-voter-tls", Manifests.ensemble(ZK, 1, OBSERVER + "\n  memberTls: false"));
    var start = Instant.now();

    applyAndAwaitReady(Manifests.ensemble(ZK, 1, OBSERVER));
    assertThat(CliRunner.using(cluster.local().kubeconfig()).run("doctor", ZK).out())
        .contains("members wait for a restart");
    var pods = liveMembers.uids();
    kubernetes.pods().withName("zk-0").delete();
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(2).isNotEqualTo(pods));
    user.awaitReady(ZK);
    assertThat(user.condition(ZK, "Encrypted")).isEqualTo("False SwitchingTls");

    user.annotate(ZK, Labels.RESTART_AT, "now");
    user.awaitCondition(ZK, "Encrypted", "True AsExpected");
    user.awaitReady(ZK);
    assertThat(cluster.operatorRequests().evictedSince(start))
        .containsExactly("zk-0", "zk-observer-0");
  }
}
