package dev.quorate.bench;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberId;
import dev.quorate.model.Names;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.ToldStatus;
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

/** A real cluster that the operator is installed in, with a namespace for what is measured. */
final class InstalledNode implements AutoCloseable {
  static final String USUAL_NAMESPACE = "quorate-bench";

  /** What a watch can tell of an ensemble. */
  enum News {
    RESOURCE_EXISTS,
    STATEFUL_SET_EXISTS,
    ALL_READY
  }

  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private final Map<String, CompletableFuture<Long>> told = new ConcurrentHashMap<>();
  private final Kubectl kubectl;
  private final String namespace;

  private InstalledNode(Kubectl kubectl, String namespace) {
    this.kubectl = kubectl;
    this.namespace = namespace;
  }

  /** Measures in the cluster of the present {@code KUBECONFIG}; without one, the table says so. */
  static void measure(Table table, Consumer<InstalledNode> measurement) {
    measure(table, List.of(USUAL_NAMESPACE), nodes -> measurement.accept(nodes.getFirst()));
  }

  /** The same in several namespaces, each of which may have an operator of its own. */
  static void measure(
      Table table, List<String> namespaces, Consumer<List<InstalledNode>> measurement) {
    var kubeconfig = Optional.ofNullable(System.getenv("KUBECONFIG"));
    if (kubeconfig.isEmpty()) {
      table.note("Not measured: KUBECONFIG names no cluster with the operator.");
      return;
    }
    List<InstalledNode> nodes = new ArrayList<>();
    try {
      for (String namespace : namespaces) {
        var node = new InstalledNode(new Kubectl(Path.of(kubeconfig.get())), namespace);
        node.makeNamespace();
        nodes.add(node);
        node.watch();
      }
      measurement.accept(nodes);
    } finally {
      nodes.forEach(InstalledNode::close);
    }
  }

  String namespace() {
    return namespace;
  }

  private void makeNamespace() {
    var own = new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata();
    client.resource(own.build()).create();
    var account = client.serviceAccounts().inNamespace(namespace).withName("default");
    Until.holds("default service account", () -> account.get() != null);
  }

  private void watch() {
    var resources = client.resources(ZookeeperCluster.class).inNamespace(namespace).inform();
    resources.addEventHandler(on(News.RESOURCE_EXISTS, _ -> true));
    resources.addEventHandler(on(News.ALL_READY, r -> ToldStatus.by(r).isReady()));
    client
        .apps()
        .statefulSets()
        .inNamespace(namespace)
        .inform(on(News.STATEFUL_SET_EXISTS, _ -> true));
  }

  private <T extends HasMetadata> ResourceEventHandler<T> on(News news, Predicate<T> holds) {
    return onChange(object -> {
      if (holds.test(object)) {
        time(news, object.getMetadata().getName()).complete(System.nanoTime());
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

  /** When a watch first told that of an ensemble. */
  CompletableFuture<Long> time(News news, String ensemble) {
    return told.computeIfAbsent(news + " " + ensemble, _ -> new CompletableFuture<>());
  }

  void apply(String name) {
    kubectl.succeed(QuickStart.named(name), "-n", namespace, "apply", "-f", "-");
  }

  private void kubectl(String... command) {
    kubectl.succeed(
        "", Stream.concat(Stream.of("-n", namespace), Stream.of(command)).toArray(String[]::new));
  }

  FilterWatchListDeletable<Pod, PodList, PodResource> pods(String name) {
    return client.pods().inNamespace(namespace).withLabels(Labels.cluster(name));
  }

  /** Of the voters' own Services, where the published connect string leads; by their pods. */
  Map<String, String> addresses(String name) {
    return members(name).stream()
        .collect(
            Collectors.toMap(
                MemberStatus::name,
                member -> address(names(name).memberService(new MemberId(member.id())))));
  }

  /** Of the Service that leads to all members that are ready. */
  String clientAddress(String name) {
    return address(names(name).clientService());
  }

  private Names names(String name) {
    return new Names(namespace, name, "cluster.local");
  }

  private String address(String service) {
    return client
        .services()
        .inNamespace(namespace)
        .withName(service)
        .get()
        .getSpec()
        .getClusterIP();
  }

  /** Each line begins with the time at which the node got it. */
  List<String> log(String pod) {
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

  /** From the command until every member has restarted, and the ensemble is Ready. */
  Duration restart(String name) {
    var before = members(name).stream().map(MemberStatus::revision).collect(Collectors.toSet());
    return timed(
        name,
        members -> members.stream().map(MemberStatus::revision).noneMatch(before::contains),
        "annotate",
        "--overwrite",
        "zkc/" + name,
        Labels.RESTART_AT + "=" + System.nanoTime());
  }

  /** From a command until the ensemble is Ready with such members. */
  Duration timed(String name, Predicate<List<MemberStatus>> done, String... command) {
    long start = System.nanoTime();
    kubectl(command);
    awaitReady(name, done);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private List<MemberStatus> members(String name) {
    return resource(name).get().getStatus().members();
  }

  /** Until all that was asked for is in force, with members as wanted. */
  void awaitReady(String name, Predicate<List<MemberStatus>> members) {
    resource(name)
        .waitUntilCondition(
            r -> ToldStatus.by(r).isReady() && members.test(r.getStatus().members()),
            5,
            TimeUnit.MINUTES);
  }

  /** Deletes the ensemble with its volumes, and waits until nothing is left of it. */
  void delete(String name) {
    resource(name).delete();
    Until.holds(
        "no pods", () -> resource(name).get() == null && pods(name).list().getItems().isEmpty());
    client
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withLabels(Labels.cluster(name))
        .delete();
    Until.holds("no volumes", () -> volumes() == 0);
  }

  private long volumes() {
    return client.persistentVolumes().list().getItems().stream()
        .map(volume -> volume.getSpec().getClaimRef())
        .filter(claim -> claim != null && namespace.equals(claim.getNamespace()))
        .count();
  }

  private Resource<ZookeeperCluster> resource(String name) {
    return client.resources(ZookeeperCluster.class).inNamespace(namespace).withName(name);
  }

  @Override
  public void close() {
    var own = client.namespaces().withName(namespace);
    own.delete();
    Until.holdsAtLast("no namespace", () -> own.get() == null);
    client.close();
  }
}
