package dev.quorate.migration.pravega;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Quorate resource has lost its owner reference. */
class PravegaReconcilerTest extends ApiServerTestBase {
  private PravegaCluster cached;
  private ZookeeperCluster orphan;

  @BeforeEach
  void createResources() throws IOException {
    for (var crd :
        List.of(
            "crds/zookeeperclusters.zookeeper.quorate.dev.yaml",
            "src/test/resources/pravega/crd.yaml")) {
      client.resource(Files.readString(Path.of(crd))).serverSideApply();
    }
    cached =
        client
            .resource(
                Yaml.parse(PravegaCluster.class, "{metadata: {name: zk}, spec: {replicas: 3}}"))
            .create();
    var cluster = Yaml.parse(ZookeeperCluster.class, Manifests.ensemble("zk", 3));
    cluster.getMetadata().setLabels(Map.of(Labels.PRAVEGA_RESOURCE, "true"));
    orphan = client.resource(cluster).create();
  }

  @Test
  void restoredClusterGetsItsOwnerAgain() {
    reconcile();

    assertThat(client.resource(orphan).get().hasOwnerReferenceFor(cached)).isTrue();
  }

  /** The garbage collector would delete the ensemble that {@code --cascade=orphan} is to keep. */
  @Test
  void orphanIsNotGivenBackToADeletedOwner() {
    client.resource(cached).delete();

    reconcile();

    assertThat(client.resource(orphan).get().getMetadata().getOwnerReferences()).isEmpty();
  }

  /** The takeover of an ephemeral ensemble cannot be rolled back, and its check can take long. */
  @Test
  void resourceThatWasExcludedDuringTheCheckIsNotTakenOver() {
    client
        .resource(client.resource(cached).require())
        .accept(live -> live.getMetadata().getAnnotations().put(Labels.IGNORE, "true"));

    reconcile();

    assertThat(client.resource(orphan).get().getMetadata().getOwnerReferences()).isEmpty();
  }

  private void reconcile() {
    create(Optional.of(orphan));
  }

  private void create(Optional<ZookeeperCluster> existing) {
    var marked = new PravegaStatus(null, Instant.EPOCH);
    PravegaOperatorCheck.findBlocker(marked, false);
    var later = Instant.EPOCH.plus(PravegaOperatorCheck.QUIET_PERIOD);
    new PravegaReconciler(
            new PravegaReconciler.Dependencies(
                client,
                OperatorDefaults::builtIn,
                ValidationTables.fromClasspath(),
                null,
                () -> later))
        .create(cached, existing, new PravegaStatus(marked.findUpdate().orElseThrow(), later));
  }

  @Test
  void newEnsembleIsNotCreatedWithoutTheProtectionThatItAsksFor() {
    client.resource(orphan).delete();
    cached.setSpec(
        Yaml.parse(
            JsonNode.class,
            "{config: {additionalConfig: {sessionRequireClientSASLAuth: 'true'}}}"));

    assertThatThrownBy(() -> create(Optional.empty()))
        .hasMessageContaining("sessionRequireClientSASLAuth");
    assertThat(client.resource(orphan).get()).isNull();
  }

  private void leaveOnlyAVolumeOfPravega() {
    client.resource(orphan).delete();
    client
        .resource(
            Yaml.parse(
                PersistentVolumeClaim.class,
                "{metadata: {name: data-zk-0, labels: {app: zk}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"))
        .create();
  }

  /** A member would start from the last snapshot, without the later writes. */
  @Test
  void volumeWithASeparateLogDirectoryIsNotTakenOver() {
    leaveOnlyAVolumeOfPravega();
    cached.setSpec(
        Yaml.parse(JsonNode.class, "{config: {additionalConfig: {dataLogDir: /data/log}}}"));

    assertThatThrownBy(() -> create(Optional.empty())).hasMessageContaining("dataLogDir");
    assertThat(client.resource(orphan).get()).isNull();

    cached.setSpec(
        Yaml.parse(JsonNode.class, "{config: {additionalConfig: {dataLogDir: /data/}}}"));
    create(Optional.empty());
    assertThat(client.resource(orphan).get()).isNotNull();
  }

  @Test
  void logDirectoryThatWasOnlyRemovedFromTheResourceStillCounts() {
    leaveOnlyAVolumeOfPravega();
    client
        .resource(
            Yaml.parse(
                ConfigMap.class,
                "{metadata: {name: zk-configmap}, data: {zoo.cfg: dataLogDir=/data/log}}"))
        .create();

    assertThatThrownBy(() -> create(Optional.empty())).hasMessageContaining("dataLogDir");
  }
}
