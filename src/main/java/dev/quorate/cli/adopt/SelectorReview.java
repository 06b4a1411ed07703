package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.model.quorum.ServerPort;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates the Services, PDBs and Prometheus monitors that select the source's pods against the
 * labels and ports of the members, and names each one that stops working.
 */
record SelectorReview(
    SourceEnsemble source,
    AdoptionMode mode,
    Map<String, String> memberLabels,
    KubernetesSerialization json) {
  private static final String USE_MONITORING =
      "Set up the members' metrics as docs/how-to/monitoring.md describes.";

  /** Returns a message for each Service whose clients would reach no server. */
  List<String> blockers() {
    return Stream.concat(plaintextBlockers(), tlsBlockers()).toList();
  }

  private Stream<String> tlsBlockers() {
    return source.settings().tlsClientPort().stream()
        .filter(_ -> mode.inPlace())
        .boxed()
        .flatMap(port -> objects().services().flatMap(service -> checkTls(service, port).stream()));
  }

  /** Members listen on the source's TLS port too, but that port has no name. */
  private Optional<String> checkTls(Service service, int tlsPort) {
    var targets = targetsOf(service, tlsPort);
    String name = service.getMetadata().getName();
    if (targets.isEmpty()) {
      return Optional.empty();
    }
    if (!List.of(ServerPort.TLS_CLIENT.name(), Integer.toString(tlsPort)).containsAll(targets)) {
      return Optional.of(
          "Service %s refers to the TLS port by a name that members do not have. Set its targetPort to %d."
              .formatted(name, tlsPort));
    }
    return Optional.of(
            ("Service %s would lose its endpoints, because it has no plaintext port by which the operator could take it over. Add the"
                    + " port 2181 to it; in Bitnami's chart, set service.disableBaseClientPort to false.")
                .formatted(name))
        .filter(_ ->
            !SourceObjects.isClientService(service, objects().statefulSet())
                && !SourceObjects.selects(service, memberLabels, mode.name()));
  }

  private Stream<String> plaintextBlockers() {
    return objects()
        .services()
        .filter(service -> hasClients(service) && losesClients(service))
        .map(service ->
            "Service %s would lose its endpoints, and its clients could not connect. %s"
                .formatted(
                    service.getMetadata().getName(),
                    SourceObjects.isClientService(service, objects().statefulSet())
                        ? "Only a ClusterIP Service with port 2181 can route to a different namespace. Migrate within the namespace, or move its clients to a different Service and delete it."
                        : "Name its client port \"client\" and make it select all servers, or move its clients to a different Service and delete it."));
  }

  List<String> warnings() {
    var services =
        objects()
            .services()
            .filter(service ->
                !hasClients(service)
                    && !hasTlsClients(service)
                    && !isGoverning(service)
                    && !reachesMembers(service))
            .map(service ->
                "Service %s will have no endpoints, because members have different labels or ports. If it is for metrics: %s"
                    .formatted(service.getMetadata().getName(), USE_MONITORING));
    var monitors =
        objects()
            .neighborsOfType(GenericKubernetesResource.class)
            .filter(this::losesTargets)
            .map(monitor ->
                "%s %s/%s will lose its ZooKeeper targets, and alerts on them will be silent. %s"
                    .formatted(
                        monitor.getKind(),
                        monitor.getMetadata().getNamespace(),
                        monitor.getMetadata().getName(),
                        USE_MONITORING));
    return Stream.concat(Stream.concat(services, monitors), pdbWarnings()).toList();
  }

  /** The source needs its PDB until the cutover, so this is no blocker. */
  private Stream<String> pdbWarnings() {
    return objects()
        .neighborsOfType(PodDisruptionBudget.class)
        .filter(_ -> !mode.inPlace() && mode.namespace().equals(source.namespace()))
        .filter(pdb -> LabelSelectors.matches(pdb.getSpec().getSelector(), memberLabels))
        .map(pdb ->
            "PodDisruptionBudget %s also selects the new members, and Kubernetes cannot evict a pod that has two PDBs. Narrow its selector, or delete it after the cutover."
                .formatted(pdb.getMetadata().getName()));
  }

  private SourceObjects objects() {
    return source.objects().orElseThrow();
  }

  private boolean isGoverning(Service service) {
    return service
        .getMetadata()
        .getName()
        .equals(objects().statefulSet().getSpec().getServiceName());
  }

  private boolean hasClients(Service service) {
    return !targetsOf(service, SourceEnsembleReader.clientPort(source.settings())).isEmpty();
  }

  private boolean hasTlsClients(Service service) {
    return source.settings().tlsClientPort().stream()
        .anyMatch(port -> !targetsOf(service, port).isEmpty());
  }

  /** Returns the target ports by which a Service other than the governing one leads to a port. */
  private List<String> targetsOf(Service service, int clientPort) {
    var names =
        StatefulSetSettings.serverContainer(objects().statefulSet()).getPorts().stream()
            .filter(port -> port.getContainerPort() == clientPort)
            .map(ContainerPort::getName)
            .toList();
    return service.getSpec().getPorts().stream()
        .filter(_ -> !isGoverning(service))
        .map(SelectorReview::target)
        .filter(target -> names.contains(target) || target.equals(Integer.toString(clientPort)))
        .toList();
  }

  /** The operator or {@code adopt start} routes the other client Services to the members. */
  private boolean losesClients(Service service) {
    if (!SourceObjects.isClientService(service, objects().statefulSet())) {
      return !reachesMembers(service);
    }
    return !mode.namespace().equals(source.namespace())
        && !SourceNameRedirector.canBecomeAlias(service);
  }

  private boolean reachesMembers(Service service) {
    return mode.inPlace()
        && SourceObjects.selects(service, memberLabels, mode.name())
        && service.getSpec().getPorts().stream()
            .map(SelectorReview::target)
            .anyMatch(SelectorReview::isMemberPort);
  }

  private static String target(ServicePort port) {
    return String.valueOf(
        port.getTargetPort() == null ? port.getPort() : port.getTargetPort().getValue());
  }

  private static boolean isMemberPort(String target) {
    return ServerPort.ALL.stream()
        .anyMatch(
            port -> port.name().equals(target) || Integer.toString(port.number()).equals(target));
  }

  private boolean losesTargets(GenericKubernetesResource monitor) {
    if (!coversSourceNamespace(monitor)) {
      return false;
    }
    var selector = json.convertValue(monitor.get("spec", "selector"), LabelSelector.class);
    if (monitor.getKind().equals("PodMonitor")) {
      boolean keepsPods = mode.inPlace() && LabelSelectors.matches(selector, memberLabels);
      return LabelSelectors.matches(selector, objects().podLabels())
          && !(keepsPods && ports(monitor, "podMetricsEndpoints").contains("metrics"));
    }
    var ports = ports(monitor, "endpoints");
    return objects()
        .services()
        .filter(service -> LabelSelectors.matches(selector, service.getMetadata().getLabels()))
        .anyMatch(service ->
            service.getSpec().getPorts().stream()
                .filter(port -> ports.contains(port.getName()))
                .anyMatch(port ->
                    !target(port).matches("metrics|" + ServerPort.METRICS)
                        || !keepsEndpoints(service)));
  }

  private boolean keepsEndpoints(Service service) {
    return reachesMembers(service) || (mode.inPlace() && hasClients(service));
  }

  private static List<String> ports(GenericKubernetesResource monitor, String field) {
    List<Map<String, Object>> endpoints = monitor.get("spec", field);
    return Optional.ofNullable(endpoints).orElse(List.of()).stream()
        .map(endpoint -> String.valueOf(endpoint.get("port")))
        .toList();
  }

  private boolean coversSourceNamespace(GenericKubernetesResource monitor) {
    List<String> names = monitor.get("spec", "namespaceSelector", "matchNames");
    return Boolean.TRUE.equals(monitor.get("spec", "namespaceSelector", "any"))
        || Optional.ofNullable(names)
            .orElse(List.of(monitor.getMetadata().getNamespace()))
            .contains(source.namespace());
  }
}
