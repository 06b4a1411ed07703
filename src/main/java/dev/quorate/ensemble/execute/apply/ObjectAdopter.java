package dev.quorate.ensemble.execute.apply;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.spec.Ensemble;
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
 * Any other object has lost its owner, and gets the {@code ZookeeperCluster} as its owner. This
 * class also keeps the labels and annotations of such objects up to date.
 */
public record ObjectAdopter(KubernetesClient client, Ensemble ensemble) {

  /** The patch includes the UID, so that it fails on a new object with the same name. */
  public WriteResult adopt(Action.AdoptObject action) {
    var target = target(action.kind(), action.name());
    var labels = new TreeMap<String, String>(action.labels());
    action.obsoleteLabels().forEach(label -> labels.put(label, null));
    var metadata = new TreeMap<String, Object>(Map.of("uid", action.uid(), "labels", labels));
    if (!(target instanceof Pod || target instanceof PersistentVolumeClaim)) {
      metadata.put("ownerReferences", target.getMetadata().getOwnerReferences());
    }
    return patch(target, metadata);
  }

  /** Like an adoption, this fails on a new object with the same name. */
  public WriteResult update(Action.UpdateMetadata action) {
    return patch(
        target(action.kind(), action.name()),
        Map.of(
            "uid", action.uid(), "labels", action.labels(), "annotations", action.annotations()));
  }

  private WriteResult patch(HasMetadata target, Map<String, Object> metadata) {
    new ObjectWriter(client).mergePatch(target, MergePatch.of("metadata", metadata));
    return WriteResult.changed();
  }

  /** With only a name, the client would first read the object, which the operator may not do. */
  private HasMetadata target(String kind, String name) {
    HasMetadata target =
        switch (kind) {
          case "Pod" -> new Pod();
          case "PersistentVolumeClaim" -> new PersistentVolumeClaim();
          case "Secret" -> new Secret();
          case "ConfigMap" -> new ConfigMap();
          case "Service" -> new Service();
          case "NetworkPolicy" -> new NetworkPolicy();
          default -> throw new IllegalArgumentException(kind);
        };
    target.setMetadata(ObjectMetadata.of(ensemble, name));
    return target;
  }
}
