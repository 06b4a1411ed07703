package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the Services that clients connect to, which route to ready members.
 *
 * <p>Until the ensemble has formed (had its first quorum), their selector requires a label that no
 * pod has, so they have no endpoints. This ensures that no client write is acknowledged before the
 * operator has recorded that a second bootstrap is forbidden.
 */
final class ClientServices {
  private ClientServices() {}

  static Service sharedService(Ensemble ensemble, Topology topology) {
    return service(
        ensemble.access().clientService().shared(),
        ensemble.names().clientService(),
        ensemble,
        topology);
  }

  /**
   * Builds one external Service per voter. It routes to the voter while that is ready, and keeps
   * its address when the pod is replaced.
   */
  static List<Service> externalServices(Ensemble ensemble, Topology topology) {
    var services = new ArrayList<Service>();
    var external = ensemble.access().clientService().external();
    external.forEach((id, settings) -> {
      var service =
          service(settings.service(), ensemble.names().externalService(id), ensemble, topology);
      service.getSpec().getSelector().put(Labels.POD_NAME, ensemble.names().pod(id));
      services.add(service);
    });
    return services;
  }

  private static Service service(
      Service template, String name, Ensemble ensemble, Topology topology) {
    var annotations = template.getMetadata().getAnnotations();
    var labels = new TreeMap<>(template.getMetadata().getLabels());
    labels.putAll(Labels.commonLabels(ensemble.names().cluster()));
    var metadata =
        ObjectMetadata.withoutCommonMetadata(ensemble, name)
            .withAnnotations(annotations.isEmpty() ? null : annotations)
            .withLabels(labels)
            .build();
    return new ServiceBuilder(template)
        .withMetadata(ensemble.commonMetadata().addTo(metadata))
        .editSpec()
        .withSelector(selector(ensemble, topology))
        .withPorts(HeadlessService.ports(List.of(ServerPort.CLIENT), ensemble, topology))
        .endSpec()
        .build();
  }

  /**
   * Selects the same pods as the members' Services, but with different labels, because some
   * admission policies reject two Services with the same selector.
   */
  private static Map<String, String> selector(Ensemble ensemble, Topology topology) {
    var selector = new TreeMap<>(Labels.commonLabels(ensemble.names().cluster()));
    selector.remove(Labels.NAME);
    if (!topology.formed()) {
      selector.put(Labels.FORMED, "true");
    }
    return selector;
  }
}
