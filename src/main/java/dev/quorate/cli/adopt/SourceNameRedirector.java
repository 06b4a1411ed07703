package dev.quorate.cli.adopt;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceHost;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.ensemble.validation.OriginMapper;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServiceClientPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * During a migration, redirects the Services and pod DNS names of the source StatefulSet to the new
 * members, and can undo that. A client Service selects the new voters or, if it is a ClusterIP
 * Service in another namespace, becomes an alias of the new client Service. A pod's name is
 * redirected to the new client Service only once the pod is scaled away, so the redirect is
 * repeated after each scale-down.
 */
public final class SourceNameRedirector {
  private final KubernetesClient client;
  private final String namespace;
  private final StatefulSet statefulSet;

  public SourceNameRedirector(KubernetesClient client, StatefulSet statefulSet) {
    this.client = client;
    this.namespace = statefulSet.getMetadata().getNamespace();
    this.statefulSet = statefulSet;
  }

  /**
   * Redirects the names to a cluster, and returns one message for each change.
   *
   * @param to the cluster, as {@code name} or {@code namespace/name}
   * @param includesPodNames whether to redirect the pods' names, which needs an EndpointSlice
   */
  public List<String> redirectTo(String to, boolean includesPodNames) {
    var target = AdoptionMode.parseTarget(to, namespace);
    var cluster =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace(target.namespace())
            .withName(target.cluster())
            .get();
    var hosts = sourceHosts(cluster);
    if (hosts.isEmpty()) {
      throw new CommandException(
          ("There is no ZookeeperCluster %s whose spec.migrateFrom lists pods of"
                  + " %s. First apply the manifest from kubectl zk adopt check.")
              .formatted(target.qualifiedName(), statefulSet.getMetadata().getName()));
    }
    var clientService =
        client.services().inNamespace(target.namespace()).withName(target.clientService()).get();
    // Once clients have been redirected, a leader election must not leave a name without an
    // address, so readiness is no longer required.
    boolean alreadyRedirected = isRedirected(client, statefulSet);
    if (clientService == null || !(alreadyRedirected || isAnyVoterReady(target))) {
      throw new CommandException(
          "Nothing was redirected because no member of %s is ready yet. Wait for a ready member: %s"
              .formatted(
                  target.qualifiedName(),
                  new CommandHints(target.namespace(), target.cluster()).command("status")));
    }
    List<String> messages = new ArrayList<>();
    clientServices()
        .toList()
        .forEach(service -> messages.add(redirect(service, target, clientHost(cluster, target))));
    if (includesPodNames) {
      redirectStoppedPods(hosts, clientService.getSpec().getClusterIP()).ifPresent(messages::add);
    }
    return messages;
  }

  /** Only the operator knows the cluster domain, which the source's host names may omit. */
  private static String clientHost(ZookeeperCluster cluster, ResourceNames to) {
    return Optional.ofNullable(cluster.getStatus())
        .map(status -> status.endpoint())
        .orElse(new ResourceNames(to.namespace(), to.cluster(), "cluster.local").endpoint())
        .replaceFirst(":\\d+$", "");
  }

  private boolean isAnyVoterReady(ResourceNames target) {
    return client
        .pods()
        .inNamespace(target.namespace())
        .withLabels(Labels.roleSelector(target.cluster(), Role.VOTER))
        .list()
        .getItems()
        .stream()
        .anyMatch(Readiness::isPodReady);
  }

  private List<SourceHost> sourceHosts(ZookeeperCluster cluster) {
    return OriginMapper.toOrigin(cluster == null ? null : cluster.getSpec()).migration().stream()
        .flatMap(migration -> migration.servers().stream())
        .flatMap(server -> SourceHost.parse(server.host()).stream())
        .filter(host -> host.belongsTo(namespace, statefulSet.getMetadata().getName()))
        .toList();
  }

  /**
   * Returns the source's client Services. Excludes the governing headless Service, because the
   * source servers use it to find each other.
   */
  public Stream<Service> clientServices() {
    return client.services().inNamespace(namespace).list().getItems().stream()
        .filter(service ->
            !service.getMetadata().getName().equals(statefulSet.getSpec().getServiceName()))
        .filter(service -> SourceObjects.isClientService(originalOf(service), statefulSet));
  }

  private Service originalOf(Service service) {
    String saved = service.getMetadata().getAnnotations().get(Labels.BEFORE_MOVE);
    return saved == null
        ? service
        : new ServiceBuilder(service)
            .withSpec(client.getKubernetesSerialization().unmarshal(saved, ServiceSpec.class))
            .build();
  }

  private String redirect(Service service, ResourceNames to, String clientHost) {
    String name = service.getMetadata().getName();
    var original = originalOf(service).getSpec();
    var redirected =
        new ServiceBuilder(service)
            .editMetadata()
            .addToAnnotations(
                Labels.BEFORE_MOVE, client.getKubernetesSerialization().asJson(original))
            .endMetadata()
            .build();
    if (to.namespace().equals(namespace)) {
      redirected.getSpec().setSelector(Labels.roleSelector(to.cluster(), Role.VOTER));
      ServiceClientPort.find(redirected)
          .ifPresent(port -> port.setTargetPort(new IntOrString(ServerLine.CLIENT_PORT)));
    } else if (canBecomeAlias(originalOf(service))) {
      redirected.setSpec(new ServiceSpec());
      redirected.getSpec().setType("ExternalName");
      redirected.getSpec().setExternalName(clientHost);
    } else {
      return ("Service %s was not changed: only a ClusterIP Service with port 2181 can route to a different"
              + " namespace. Expose the new ensemble with spec.clientService instead.")
          .formatted(name);
    }
    client.resource(redirected).update();
    return "Service %s routes to the members of %s".formatted(name, to.qualifiedName());
  }

