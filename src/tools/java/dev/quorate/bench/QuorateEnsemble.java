package dev.quorate.bench;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.S3TestServer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A ZookeeperCluster for {@link HeadlineBench}, with default settings apart from its size. */
record QuorateEnsemble(InstalledCluster cluster, String name) implements SizedEnsemble {
  /** The backup storage on the PVC that {@link #create} adds, as JSON. */
  static final String PVC_STORAGE = "{\"claimName\": \"backups\"}";

  @Override
  public void create(int memoryMebibytes, int initLimit) {
    cluster.applyManifest(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: %s}
        spec:
          replicas: 3
          config: {initLimit: %d}
          pod: {resources: {requests: {cpu: 200m, memory: 256Mi}, limits: {memory: %dMi}}}
          storage: {data: {size: 20Gi}}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
        """
            .formatted(name, initLimit, memoryMebibytes));
    awaitHealthy();
  }

  @Override
  public List<String> addresses() {
    return List.copyOf(new TreeMap<>(cluster.memberAddresses(name)).values());
  }

  @Override
  public void awaitHealthy() {
    cluster.awaitReady(name, members -> members.size() == 3);
  }

  @Override
  public void rollingRestart() {
    cluster.restart(name);
  }

  /**
   * Creates the Secret {@code store} with the credentials and a key, and returns the storage as
   * JSON.
   */
  String createEncryptedStorage(S3TestServer server) {
    server.bucketFolder("backups");
    cluster.applyManifest(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: store}
        stringData: {AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: %s, key: %s}
        """
            .formatted(S3TestServer.USER, S3TestServer.PASSWORD, "ab".repeat(32)));
    return """
    {"keySecretName": "store", "s3": {"bucket": "backups", "secretName": "store", "endpoint": "%s"}}\
    """
        .formatted(server.address());
  }

  void backUp(String backup, String storage) {
    cluster.applyManifest(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: %s}
        spec: {clusterRef: {name: %s}, storage: %s}
        """
            .formatted(backup, name, storage));
    cluster.runKubectl("wait", "--for=condition=Ready", "zkbackup/" + backup, "--timeout=15m");
  }

  void restore(String backup, String storage) {
    var before = podUids();
    // A merge patch would keep the fields of a different storage.
    cluster.runKubectl(
        "patch",
        "zkc/" + name,
        "--type=merge",
        "-p",
        "metadata: {annotations: {%s: null}}\nspec: {restoreFrom: null}".formatted(Labels.RESTORE));
    var patch =
        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}, \"spec\": {\"restoreFrom\": {\"storage\": %s}}}"
            .formatted(Labels.RESTORE, backup + " " + System.nanoTime(), storage);
    cluster.runKubectl("patch", "zkc/" + name, "--type=merge", "-p", patch);
    BenchAwait.untilWithSlowPolling("new pods", () -> Collections.disjoint(before, podUids()));
    awaitHealthy();
  }

  private Set<String> podUids() {
    return cluster.pods(name).withLabel(Labels.ROLE).list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }
}
