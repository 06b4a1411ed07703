package dev.quorate.cli.adopt.steps;

import dev.quorate.cli.adopt.source.PravegaResource;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Returns the pods, Services and other objects of an adopted ensemble to their {@link
 * SavedObjects}.
 */
record AdoptedObjects(Steps steps, ResourceNames names, SavedObjects saved) {

  /**
   * Makes every Service select both the members' pods and the previous StatefulSet's. The pods have
   * both sets of labels while the selectors change, so no Service is ever without endpoints.
   */
  void relabel(List<Pod> pods) {
    var previousLabels = saved.statefulSet().getSpec().getTemplate().getMetadata().getLabels();
    var compatibleLabels = new TreeMap<>(previousLabels);
    compatibleLabels.remove(Labels.MANAGED_BY);
    pods.forEach(
        pod -> steps.edit(pod, live -> live.getMetadata().getLabels().putAll(compatibleLabels)));
    labelled(NetworkPolicy.class).forEach(this::delete);
    labelled(Service.class).forEach(service -> steps.edit(service, this::selectPreviousPods));
    String slice = names.withAdoptionToggled().stableAddressSlice();
    Optional.ofNullable(steps.resource(EndpointSlice.class, names.namespace(), slice).get())
        .ifPresent(this::delete);
    for (var pod : pods) {
      steps.edit(
          pod,
          live -> {
            removeOperatorKeys(live);
            live.getMetadata().getLabels().putAll(previousLabels);
          });
    }
    labelled(PodDisruptionBudget.class)
        .forEach(pdb -> restoreOrDelete(pdb, (live, previous) -> live.setSpec(previous.getSpec())));
  }

  /** Members that still run reach each voter through its own Service. */
  private void selectPreviousPods(Service service) {
    String pod = service.getSpec().getSelector().get(Labels.POD_NAME);
    service
        .getSpec()
        .setSelector(
            pod == null
                ? saved.statefulSet().getSpec().getSelector().getMatchLabels()
                : Map.of(Labels.POD_NAME, pod));
  }

  /** Call this only when no member's pod is left, because they use these objects. */
  void restore() {
    labelled(Service.class).forEach(service -> restoreOrDelete(service, this::restoreRouting));
    for (var account : labelled(ServiceAccount.class)) {
      restoreOrDelete(
          account,
          (live, previous) ->
              live.setAutomountServiceAccountToken(previous.getAutomountServiceAccountToken()));
    }
    labelled(ConfigMap.class).forEach(this::delete);
    labelled(Secret.class).forEach(this::delete);
    releasePvcs(steps, names);
    restoreFieldOwners(saved.statefulSet());
  }

  private void restoreRouting(Service live, Service previous) {
    live.getSpec().setSelector(previous.getSpec().getSelector());
    live.getSpec().setPorts(previous.getSpec().getPorts());
    live.getSpec().setPublishNotReadyAddresses(previous.getSpec().getPublishNotReadyAddresses());
  }

  static void releasePvcs(Steps steps, ResourceNames names) {
    for (var pvc : labelled(steps, names, PersistentVolumeClaim.class)) {
      steps.edit(
          pvc,
          live -> {
            removeOperatorKeys(live);
            removeGroupKeys(live.getMetadata().getAnnotations());
          });
    }
  }

  private static void removeGroupKeys(Map<String, String> map) {
    map.keySet().removeIf(key -> key.startsWith(Labels.GROUP + "/"));
  }

  private static void removeOperatorKeys(HasMetadata object) {
    var labels = object.getMetadata().getLabels();
    removeGroupKeys(labels);
    labels.remove(Labels.MANAGED_BY, Labels.MANAGER);
  }

  private <T extends HasMetadata> void restoreOrDelete(T object, BiConsumer<T, T> restoreSpec) {
    var previous = saved.find(object).orElse(null);
    if (previous == null) {
      deleteIfCreatedByOperator(object);
      return;
    }
    steps.edit(
        object,
        live -> {
          restoreSpec.accept(live, previous);
          live.getMetadata().setLabels(previous.getMetadata().getLabels());
          removeGroupKeys(live.getMetadata().getAnnotations());
        });
    restoreFieldOwners(previous);
  }

  /** With server-side apply, the next Helm upgrade would otherwise conflict with this command. */
  private void restoreFieldOwners(HasMetadata previous) {
    var owners = previous.getMetadata().getManagedFields();
    if (!owners.isEmpty()) {
      steps
          .resource(previous.getClass(), names.namespace(), previous.getMetadata().getName())
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              steps.json().asJson(Map.of("metadata", Map.of("managedFields", owners))));
    }
  }

  /** Manifests from a file may lack a Service that existed before the adoption. */
  private void deleteIfCreatedByOperator(HasMetadata object) {
    boolean hadClientService = SourceInstaller.of(saved.statefulSet()) == SourceInstaller.PRAVEGA;
    String operatorServices =
        Pattern.quote(names.cluster())
            + "-((member|outside)-\\d+|observer-client%s)"
                .formatted(hadClientService ? "" : "|client");
    if (object instanceof Service && !object.getMetadata().getName().matches(operatorServices)) {
      steps.edit(object, AdoptedObjects::removeOperatorKeys);
    } else {
      delete(object);
    }
  }

  private void delete(HasMetadata object) {
    steps.client().resource(object).delete();
  }

  private <T extends HasMetadata> List<T> labelled(Class<T> type) {
    return labelled(steps, names, type);
  }

  /** Leaves out the objects of users and znodes, which still have their owner. */
  private static <T extends HasMetadata> List<T> labelled(
      Steps steps, ResourceNames names, Class<T> type) {
    return steps
        .list(type, names.namespace(), Labels.clusterSelector(names.cluster()))
        .filter(object ->
            object.getMetadata().getOwnerReferences().stream()
                .allMatch(owner -> PravegaResource.API_VERSION.equals(owner.getApiVersion())))
        .toList();
  }
}
