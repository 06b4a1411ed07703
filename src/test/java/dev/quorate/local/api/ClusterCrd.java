package dev.quorate.local.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Installs the shipped ZookeeperCluster CRD on the server under test. */
final class ClusterCrd {
  /** The API path of the ZookeeperClusters in the test's namespace. */
  static final String CLUSTERS_PATH =
      "/apis/zookeeper.quorate.dev/v1beta1/namespaces/@/zookeeperclusters";

  private static final Path CRD_FILE = Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml");
  private static final String CRD_PATH =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
          + "/zookeeperclusters.zookeeper.quorate.dev";

  private ClusterCrd() {}

  /** Applies the CRD and waits until ZookeeperClusters can be listed. */
  static void apply(ApiUnderTest api, String manager) throws IOException {
    var response = api.apply(CRD_PATH + "?force=true", manager, Files.readString(CRD_FILE));

    assertThat(response.status()).as("%s", response.body()).isIn(200, 201);
    Eventually.passes(() ->
        assertThat(api.get(CLUSTERS_PATH.replace("/@/", "/default/")).status()).isEqualTo(200));
  }
}
