package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The operator on a real cluster, regardless of how it was installed. */
public final class InstalledOperator {
  public static final String NAMESPACE = "quorate-system";
  private static final String DEPLOYMENT = "deployment/quorate";

  private final RealCluster cluster;
  private final String namespace;

  private InstalledOperator(RealCluster cluster) {
    this.cluster = cluster;
    this.namespace = cluster.operatorNamespace();
  }

  /**
   * Installs the operator of this source tree for all namespaces and waits until it has rolled out.
   */
  static InstalledOperator installCurrent(RealCluster cluster) {
    return install(cluster, "-k", "deploy");
  }

  /** Installs the operator from a manifest and waits until it has rolled out. */
  static InstalledOperator installFrom(RealCluster cluster, Path manifest) {
    return install(cluster, "-f", manifest.toString());
  }

  /** Returns the manifests that {@code dev/install/released-images} has extracted. */
  public static List<Path> releasedManifests() throws IOException {
    try (var files = Files.list(Path.of("target", "released-images"))) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  /** Returns the operator that a different tool has installed in the cluster. */
  public static InstalledOperator existingIn(RealCluster cluster) {
    return new InstalledOperator(cluster);
  }

  private static InstalledOperator install(RealCluster cluster, String... manifests) {
    var operator = new InstalledOperator(cluster);
    awaitEndOfUninstallation(cluster);
    operator.apply(manifests);
    return operator;
  }

  private void apply(String... manifests) {
    cluster.kubectl(
        Stream.concat(Stream.of("apply", "--server-side"), Stream.of(manifests))
            .toArray(String[]::new));
    removeProtection();
    awaitRolledOut();
  }

  /**
   * Removes the deletion protection, because tests delete PVCs, ensembles and namespaces. Those
   * that test the protection apply it again.
   */
  void removeProtection() {
    cluster.kubectl("delete", "-k", "deploy/protection", "--ignore-not-found");
    var crd = "crd/zookeeperclusters.zookeeper.quorate.dev";
    cluster.await(
        namespace,
        () ->
            assertThat(cluster.tryKubectl("", "delete", crd, "--dry-run=server").text())
                .doesNotContain("zookeeper-protect-"));
  }

  /** Replaces the operator with the one in the manifest and waits until that holds the lease. */
  public void upgrade(Path manifest) {
    apply("-f", manifest.toString());
    awaitStableLeaseHolder();
  }

  /** Objects that are applied to a terminating namespace would be deleted with it. */
  public static void awaitEndOfUninstallation(RealCluster cluster) {
    var earlier = cluster.client().namespaces().withName(NAMESPACE);
    cluster.await(
        "an earlier operator is gone",
        NAMESPACE,
        () ->
            Optional.ofNullable(earlier.get())
                .map(n -> n.getMetadata().getDeletionTimestamp())
                .isEmpty());
  }

  public void awaitRolledOut() {
    cluster.await(
        namespace,
        () ->
            assertThat(
                    cluster.kubectl(
                        "-n", namespace, "rollout", "status", DEPLOYMENT, "--watch=false"))
                .contains("successfully rolled out"));
  }

  /** Sets an environment variable, which replaces every replica. */
  public void setEnv(String variable, String value) {
    cluster.kubectl("-n", namespace, "set", "env", DEPLOYMENT, variable + "=" + value);
    awaitRolledOut();
  }

  /** Sets the number of replicas, and waits until exactly that many pods exist. */
  public void scale(int replicas) {
    cluster.kubectl("-n", namespace, "scale", DEPLOYMENT, "--replicas=" + replicas);
    var pods = cluster.client().pods().inNamespace(namespace);
    cluster.await(namespace, () -> assertThat(pods.list().getItems()).hasSize(replicas));
  }

  /** Restarts every replica. */
  public void restart() {
    cluster.kubectl("-n", namespace, "rollout", "restart", DEPLOYMENT);
    awaitRolledOut();
  }

  /** Returns the pod that currently holds the lease. */
  public String activeReplica() {
    return lease().getSpec().getHolderIdentity();
  }

  private Lease lease() {
    return cluster.client().leases().inNamespace(namespace).withName("quorate").get();
  }

  /** Deletes the active replica gracefully and waits until another one takes over. */
  Duration handOver() {
    return deleteActiveAndAwaitTakeover("--wait=false");
  }

  /** Force-deletes the active replica and waits until another one takes over. */
  public Duration failOver() {
    return deleteActiveAndAwaitTakeover("--grace-period=0", "--force");
  }

  private Duration deleteActiveAndAwaitTakeover(String... deleteOptions) {
    var before = awaitStableLeaseHolder();
    var start = Instant.now();
    List<String> command = new ArrayList<>(List.of("-n", namespace, "delete", "pod", before));
    command.addAll(List.of(deleteOptions));
    cluster.kubectl(command.toArray(String[]::new));
    cluster.await("another replica acts", namespace, () -> !isHeldByOrReleased(before));
    var elapsed = Duration.between(start, Instant.now());
    awaitRolledOut();
    return elapsed;
  }

  /**
   * Waits for a lease holder that is not terminating, because a terminating replica releases the
   * lease.
   */
  private String awaitStableLeaseHolder() {
    var holder = new AtomicReference<String>();
    cluster.await(
        "a replica acts that is not ending",
        namespace,
        () -> {
          holder.set(activeReplica());
          return existsAndIsNotTerminating(holder.get());
        });
    return holder.get();
  }

  private boolean existsAndIsNotTerminating(String replica) {
    if (replica == null || replica.isEmpty()) {
      return false;
    }
    var pod = cluster.client().pods().inNamespace(namespace).withName(replica).get();
    return pod != null && pod.getMetadata().getDeletionTimestamp() == null;
  }

  /** Whether no other replica holds the lease. A released lease has no holder. */
  private boolean isHeldByOrReleased(String replica) {
    var holder = activeReplica();
    return holder == null || holder.isEmpty() || holder.equals(replica);
  }

  public List<String> log() {
    return cluster
        .kubectl("-n", namespace, "logs", "-l", "app.kubernetes.io/name=quorate", "--tail=-1")
        .lines()
        .toList();
  }

  /** Removes the operator and its permissions. CRDs, custom resources and ensembles remain. */
  public void uninstall() {
    cluster.kubectl("delete", "namespace", namespace, "--wait");
    // Helm refuses to install the chart while cluster-scoped objects of these names exist.
    cluster.kubectl(
        "delete",
        "--ignore-not-found",
        "clusterrolebinding/quorate",
        "clusterrole/quorate",
        "clusterrole/quorate-admin",
        "clusterrole/quorate-edit",
        "clusterrole/quorate-view");
  }
}
