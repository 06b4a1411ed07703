package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A new default ZooKeeper version of the operator applies only to new ensembles and restarts no
 * member. Removing {@code spec.version} withdraws a version that no member has run.
 */
class DefaultVersionIT extends EnsembleTestBase {
  private static final String PREVIOUS_DEFAULT = "3.9.5";
  private static final String WITHOUT_IMAGE = "version: \"3.9.66\"";

  @BeforeAll
  void start() {
    useCluster(RunningCluster.withOperator("default-version"));
  }

  private static String manifest(String version) {
    return Manifests.ensemble(ZK, 1).replace("version: \"" + Manifests.VERSION + "\"", version);
  }

  private Resource<ConfigMap> membershipConfigMap() {
    return kubernetes.configMaps().withName("zk-membership");
  }

  private void awaitRecorded(String version) {
    cluster.await(() ->
        assertThat(membershipConfigMap().get().getData())
            .containsEntry(RecordKeys.VERSION, version));
  }

  private void awaitRunningVersion(String version) {
    user.awaitReady(ZK);
    cluster.await(() -> assertThat(user.status(ZK).orElseThrow().version()).isEqualTo(version));
  }

  private void awaitImageUnavailable(String name) {
    cluster.await(() -> assertThat(user.message(name, "Ready")).contains("zookeeper:3.9.66"));
  }

  /** Covers a resource whose version was removed or never set. */
  @Test
  @Order(1)
  void removingVersionFromSpecKeepsRunningVersion() {
    user.apply(manifest("version: \"" + PREVIOUS_DEFAULT + "\""));
    awaitRunningVersion(PREVIOUS_DEFAULT);
    List<String> pods = liveMembers.uids();

    user.apply(manifest(""));
    cluster.await(() -> assertThat(user.resource(ZK).get().getSpec().version()).isNull());
    awaitRecorded(PREVIOUS_DEFAULT);
    awaitRunningVersion(PREVIOUS_DEFAULT);
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }

  /**
   * The first release of the operator recorded no version, and its default was {@link
   * #PREVIOUS_DEFAULT}.
   */
  @Test
  @Order(2)
  void ensembleWithoutRecordedVersionKeepsRunningVersion() {
    List<String> pods = liveMembers.uids();
    membershipConfigMap()
        .edit(map -> {
          map.getData().remove(RecordKeys.VERSION);
          return map;
        });
    awaitRecorded(PREVIOUS_DEFAULT);
    awaitRunningVersion(PREVIOUS_DEFAULT);
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }

  @Test
  @Order(3)
  void recreatedPodKeepsRunningVersion() {
    List<String> pods = liveMembers.uids();
    kubernetes.pods().withName("zk-0").delete();
    cluster.await(
        () -> assertThat(liveMembers.uids()).hasSize(1).doesNotContainAnyElementsOf(pods));
    awaitRunningVersion(PREVIOUS_DEFAULT);
  }

  @Test
  @Order(4)
  void onlyVoterReturnsAfterAVersionWithoutAnImageIsWithdrawn() {
    user.apply(manifest(WITHOUT_IMAGE));
    awaitImageUnavailable(ZK);

    user.apply(manifest(""));

    awaitRecorded(PREVIOUS_DEFAULT);
    awaitRunningVersion(PREVIOUS_DEFAULT);
  }

  @Test
  @Order(5)
  void ensembleThatNeverStartedGetsCurrentDefaultVersion() {
    user.apply(manifest(WITHOUT_IMAGE).replace("name: " + ZK, "name: new"));
    awaitImageUnavailable("new");

    user.apply(manifest("").replace("name: " + ZK, "name: new"));

    user.awaitReady("new");
    cluster.await(() -> assertThat(user.status("new").orElseThrow().version()).isEqualTo("3.9.7"));
  }
}
