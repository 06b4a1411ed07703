package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * Saves the objects that an adoption changes, so that {@code kubectl zk adopt rollback} can restore
 * them. They are stored in a Secret, because a pod template may contain passwords.
 */
record RollbackSecretWriter(KubernetesClient client, Ensemble ensemble) {
  /**
   * Saves the objects once for each StatefulSet, because the adoption may have changed them since.
   */
  WriteResult save(String statefulSetUid) {
    String name = ensemble.names().rollbackSecret();
    var saved = read(Secret.class, name);
    if (saved != null
        && statefulSetUid.equals(
            saved.getMetadata().getAnnotations().get(Labels.STATEFULSET_UID))) {
      return WriteResult.unchanged();
    }
    byte[] json =
        client.getKubernetesSerialization().asJson(readObjects()).getBytes(StandardCharsets.UTF_8);
    var secret =
        new SecretBuilder()
            .withMetadata(
                ObjectMetadata.builder(ensemble, name)
                    // Without the operator's labels, it stays out of the informer's cache.
                    .withLabels(ensemble.commonMetadata().labels())
                    .addToAnnotations(Labels.STATEFULSET_UID, statefulSetUid)
                    .build())
            .addToData(RecordKeys.OBJECTS_JSON, Base64.getEncoder().encodeToString(json))
            .build();
    client.resource(secret).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
    return WriteResult.changed();
  }

  private List<HasMetadata> readObjects() {
    var names = ensemble.names();
    List<HasMetadata> objects = new ArrayList<>();
    objects.add(read(StatefulSet.class, names.votersStatefulSet()));
    objects.add(read(PodDisruptionBudget.class, names.pdb()));
    objects.add(read(ServiceAccount.class, names.serviceAccount()));
    objects.add(read(Service.class, names.membersService()));
    objects.add(read(Service.class, names.clientService()));
    names.origin().previousServices().forEach(name -> objects.add(read(Service.class, name)));
    return objects.stream().filter(Objects::nonNull).toList();
  }

  private <T extends HasMetadata> T read(Class<T> type, String name) {
    return client.resources(type).inNamespace(ensemble.names().namespace()).withName(name).get();
  }
}
