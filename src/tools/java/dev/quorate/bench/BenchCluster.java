package dev.quorate.bench;

import static java.util.stream.Collectors.toMap;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.local.LocalCluster;
import dev.quorate.local.LocalClusterOptions;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link LocalCluster} with helper methods for benchmarks. Its pods run real ZooKeeper processes.
 */
final class BenchCluster implements AutoCloseable {
  private static final String NAMESPACE = "default";

  private final LocalCluster local;

  private BenchCluster(LocalCluster local) {
    this.local = local;
  }

  static BenchCluster start(String benchmark) {
    return new BenchCluster(
        LocalCluster.start(
            LocalClusterOptions.defaults(OperatorBuild.outputFile("node-" + benchmark))));
  }

  ApiServer api() {
    return local.api();
  }

  Path kubeconfig() {
    return local.kubeconfig();
  }

  /** Returns the environment variables for an operator that uses this cluster. */
  Map<String, String> operatorEnvironment() {
    return Map.of(
        "KUBECONFIG",
        local.kubeconfig().toString(),
        "QUORATE_HTTP_HOST",
        "127.0.0.1",
        "QUORATE_HTTP_PORT",
        "0",
        "QUORATE_LEASE_NAMESPACE",
        NAMESPACE);
  }

  /** Creates the quickstart's ZookeeperCluster with the given name. */
  void create(String name) {
    local.client().resource(QuickstartManifest.withName(name)).inNamespace(NAMESPACE).create();
  }

  /** Applies a manifest with server-side apply, as a user would. */
  void apply(String manifest) {
    local.client().resource(manifest).inNamespace(NAMESPACE).forceConflicts().serverSideApply();
  }

  void delete(String name) {
    local.client().resources(ZookeeperCluster.class).inNamespace(NAMESPACE).withName(name).delete();
    BenchAwait.until("no pods of " + name, () -> pods(name).isEmpty());
  }

  <T extends HasMetadata>
      NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>> resources(Class<T> type) {
    return local.client().resources(type).inNamespace(NAMESPACE);
  }

  /** Reports the cause whenever a ZookeeperCluster is not Ready, or cannot be watched. */
  Watch watchReady(String cluster, Consumer<String> onNotReady) {
    return resources(ZookeeperCluster.class)
        .withName(cluster)
        .watch(
            new Watcher<>() {
              @Override
              public void eventReceived(Action action, ZookeeperCluster resource) {
                var status = ReportedStatus.of(resource);
                if (!status.isReady()) {
                  onNotReady.accept(status.condition("Ready"));
                }
              }

              @Override
              public void onClose(WatcherException cause) {
                onNotReady.accept(cause.getMessage());
              }
            });
  }

  private List<Pod> pods(String cluster) {
    return local
        .client()
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel(Labels.CLUSTER, cluster)
        .list()
        .getItems();
  }

  private Optional<ZookeeperClusterStatus> status(String cluster) {
    return Optional.ofNullable(
            local
                .client()
                .resources(ZookeeperCluster.class)
                .inNamespace(NAMESPACE)
                .withName(cluster)
                .get())
        .map(ZookeeperCluster::getStatus);
  }

  void awaitReady(String cluster) {
    BenchAwait.until(cluster + " is Ready", () -> conditionStatus(cluster, "Ready").equals("True"));
  }

  String conditionStatus(String cluster, String type) {
    return status(cluster).stream()
        .flatMap(s -> s.conditions().stream())
        .filter(c -> c.type().equals(type))
        .map(c -> c.status())
        .findFirst()
        .orElse("");
  }

  String leader(String cluster) {
    return status(cluster).map(s -> s.quorum().leader()).orElseThrow();
  }

  String podAddress(String cluster, String pod) {
    return podAddresses(cluster).getOrDefault(pod, "");
  }

  /** Returns the IP addresses of the pods that have one, by pod name. */
  Map<String, String> podAddresses(String cluster) {
    return pods(cluster).stream()
        .filter(p -> p.getStatus() != null && p.getStatus().getPodIP() != null)
        .collect(toMap(p -> p.getMetadata().getName(), p -> p.getStatus().getPodIP()));
  }

  List<String> podUids(String cluster) {
    return pods(cluster).stream().map(p -> p.getMetadata().getUid()).toList();
  }

  /** Returns the data of a Secret. */
  Map<String, String> secretData(String name) {
    return local.client().secrets().inNamespace(NAMESPACE).withName(name).get().getData();
  }

  @Override
  public void close() {
    local.close();
  }
}
