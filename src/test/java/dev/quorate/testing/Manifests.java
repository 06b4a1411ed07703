package dev.quorate.testing;

import dev.quorate.local.process.ZooKeeperDistribution;

/**
 * YAML manifests of custom resources as users write them, sized so that several members can run on
 * one machine.
 */
public final class Manifests {
  public static final String VERSION = ZooKeeperDistribution.DEFAULT_VERSION;

  /** The PVC that {@link #backup} uses as backup storage. */
  public static final String BACKUP_PVC =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: backups, namespace: default}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;

  private Manifests() {}

  /** Returns a {@code ZookeeperCluster} with the given number of voters. */
  public static String ensemble(String name, int voters) {
    return ensemble(name, voters, "");
  }

  /**
   * Returns a {@code ZookeeperCluster} with the given number of voters and one additional spec
   * line.
   */
  public static String ensemble(String name, int voters, String extraSpecLine) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata:
      name: %s
      namespace: default
    spec:
      version: "%s"
      replicas: %d
      jvm: {heap: 96Mi}
      pod:
        resources: {limits: {memory: 256Mi}, requests: {cpu: 50m, memory: 128Mi}}
      storage:
        data: {size: 1Gi}
      %s
    """
        .formatted(name, VERSION, voters, extraSpecLine);
  }

  /**
   * Returns a {@code ZookeeperUser} for the ensemble {@code zk} in the namespace {@code default}.
   */
  public static String user(String namespace, String name, String type) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperUser
    metadata: {name: %s, namespace: %s}
    spec: {clusterRef: {name: zk, namespace: default}, type: %s}
    """
        .formatted(name, namespace, type);
  }

  /**
   * Returns a {@code ZookeeperZnode} for the ensemble {@code default/zk}, with one additional spec
   * line.
   */
  public static String znode(String namespace, String name, String extraSpecLine) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperZnode
    metadata: {name: %s, namespace: %s}
    spec:
      clusterRef: {name: zk, namespace: default}
      %s
    """
        .formatted(name, namespace, extraSpecLine);
  }

  /** Returns a {@code ZookeeperBackup} that is stored on a PVC. */
  public static String backup(String namespace, String name) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperBackup
    metadata: {name: %s, namespace: %s}
    spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
    """
        .formatted(name, namespace);
  }
}
