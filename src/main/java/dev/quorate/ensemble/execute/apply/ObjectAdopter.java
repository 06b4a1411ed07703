package dev.quorate.ensemble.execute.apply;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MergePatch;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes an existing object a part of the ensemble. A pod or PVC of a different operator or a Helm
 * chart ({@code spec.adopt}) gets this operator's labels, as does a member's pod that has lost one.
 * Any other object has lost its owner, and gets the {@code ZookeeperCluster} as its owner.
 */
public record ObjectAdopter(KubernetesClient client, Ensemble ensemble) {

  /** The patch includes the UID, so that it fails on a new object with the same name. */
  public WriteResult adopt(Action.AdoptObject action) {
    HasMetadata target =
        switch (action.kind()) {
          case "Pod" -> new Pod();
          case "PersistentVolumeClaim" -> new PersistentVolumeClaim();
          case "Secret" -> new Secret();
          case "ConfigMap" -> new ConfigMap();
          case "Service" -> new Service();
          case "NetworkPolicy" -> new NetworkPolicy();
          default -> throw new IllegalArgumentException(action.kind());
        };
    target.setMetadata(ObjectMetadata.of(ensemble, action.name()));
    var labels = new TreeMap<String, String>(action.labels());
    action.obsoleteLabels().forEach(label -> labels.put(label, null));
    var metadata = new TreeMap<String, Object>(Map.of("uid", action.uid(), "labels", labels));
    if (!(target instanceof Pod || target instanceof PersistentVolumeClaim)) {
      metadata.put("ownerReferences", target.getMetadata().getOwnerReferences());
    }
    // With only a name, the client would first read the object, for which the operator has no
    // permission.
    new ObjectWriter(client).mergePatch(target, MergePatch.of("metadata", metadata));
    return WriteResult.changed();
  }
}
