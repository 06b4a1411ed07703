package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests rolling restarts under client load. Each one causes one leader election and loses no write.
 */
class RollIT extends EnsembleTestBase {

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("roll", threeVoters(""));
  }

  /** Returns a manifest with a changed setting and the annotation that requests a restart. */
  private static String changedManifest() {
    return threeVoters("config: {tickTime: \"1900\"}")
        .replace(
            "  namespace:",
            "  annotations: {\"%s\": \"2026-01-31T12:00:00Z\"}\n  namespace:"
                .formatted(Labels.RESTART_AT));
  }

  /** Every edit of the configuration or the pod template must take effect. */
  @Test
  @Order(1)
  void configChangeAndRestartAnnotationRestartFollowersThenLeaderOnce(TestReporter reporter) {
    var before = liveMembers.awaitLeader();
    assertRollingRestart("configuration", () -> user.apply(changedManifest()), reporter);
    cluster.await(() ->
        assertThat(user.leaderHistory(ZK))
            .first()
            .isEqualTo(
                "%s -> %s in %d: restart by the operator"
                    .formatted(before, liveMembers.awaitLeader(), liveMembers.epoch())));
    user.awaitEvents(ZK, "ConfigurationChanged", "RestartingMembers", "RolloutCompleted");
    awaitRestartEvent(
        before,
        "a restart was requested with the annotation %s=2026-01-31T12:00:00Z, and spec.config.tickTime changed"
            .formatted(Labels.RESTART_AT));
  }

  @Test
  @Order(2)
  @Tag("roll")
  void kubectlRolloutRestartRestartsAllMembers(TestReporter reporter) {
    assertRollingRestart(
        "kubectl rollout restart",
        () ->
            kubernetes
                .apps()
                .statefulSets()
                .withName(ZK)
                .patch(
                    PatchContext.of(PatchType.STRATEGIC_MERGE),
                    "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"%s\":\"2026-01-31T13:00:00Z\"}}}}}"
                        .formatted(Labels.RESTARTED_AT)),
        reporter);
    user.awaitEvents(ZK, "RestartRequested");
    awaitRestartEvent("zk-0", "a restart was requested with kubectl rollout restart");
  }

  @Test
  @Order(3)
  void podAnnotationRestartsOnlyThatMember() {
    var follower = liveMembers.followers().getFirst();
    var start = Instant.now();
    long epoch = liveMembers.epoch();
    var before = liveMembers.uids();

    user.annotatePod(follower, Labels.RESTART, "true");
    cluster.await("another pod", () -> !liveMembers.uids().equals(before));
    user.awaitReady(ZK);

    assertThat(cluster.operatorRequests().evictedSince(start)).containsExactly(follower);
    assertThat(liveMembers.epoch()).isEqualTo(epoch);
    awaitRestartEvent(follower, "a restart was requested with the pod annotation");
  }

  private void awaitRestartEvent(String pod, String cause) {
    cluster.await(() ->
        assertThat(kubernetes.events().v1().events().list().getItems())
            .extracting(Event::getNote)
            .anyMatch(note -> note.contains(pod + ": " + cause)));
  }
}
