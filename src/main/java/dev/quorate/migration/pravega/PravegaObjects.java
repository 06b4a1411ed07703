package dev.quorate.migration.pravega;

import dev.quorate.migration.carryover.InvalidFieldException;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The objects that pravega's operator has left behind for one resource. */
record PravegaObjects(KubernetesClient client, PravegaCluster resource) {
  private String name() {
    return resource.getMetadata().getName();
  }

  private String namespace() {
    return resource.getMetadata().getNamespace();
  }

  /** Returns the StatefulSet with the resource's name, unless Quorate manages it. */
  Optional<StatefulSet> findStatefulSet() {
    return find(StatefulSet.class, "")
        .filter(
            set -> !Labels.MANAGER.equals(set.getMetadata().getLabels().get(Labels.MANAGED_BY)));
  }

  boolean hasServiceAccount(String account) {
    return client.serviceAccounts().inNamespace(namespace()).withName(account).get() != null;
  }

  /** Quorate's own PVCs do not have the label {@code app}. */
  boolean hasVolumes() {
    return client
        .persistentVolumeClaims()
        .inNamespace(namespace())
        .withLabel("app", name())
        .list()
        .getItems()
        .stream()
        .anyMatch(
            pvc -> pvc.getMetadata().getName().matches(Pattern.quote("data-" + name()) + "-\\d+"));
  }

  /** The ConfigMap counts too, because editing the resource does not move the servers' files. */
  void requireLogsInDataDir() {
    var applied =
        find(ConfigMap.class, "-configmap")
            .map(configMap -> configMap.getData().get("zoo.cfg"))
            .map(zooCfg -> ServerSettings.parseZooCfg(zooCfg).get("dataLogDir"));
    var directory = applied.or(() -> resource.findInSpec("/config/additionalConfig/dataLogDir"));
    if (!directory.orElse("/data").matches("/data/?") && hasVolumes()) {
      throw new InvalidFieldException(
          "spec.config.additionalConfig.dataLogDir",
          "members would not read the transaction logs in %s, and could lose writes"
              .formatted(directory.get()),
          "keep the setting, and migrate to new members or offline (docs/how-to/migrate.md)");
    }
  }

  /**
   * Lets the owned cluster become the controller of the objects. The resource remains an owner, so
   * its deletion still deletes them if the adoption never finishes.
   */
  void release() {
    Stream.<Optional<? extends HasMetadata>>of(
            find(StatefulSet.class, ""),
            find(Service.class, "-headless"),
            find(Service.class, "-client"),
            find(PodDisruptionBudget.class, ""),
            find(ServiceAccount.class, ""))
        .<HasMetadata>flatMap(Optional::stream)
        .filter(resource::isControllerOf)
        .forEach(object -> {
          object.getOwnerReferenceFor(resource).orElseThrow().setController(false);
          var owners = object.getMetadata().getOwnerReferences();
          var patch = MergePatch.ifUnchanged(object).with("metadata.ownerReferences", owners);
          new ObjectWriter(client).mergePatch(object, patch);
        });
  }

  /** Removes the finalizer without deleting a volume, and returns whether the resource had it. */
  boolean removeFinalizer() {
    boolean isPresent = resource.getFinalizers().contains(PravegaOperator.FINALIZER);
    if (isPresent) {
      new ObjectWriter(client).removeFinalizer(resource, PravegaOperator.FINALIZER);
    }
    return isPresent;
  }

  /** Reads the object that has the resource's name with a suffix. */
  <T extends HasMetadata> Optional<T> find(Class<T> type, String suffix) {
    return Optional.ofNullable(
        client.resources(type).inNamespace(namespace()).withName(name() + suffix).get());
  }
}
