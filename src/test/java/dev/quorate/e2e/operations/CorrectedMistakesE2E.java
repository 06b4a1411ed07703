package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.model.kubernetes.Labels;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes one mistake with the storage of an ensemble, and corrects it as the status says, on a real
 * node. No mistake may cost data.
 */
@Tag("node")
class CorrectedMistakesE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-mistakes";
  private static final String DATA = "storage: {data: {size: 1Gi}}";
  private static final String DATA_AND_LOG = "storage: {data: {size: 1Gi}, log: {size: 1Gi}}";
  private static final String MISSING_CLASS =
      "storage: {data: {size: 1Gi, storageClassName: fast-ssd}}";
  private static final String FIRST_ID = ", firstServerId: 4";
  private static final String REFUSED = "True RetainedDataMismatch";
  private static final List<String> ZNODES =
      IntStream.range(0, 20).mapToObj(i -> "znode-" + i).toList();

  private TestReporter reporter;

  @BeforeAll
  void installOperator() {
    setUpInNamespace(NAMESPACE);
  }

  @BeforeEach
  void rememberReporter(TestReporter testReporter) {
    reporter = testReporter;
  }

  @Test
  @Order(1)
  void correctedStorageClassReachesANewEnsemble() throws Exception {
    zk.apply(manifest("zk", 3, MISSING_CLASS + FIRST_ID));
    awaitMessage("PVC data-zk-0 with 1Gi and StorageClass fast-ssd is not bound");

    zk.apply(manifest("zk", 3, DATA + FIRST_ID));

    zk.awaitReady();
    writeZnodes();
  }

  @Test
  @Order(2)
  void recreationWithADifferentLayoutStartsNothing() {
    assertRefused(3, DATA_AND_LOG + FIRST_ID, "without spec.storage.log");
    assertRefused(3, DATA, "with spec.firstServerId: 4");
    assertRefused(
        3,
        "storage: {type: Ephemeral, acknowledgeDataLoss: true}" + FIRST_ID,
        "with spec.storage.type: Persistent");
  }

  @Test
  @Order(3)
  void pvcsOfEarlierReleasesAreProtectedIfOneIsMissing() throws Exception {
    zk.delete();
    removeLayoutRecords();
    kubectl("delete", "pvc", "data-zk-0");

    assertRefused(3, DATA_AND_LOG + FIRST_ID, "without spec.storage.log");
    assertRefused(3, DATA, "with spec.firstServerId: 4");
    zk.patchSpec("{\"firstServerId\": 4}");

    zk.awaitReady();
    assertHasAllZnodes("zk");
  }

  /** Follows "Add a log volume" in the storage guide. */
  @Test
  @Order(4)
  void backupMovesTheDataToAnEnsembleWithALogVolume(@TempDir Path folder) throws Exception {
    var file = folder.resolve("zk.snapshot.gz").toString();
    kubectlZk("backup", "zk", "--file", file);
    zk.delete();
    zk.deleteVolumes();
    zk = new EnsembleOnCluster(cluster, NAMESPACE, "zk-new");

    zk.apply(manifest("zk-new", 1, DATA_AND_LOG));
    kubectlZk("wait", "zk-new");
    kubectlZk("restore", "zk-new", file);
    kubectl("scale", "zkc/zk-new", "--replicas=3");

    zk.awaitReady();
    assertHasAllZnodes("zk-new");
    assertThat(zk.pvcNames()).contains("datalog-zk-new-0", "datalog-zk-new-2");
    zk.delete();
    zk.deleteVolumes();
    zk = env.zk();
  }

  @Test
  @Order(5)
  void pendingPvcOfAnEarlierResourceIsRecreatedByThePrintedCommand() throws Exception {
    zk.apply(manifest("zk", 1, MISSING_CLASS));
    awaitMessage("is not bound");
    zk.delete();
    zk.apply(manifest("zk", 1, DATA_AND_LOG));
    awaitMessage(
        "kubectl delete pvc data-zk-0 -n %1$s --wait=false && kubectl delete pod zk-0 -n %1$s"
            .formatted(NAMESPACE));

    kubectl("delete", "pvc", "data-zk-0", "--wait=false");
    kubectl("delete", "pod", "zk-0");

    zk.awaitReady();
    writeZnodes();
  }

  @Test
  @Order(6)
  void snapshotIsNeverServedWithoutItsLogVolume() throws Exception {
    assertRefused(1, DATA, "with spec.storage.log: {size: 1Gi}");
    zk.delete();
    removeLayoutRecords();
    assertRefused(1, DATA, "with spec.storage.log: {size: 1Gi}");

    // Without its labels, the operator cannot see the log PVC. The start script is the second
    // guard.
    zk.delete();
    kubectl("label", "pvc", "datalog-zk-0", Labels.CLUSTER + "-");
    zk.apply(manifest("zk", 1, DATA));
    awaitMessage("has its transaction logs on a log volume");

    zk.delete();
    kubectl("label", "pvc", "datalog-zk-0", Labels.CLUSTER + "=zk");
    zk.apply(manifest("zk", 1, DATA_AND_LOG));
    zk.awaitReady();
    assertHasAllZnodes("zk");
  }

  @Test
  @Order(7)
  void sizeAboveTheQuotaAndTooManyReplicasAreCorrected() {
    zk.delete();
    zk.deleteVolumes();
    kubectl("create", "quota", "storage", "--hard=requests.storage=1Gi");
    zk.apply(manifest("zk", 3, "storage: {data: {size: 10Gi}}"));
    awaitMessage("exceeded quota");

    zk.apply(manifest("zk", 3, DATA));
    awaitMessage("whether the volumes of zk-1 and zk-2 contain data");
    zk.apply(manifest("zk", 1, DATA));

    zk.awaitReady();
  }

  private static String manifest(String name, int replicas, String fields) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata: {name: %s}
    spec: {replicas: %d, jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}, %s}
    """
        .formatted(name, replicas, fields);
  }

  /** Recreates the resource, and expects that it creates no pod and no PVC. */
  private void assertRefused(int replicas, String fields, String remedy) {
    zk.delete();
    var pvcs = zk.pvcNames();

    zk.apply(manifest("zk", replicas, fields));

    zk.awaitCondition("Stalled", REFUSED);
    awaitMessage(remedy);
    assertThat(kubectl("get", "statefulsets,pods", "-o", "name")).isBlank();
    assertThat(zk.pvcNames()).isEqualTo(pvcs);
  }

  private void awaitMessage(String part) {
    zk.awaitMessage("Ready", part);
    reporter.publishEntry("Ready", zk.message("Ready"));
  }

  private void removeLayoutRecords() {
    kubectl("annotate", "pvc", "--all", Labels.LAYOUT + "-", Labels.CREATED_FOR + "-");
  }

  private void writeZnodes() throws Exception {
    try (var client = env.newClient("zk-client")) {
      for (String znode : ZNODES) {
        client.create().forPath("/" + znode);
      }
    }
  }

  private void assertHasAllZnodes(String name) throws Exception {
    try (var client = env.newClient(name + "-client")) {
      assertThat(client.getChildren().forPath("/")).containsAll(ZNODES);
    }
  }
}