  /** Returns why clients could not use the redirected DNS names of a source's pods. */
  public static Optional<String> findPortProblem(int sourcePort) {
    return sourcePort == ServerLine.CLIENT_PORT
        ? Optional.empty()
        : Optional.of(
            ("Members do not listen on port %d, so clients that use the names of the source's pods or of a headless Service would lose"
                    + " their connection. Add the new client Service to their connect strings, and then run adopt cutover with --services-only.")
                .formatted(sourcePort));
  }

  /** The governing Service keeps its selector, so only its DNS names can reach the members. */
  public static Optional<String> findAddressProblem(Service governing) {
    return ServiceClientPort.find(governing)
        .filter(_ -> !"None".equals(governing.getSpec().getClusterIP()))
        .map(port ->
            ("Service %s names the source's pods but is not headless, so its address would reach no server after the cutover. Move"
                    + " its clients to a second Service with the same selector, and then remove its port %d.")
                .formatted(governing.getMetadata().getName(), port.getPort()));
  }

  /** An alias is only a DNS name, so it has no address and cannot translate ports. */
  static boolean canBecomeAlias(Service service) {
    return "ClusterIP".equals(service.getSpec().getType())
        && ServiceClientPort.find(service)
            .filter(port -> port.getPort() == ServerLine.CLIENT_PORT)
            .isPresent();
  }

  /**
   * Redirects the DNS names of the pods that were scaled away. A pod that is still desired keeps
   * its name, because a second address would mislead the other servers.
   */
  private Optional<String> redirectStoppedPods(List<SourceHost> hosts, String address) {
    var stopped =
        hosts.stream()
            .filter(host -> host.ordinal() >= statefulSet.getSpec().getReplicas())
            .map(SourceHost::pod)
            .toList();
    var slice = newEndpointSlice(statefulSet);
    slice.setAddressType(address.contains(":") ? "IPv6" : "IPv4");
    slice.setEndpoints(
        stopped.stream()
            .map(pod -> new EndpointBuilder().withHostname(pod).withAddresses(address).build())
            .toList());
    client.resource(slice).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
    return Optional.of(
            "The DNS names of %s in Service %s resolve to the new members"
                .formatted(String.join(", ", stopped), statefulSet.getSpec().getServiceName()))
        .filter(_ -> !stopped.isEmpty());
  }

  /** Returns whether the names of a StatefulSet have been redirected, and that was not undone. */
  public static boolean isRedirected(KubernetesClient client, StatefulSet statefulSet) {
    return client.resource(newEndpointSlice(statefulSet)).get() != null
        || new SourceNameRedirector(client, statefulSet).redirectedServices().findAny().isPresent();
  }

  private Stream<Service> redirectedServices() {
    return clientServices()
        .filter(service -> service.getMetadata().getAnnotations().containsKey(Labels.BEFORE_MOVE));
  }

  private static EndpointSlice newEndpointSlice(StatefulSet statefulSet) {
    return new EndpointSliceBuilder()
        .withNewMetadata()
        .withNamespace(statefulSet.getMetadata().getNamespace())
        .withName(statefulSet.getSpec().getServiceName() + "-moved")
        .addToLabels("kubernetes.io/service-name", statefulSet.getSpec().getServiceName())
        .addToLabels(Labels.SLICE_MANAGED_BY, Labels.GROUP)
        .endMetadata()
        .addNewPort()
        .withName("client")
        .withPort(ServerLine.CLIENT_PORT)
        .endPort()
        .build();
  }

  /**
   * Restores the original Services, and returns one message for each.
   *
   * @param podCount how many pods get their names back. The other names keep resolving, because
   *     some charts start no server until all do
   */
  public List<String> undoRedirect(int podCount) {
    if (statefulSet.getSpec().getReplicas() == 0) {
      throw new CommandException(
          "Cannot undo the redirect: StatefulSet %s is scaled to 0, so the migration cannot be rolled back."
              .formatted(statefulSet.getMetadata().getName()));
    }
    Optional.ofNullable(client.resource(newEndpointSlice(statefulSet)).get())
        .ifPresent(slice -> releasePodNames(slice, podCount));
    return redirectedServices().map(this::undoRedirect).toList();
  }

  private void releasePodNames(EndpointSlice slice, int podCount) {
    // The API server returns null instead of an empty list.
    List<Endpoint> pods = Objects.requireNonNullElseGet(slice.getEndpoints(), ArrayList::new);
    pods.removeIf(pod -> Integer.parseInt(pod.getHostname().replaceFirst(".*-", "")) < podCount);
    if (pods.isEmpty()) {
      client.resource(slice).delete();
    } else {
      client.resource(slice).patch();
    }
  }

  private String undoRedirect(Service service) {
    var original = originalOf(service);
    original.getMetadata().getAnnotations().remove(Labels.BEFORE_MOVE);
    if (service.getSpec().getType().equals("ExternalName")
        && !"None".equals(original.getSpec().getClusterIP())) {
      // The ClusterIP was released when the Service became an ExternalName.
      original.getSpec().setClusterIP(null);
      original.getSpec().setClusterIPs(null);
    }
    client.resource(original).update();
    return "Service %s routes to the pods of %s"
        .formatted(service.getMetadata().getName(), statefulSet.getMetadata().getName());
  }
}
