package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Grows and shrinks an ensemble whose pods look like those of an operator without sync guard. */
@Tag("membership")
class SyncGuardRolloutIT extends EnsembleTestBase {

  @Test
  void votersRestartOnceAndOnlyBeforeTheEnsembleGrows() throws Exception {
    startEnsembleUnderLoad("sync-guard", Manifests.ensemble(ZK, 3));
    var start = Instant.now();
    var oldPods = liveMembers.uids();
    liveMembers.pods().forEach(this::removeGuardAnnotation);
    cluster.awaitThroughout(2, "no restart", () -> liveMembers.uids().equals(oldPods));

    user.apply(Manifests.ensemble(ZK, 3, "observers: {replicas: 1}"));
    cluster.await("the observer's pod", () -> liveMembers.pods().contains("zk-observer-0"));
    assertThat(liveMembers.uids()).doesNotContainAnyElementsOf(oldPods);
    user.awaitReady(ZK);

    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
    assertThat(cluster.operatorRequests().successfulEvictionsSince(start)).isEqualTo(3);
  }

  private void removeGuardAnnotation(String pod) {
    var patch = "{\"metadata\": {\"annotations\": {\"%s\": null}}}".formatted(Labels.SYNC_GUARD);
    cluster
        .local()
        .client()
        .pods()
        .withName(pod)
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }
}
