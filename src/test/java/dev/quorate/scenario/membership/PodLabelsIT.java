package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BlockedStatus;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A running member gets back the labels by which its StatefulSet and its Services select it. */
class PodLabelsIT extends EnsembleTestBase {
  private static final Map<String, String> LABELS = Labels.memberLabels(ZK, Role.VOTER);

  private List<String> pods;

  @BeforeAll
  void start() {
    startEnsemble("pod-labels", Manifests.ensemble(ZK, 1));
    pods = liveMembers.uids();
  }

  @Test
  @Order(1)
  void eachRemovedLabelIsRestored() {
    for (String label : LABELS.keySet()) {
      removeLabel(label);
      awaitRepair();
    }
  }

  @Test
  @Order(2)
  void pausedEnsembleNamesTheLabel() {
    user.apply(Manifests.ensemble(ZK, 1, "paused: true"));
    user.awaitCondition(ZK, "Paused", "True Paused");

    removeLabel(Labels.CLUSTER);

    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().blocked())
            .extracting(BlockedStatus::message)
            .anyMatch(message -> message.contains(Labels.CLUSTER + "=zk")));
    user.apply(Manifests.ensemble(ZK, 1));
    awaitRepair();
  }

  private void removeLabel(String label) {
    kubernetes
        .pods()
        .withName("zk-0")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"labels\": {\"%s\": null}}}".formatted(label));
  }

  private void awaitRepair() {
    cluster.await(() ->
        assertThat(kubernetes.pods().withName("zk-0").get().getMetadata().getLabels())
            .containsAllEntriesOf(LABELS));
    user.awaitReady(ZK);
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }
}
