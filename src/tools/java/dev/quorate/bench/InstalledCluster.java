package dev.quorate.bench;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Kubernetes cluster in which the operator is installed, with a temporary namespace for a
 * benchmark's ensembles.
 */
final class InstalledCluster implements AutoCloseable {
  private static final String NAMESPACE = "quorate-bench";

  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private final Kubectl kubectl;

  private InstalledCluster(Kubectl kubectl) {
    this.kubectl = kubectl;
  }

  /** Creates the namespace in the cluster of the current {@code KUBECONFIG}. */
  static InstalledCluster open() {
    var kubeconfig =
        Objects.requireNonNull(
            System.getenv("KUBECONFIG"), "set KUBECONFIG to a cluster that runs the operator");
    var cluster = new InstalledCluster(new Kubectl(Path.of(kubeconfig)));
    cluster.runKubectl("create", "namespace", NAMESPACE);
    var account = cluster.client.serviceAccounts().inNamespace(NAMESPACE).withName("default");
    BenchAwait.until("default service account", () -> account.get() != null);
    return cluster;
  }

  String namespace() {
    return NAMESPACE;
  }

  void applyManifest(String yaml) {
    kubectl.runOrFail(yaml, inNamespace("apply", "-f", "-"));
  }

  void runKubectl(String... command) {
    kubectl.runOrFail("", inNamespace(command));
  }

  private String[] inNamespace(String... command) {
    return Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(command)).toArray(String[]::new);
  }

  FilterWatchListDeletable<Pod, PodList, PodResource> pods(String name) {
    return client.pods().inNamespace(NAMESPACE).withLabels(Labels.clusterSelector(name));
  }

  /**
   * Returns the addresses of the voters' per-member Services by pod name. The published connect
   * string resolves to these addresses.
   */
  Map<String, String> memberAddresses(String name) {
    return members(name).stream()
        .collect(
            Collectors.toMap(
                MemberStatus::name,
                member ->
                    serviceAddress(resourceNames(name).memberService(new MemberId(member.id())))));
  }

  private ResourceNames resourceNames(String name) {
    return new ResourceNames(NAMESPACE, name, "cluster.local");
  }

  String serviceAddress(String service) {
    return client
        .services()
        .inNamespace(NAMESPACE)
        .withName(service)
        .get()
        .getSpec()
        .getClusterIP();
  }

  /** Returns an address at which pods can reach a server on the first node. */
  String nodeAddress() {
    return client
        .nodes()
        .list()
        .getItems()
        .getFirst()
        .getStatus()
        .getAddresses()
        .getFirst()
        .getAddress();
  }

  String nodeOf(String pod) {
    return client.pods().inNamespace(NAMESPACE).withName(pod).get().getSpec().getNodeName();
  }

  /** Requests a rolling restart, and waits until every member has restarted. */
  void restart(String name) {
    var before = members(name).stream().map(MemberStatus::revision).collect(Collectors.toSet());
    runKubectl(
        "annotate", "--overwrite", "zkc/" + name, Labels.RESTART_AT + "=" + System.nanoTime());
    awaitReady(
        name, members -> members.stream().map(MemberStatus::revision).noneMatch(before::contains));
  }

  private List<MemberStatus> members(String name) {
    return resource(name).get().getStatus().members();
  }

  /**
   * Waits until the current spec is in effect, the ensemble is Ready and its members match the
   * predicate.
   */
  void awaitReady(String name, Predicate<List<MemberStatus>> members) {
    resource(name)
        .waitUntilCondition(
            r -> ReportedStatus.of(r).isReady() && members.test(r.getStatus().members()),
            5,
            TimeUnit.MINUTES);
  }

  Resource<ZookeeperCluster> resource(String name) {
    return client.resources(ZookeeperCluster.class).inNamespace(NAMESPACE).withName(name);
  }

  @Override
  public void close() {
    var namespaceResource = client.namespaces().withName(NAMESPACE);
    namespaceResource.delete();
    BenchAwait.untilWithSlowPolling("no namespace", () -> namespaceResource.get() == null);
    client.close();
  }
}
