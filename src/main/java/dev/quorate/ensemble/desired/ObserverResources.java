package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.desired.pod.RevisionedPodTemplate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;

/**
 * The Kubernetes objects for the observers: their StatefulSet, and a Service through which
 * read-only clients avoid putting load on the voters.
 *
 * @param revision the hash of the observers' configuration files and pod template
 */
public record ObserverResources(StatefulSet statefulSet, Service clientService, String revision) {

  /** Returns empty if no observers exist or are desired, or if the ensemble has not formed yet. */
  static Optional<ObserverResources> of(Ensemble ensemble, Topology topology, ConfigFiles files) {
    boolean hasObservers = topology.observerReplicas() > 0 || ensemble.observers().replicas() > 0;
    return hasObservers && topology.formed()
        ? Optional.of(render(ensemble.forRole(Role.OBSERVER), topology, files))
        : Optional.empty();
  }

  private static ObserverResources render(Ensemble ensemble, Topology topology, ConfigFiles files) {
    var pods = RevisionedPodTemplate.of(ensemble, Role.OBSERVER, files, topology);
    return new ObserverResources(
        MembersStatefulSet.of(ensemble, Role.OBSERVER, topology, pods),
        clientService(ensemble, topology),
        pods.revision());
  }

  /**
   * The headless Service may select the observers too, and some policies reject equal selectors.
   */
  private static Service clientService(Ensemble ensemble, Topology topology) {
    return new ServiceBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().observerClientService()))
        .withNewSpec()
        .withSelector(Labels.memberLabels(ensemble.names().cluster(), Role.OBSERVER))
        .withPorts(HeadlessService.ports(List.of(ServerPort.CLIENT), ensemble, topology))
        .endSpec()
        .build();
  }
}
