package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives an ensemble its first user, and then the pods of an operator without access rules. */
@Tag("membership")
class AccessRulesRolloutIT extends EnsembleTestBase {

  @Test
  @Order(1)
  void firstUserMakesTheRulesRequiredWithoutARestartOrAWarning() {
    startEnsemble("access-rules", Manifests.ensemble(ZK, 3));
    var pods = liveMembers.uids();
    assertThat(recordedStage()).isNull();

    user.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperUser
        metadata: {name: orders}
        spec: {clusterRef: {name: zk}, type: Password}
        """);

    cluster.await(() -> assertThat(recordedStage()).isEqualTo("required"));
    cluster.awaitThroughout(2, "no restart", () -> liveMembers.uids().equals(pods));
    assertThat(user.eventReasons(ZK)).doesNotContain("ObjectRepaired", "SpecWarning");
  }

  @Test
  @Order(2)
  void oldPodsRestartOnce() {
    var start = Instant.now();
    var pods = liveMembers.uids();
    var patch = "{\"metadata\": {\"annotations\": {\"%s\": null}}}".formatted(Labels.ACCESS_RULES);

    for (var pod : liveMembers.followersThenLeader()) {
      kubernetes.pods().withName(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    awaitThreeNewPods(pods);
    assertThat(cluster.operatorRequests().successfulEvictionsSince(start)).isEqualTo(3);
    assertThat(recordedStage()).isEqualTo("required");
  }

  private String recordedStage() {
    var membership = kubernetes.configMaps().withName("zk-membership").require();
    return membership.getData().get(RecordKeys.ACCESS_RULES);
  }
}
