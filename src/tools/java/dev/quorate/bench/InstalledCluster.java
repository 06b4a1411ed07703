package dev.quorate.bench;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberId;
import dev.quorate.model.ResourceNames;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Kubernetes cluster in which the operator is installed, with a temporary namespace for a
 * benchmark's ensembles.
 */
final class InstalledCluster implements AutoCloseable {
  static final String DEFAULT_NAMESPACE = "quorate-bench";

  /** A step in the creation of an ensemble that a watch can observe. */
  enum Milestone {
    RESOURCE_EXISTS,
    STATEFUL_SET_EXISTS,
    ALL_READY
  }

  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private final Map<String, CompletableFuture<Long>> milestoneTimes = new ConcurrentHashMap<>();
  private final Kubectl kubectl;
  private final String namespace;

  private InstalledCluster(Kubectl kubectl, String namespace) {
    this.kubectl = kubectl;
    this.namespace = namespace;
  }

  /**
   * Runs a measurement in the cluster of the current {@code KUBECONFIG}. If there is none, adds a
   * note to the table instead.
   */
  static void measure(ResultTable resultTable, Consumer<InstalledCluster> measurement) {
    measure(
        resultTable,
        List.of(DEFAULT_NAMESPACE),
        clusters -> measurement.accept(clusters.getFirst()));
  }

  /** Runs a measurement in several namespaces, each of which may have its own operator. */
  static void measure(
      ResultTable resultTable,
      List<String> namespaces,
      Consumer<List<InstalledCluster>> measurement) {
    var kubeconfig = Optional.ofNullable(System.getenv("KUBECONFIG"));
    if (kubeconfig.isEmpty()) {
      resultTable.addNote("Not measured: set KUBECONFIG to a cluster that runs the operator.");
      return;
    }
    List<InstalledCluster> clusters = new ArrayList<>();
    try {
      for (String namespace : namespaces) {
        var cluster = new InstalledCluster(new Kubectl(Path.of(kubeconfig.get())), namespace);
        cluster.createNamespace();
        clusters.add(cluster);
        cluster.startInformers();
      }
      measurement.accept(clusters);
    } finally {
      clusters.forEach(InstalledCluster::close);
    }
  }

  String namespace() {
    return namespace;
  }

  private void createNamespace() {
    var builder = new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata();
    client.resource(builder.build()).create();
    var account = client.serviceAccounts().inNamespace(namespace).withName("default");
    BenchAwait.until("default service account", () -> account.get() != null);
  }

  private void startInformers() {
    var resources = client.resources(ZookeeperCluster.class).inNamespace(namespace).inform();
    resources.addEventHandler(recordMilestone(Milestone.RESOURCE_EXISTS, _ -> true));
    resources.addEventHandler(
        recordMilestone(Milestone.ALL_READY, r -> ReportedStatus.of(r).isReady()));
    client
        .apps()
        .statefulSets()
        .inNamespace(namespace)
        .inform(recordMilestone(Milestone.STATEFUL_SET_EXISTS, _ -> true));
  }

  private <T extends HasMetadata> ResourceEventHandler<T> recordMilestone(
      Milestone milestone, Predicate<T> condition) {
    return onChange(object -> {
      if (condition.test(object)) {
        timeOf(milestone, object.getMetadata().getName()).complete(System.nanoTime());
      }
    });
  }

  static <T> ResourceEventHandler<T> onChange(Consumer<T> listener) {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T object) {
        listener.accept(object);
      }

      @Override
      public void onUpdate(T before, T object) {
        onAdd(object);
      }

      @Override
      public void onDelete(T object, boolean unknown) {}
    };
  }

  /** Returns the time at which a watch first observed the milestone for an ensemble. */
  CompletableFuture<Long> timeOf(Milestone milestone, String ensemble) {
    return milestoneTimes.computeIfAbsent(
        milestone + " " + ensemble, _ -> new CompletableFuture<>());
  }

  void apply(String name) {
    applyManifest(QuickstartManifest.withName(name));
  }

  void applyManifest(String yaml) {
    kubectl.runOrFail(yaml, inNamespace("apply", "-f", "-"));
  }

  void runKubectl(String... command) {
    kubectl.runOrFail("", inNamespace(command));
  }

  /** Runs a command that may fail although it has had its effect. */
  void tryKubectl(String... command) {
    kubectl.run(inNamespace(command));
  }

  private String[] inNamespace(String... command) {
    return Stream.concat(Stream.of("-n", namespace), Stream.of(command)).toArray(String[]::new);
  }

  FilterWatchListDeletable<Pod, PodList, PodResource> pods(String name) {
    return client.pods().inNamespace(namespace).withLabels(Labels.clusterSelector(name));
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

  /** Returns the address of the client Service, which routes to all ready members. */
  String clientAddress(String name) {
    return serviceAddress(resourceNames(name).clientService());
  }

  private ResourceNames resourceNames(String name) {
    return new ResourceNames(namespace, name, "cluster.local");
  }

  String serviceAddress(String service) {
    return client
        .services()
        .inNamespace(namespace)
        .withName(service)
        .get()
        .getSpec()
        .getClusterIP();
  }

  /** Returns the log of a pod. Each line starts with the time at which the node received it. */
  List<String> podLog(String pod) {
    return client
        .pods()
        .inNamespace(namespace)
        .withName(pod)
        .usingTimestamps()
        .getLog()
        .lines()
        .toList();
  }

  String leader(String name) {
    return resource(name).get().getStatus().quorum().leader();
  }

  /**
   * Requests a rolling restart and returns the time until every member has restarted and the
   * ensemble is Ready.
   */
  Duration restart(String name) {
    var before = members(name).stream().map(MemberStatus::revision).collect(Collectors.toSet());
    return timeCommand(
        name,
        members -> members.stream().map(MemberStatus::revision).noneMatch(before::contains),
        "annotate",
        "--overwrite",
        "zkc/" + name,
        Labels.RESTART_AT + "=" + System.nanoTime());
  }

  /**
   * Runs a kubectl command and returns the time until the ensemble is Ready and its members match
   * the predicate.
   */
  Duration timeCommand(String name, Predicate<List<MemberStatus>> done, String... command) {
    long start = System.nanoTime();
    runKubectl(command);
    awaitReady(name, done);
    return Duration.ofNanos(System.nanoTime() - start);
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

  /** Deletes the ensemble and its volumes, and waits until both are removed. */
  void delete(String name) {
    resource(name).delete();
    BenchAwait.until(
        "no pods", () -> resource(name).get() == null && pods(name).list().getItems().isEmpty());
    client
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withLabels(Labels.clusterSelector(name))
        .delete();
    BenchAwait.until("no volumes", () -> countVolumes() == 0);
  }

  private long countVolumes() {
    return client.persistentVolumes().list().getItems().stream()
        .map(volume -> volume.getSpec().getClaimRef())
        .filter(claimRef -> claimRef != null && namespace.equals(claimRef.getNamespace()))
        .count();
  }

  Resource<ZookeeperCluster> resource(String name) {
    return client.resources(ZookeeperCluster.class).inNamespace(namespace).withName(name);
  }

  @Override
  public void close() {
    var namespaceResource = client.namespaces().withName(namespace);
    namespaceResource.delete();
    BenchAwait.untilWithSlowPolling("no namespace", () -> namespaceResource.get() == null);
    client.close();
  }
}
