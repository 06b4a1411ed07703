package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A single member has no other member to copy data from, so it must be able to read its own
 * snapshots.
 */
@Tag("roll")
class SnapshotFormatIT extends EnsembleTestBase {
  private static String withConfig(String config) {
    return Manifests.ensemble(ZK, 1, "config: {%s}".formatted(config));
  }

  @Test
  void unsafeFormatChangeIsRejectedAndRemedyWorksInBothDirections() {
    startEnsemble("snapshot-format", withConfig(""));
    var before = liveMembers.takeFingerprint();

    user.apply(withConfig("digest.enabled: false"));
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().conditions().toString())
            .contains("add serializeLastProcessedZxid.enabled: false"));
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);

    assertCleanRestartWith("digest.enabled: false, serializeLastProcessedZxid.enabled: false");
    assertCleanRestartWith("");
  }

  private void assertCleanRestartWith(String config) {
    var pods = liveMembers.uids();
    user.apply(withConfig(config));
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(1).isNotEqualTo(pods));
    user.awaitReady(ZK);
    assertThat(liveMembers.restarts()).isZero();
  }
}
