package dev.quorate.cli.adopt;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Connection;
import dev.quorate.model.Labels;
import dev.quorate.model.Names;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.validation.OriginOf;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets the names of a StatefulSet that is moved lead to the new members, and back. Nothing of it
 * has to be kept up to date: all leads to the Service for clients, whose address stays.
 */
public final class FormerNames {
  /** Annotation on a Service: its specification before it was changed. */
  private static final String BEFORE = Labels.GROUP + "/before-move";

  private final KubernetesClient client;
  private final String namespace;
  private final StatefulSet set;

  public FormerNames(Connection connection, String name) {
    client = connection.client();
    namespace = connection.namespace();
    set = FormerReader.set(client, namespace, name);
  }

  /**
   * Returns what leads there now.
   *
   * @param to {@code name} or {@code namespace/name} of the cluster
   */
  public List<String> leadTo(String to) {
    var names = Way.target(to, namespace);
    var cluster =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace(names.namespace())
            .withName(names.cluster())
            .get();
    var hosts = hostsOfSource(cluster);
    if (hosts.isEmpty()) {
      throw new CommandException(
          "There is no cluster %s whose spec.migrateFrom names pods of %s. Apply what kubectl zk adopt check prints first."
              .formatted(names.qualified(), set.getMetadata().getName()));
    }
    var clients =
        client.services().inNamespace(names.namespace()).withName(names.clientService()).get();
    // Once clients have been led there, an election is no reason to leave a name without an
    // address.
    boolean hasBegun = client.resource(slice()).get() != null;
    if (clients == null || !(hasBegun || anyServes(names))) {
      throw new CommandException(
          "No member of %s serves yet: kubectl zk status %s -n %s"
              .formatted(names.qualified(), names.cluster(), names.namespace()));
    }
    String domain = hosts.getFirst().replaceFirst(".*\\.svc\\.", "");
    List<String> done = new ArrayList<>();
    services()
        .forEach(service ->
            done.add(lead(service, new Names(names.namespace(), names.cluster(), domain))));
    stoppedPods(hosts, clients.getSpec().getClusterIP()).ifPresent(done::add);
    return done;
  }

  private boolean anyServes(Names names) {
    return client
        .pods()
        .inNamespace(names.namespace())
        .withLabels(Labels.members(names.cluster(), Role.VOTER))
        .list()
        .getItems()
        .stream()
        .anyMatch(Readiness::isPodReady);
  }

  private List<String> hostsOfSource(ZookeeperCluster cluster) {
    String pod =
        Pattern.quote(set.getMetadata().getName())
            + "-\\d+\\.[^.]+\\."
            + Pattern.quote(namespace)
            + "\\.svc\\..+";
    return OriginOf.spec(cluster == null ? null : cluster.getSpec()).move().stream()
        .flatMap(move -> move.servers().stream())
        .map(ServerLine::host)
        .filter(host -> host.matches(pod))
        .toList();
  }

  /** Not that of the pods' own names: old servers find each other by it. */
  private Stream<Service> services() {
    return client.services().inNamespace(namespace).list().getItems().stream()
        .filter(service -> !service.getMetadata().getName().equals(set.getSpec().getServiceName()))
        .filter(service -> {
          var before = before(service);
          return FormerObjects.takesClients(before)
              && FormerObjects.selects(before.getSpec().getSelector(), set);
        });
  }

  private Service before(Service service) {
    String saved = service.getMetadata().getAnnotations().get(BEFORE);
    return saved == null
        ? service
        : new ServiceBuilder(service)
            .withSpec(client.getKubernetesSerialization().unmarshal(saved, ServiceSpec.class))
            .build();
  }

  private String lead(Service service, Names to) {
    String name = service.getMetadata().getName();
    var before = before(service).getSpec();
    var led =
        new ServiceBuilder(service)
            .editMetadata()
            .addToAnnotations(BEFORE, client.getKubernetesSerialization().asJson(before))
            .endMetadata()
            .build();
    if (to.namespace().equals(namespace)) {
      led.getSpec().setSelector(Labels.members(to.cluster(), Role.VOTER));
      led.getSpec().getPorts().stream()
          .filter(port -> port.getPort() == ServerLine.CLIENT_PORT)
          .forEach(port -> port.setTargetPort(new IntOrString(ServerLine.CLIENT_PORT)));
    } else if (before.getType().equals("ClusterIP")) {
      led.setSpec(new ServiceSpec());
      led.getSpec().setType("ExternalName");
      led.getSpec().setExternalName(to.endpoint().replaceFirst(":\\d+$", ""));
    } else {
      return "Service %s stays as it is: one of the type %s cannot lead to another namespace; see spec.clientService"
          .formatted(name, before.getType());
    }
    client.resource(led).update();
    return "Service %s leads to the members of %s".formatted(name, to.qualified());
  }

  /**
   * The name of a pod that is still wanted stays its own: a second address would mislead the
   * others.
   */
  private Optional<String> stoppedPods(List<String> hosts, String address) {
    var stopped =
        hosts.stream()
            .map(host -> host.substring(0, host.indexOf('.')))
            .filter(pod ->
                Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1))
                    >= set.getSpec().getReplicas())
            .toList();
    var slice = slice();
    slice.setAddressType(address.contains(":") ? "IPv6" : "IPv4");
    slice.setEndpoints(
        stopped.stream()
            .map(pod -> new EndpointBuilder().withHostname(pod).withAddresses(address).build())
            .toList());
    client.resource(slice).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
    return Optional.of(
            "%s below %s: to the new members"
                .formatted(String.join(", ", stopped), set.getSpec().getServiceName()))
        .filter(_ -> !stopped.isEmpty());
  }

  private EndpointSlice slice() {
    return new EndpointSliceBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(set.getSpec().getServiceName() + "-moved")
        .addToLabels("kubernetes.io/service-name", set.getSpec().getServiceName())
        .addToLabels(Labels.SLICE_MANAGED_BY, Labels.GROUP)
        .endMetadata()
        .addNewPort()
        .withName("client")
        .withPort(ServerLine.CLIENT_PORT)
        .endPort()
        .build();
  }

  /** Returns what leads to the old pods again. */
  public List<String> leadBack() {
    if (set.getSpec().getReplicas() == 0) {
      throw new CommandException(
          "%s has no pod left, and there is no way back to it."
              .formatted(set.getMetadata().getName()));
    }
    client.resource(slice()).delete();
    return services()
        .filter(service -> service.getMetadata().getAnnotations().containsKey(BEFORE))
        .map(this::leadBack)
        .toList();
  }

  private String leadBack(Service service) {
    var before = before(service);
    before.getMetadata().getAnnotations().remove(BEFORE);
    if (service.getSpec().getType().equals("ExternalName")
        && !"None".equals(before.getSpec().getClusterIP())) {
      // Its address was given up.
      before.getSpec().setClusterIP(null);
      before.getSpec().setClusterIPs(null);
    }
    client.resource(before).update();
    return "Service %s leads to the pods of %s"
        .formatted(service.getMetadata().getName(), set.getMetadata().getName());
  }
}
