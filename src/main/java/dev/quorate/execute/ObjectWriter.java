package dev.quorate.execute;

import dev.quorate.model.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Writes single objects as they shall be, whoever else has changed them. */
public record ObjectWriter(KubernetesClient client) {
  public void write(HasMetadata object) {
    client.resource(object).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
  }

  /** Makes an object that nobody changes afterwards; one that is there already stays as it is. */
  public void create(HasMetadata object) {
    try {
      client.resource(object).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  /** A dry run; throws what the API server would answer if the object were created. */
  public void tryCreation(HasMetadata object) {
    client.resource(object).dryRun().create();
  }

  /** Takes away what it says of its owners, who are gone. */
  public void disown(HasMetadata object) {
    client
        .resource(object)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"ownerReferences\":null}}");
  }

  /** Takes a finalizer away, unless somebody has changed the object since it was read. */
  public void release(HasMetadata object, String finalizer) {
    var others = object.getFinalizers().stream().filter(name -> !name.equals(finalizer)).toList();
    var metadata =
        Map.of("resourceVersion", object.getMetadata().getResourceVersion(), "finalizers", others);
    client
        .resource(object)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            client.getKubernetesSerialization().asJson(Map.of("metadata", metadata)));
  }

  /** Has the node end a pod that has run for longer. */
  public void limit(Pod pod, Duration life) {
    client
        .resource(pod)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"activeDeadlineSeconds\":%d}}".formatted(life.toSeconds()));
  }

  /** Without effect; throws what the API server would say if a claim asked for so many bytes. */
  public void tryGrowth(String namespace, String claim, long bytes) {
    client
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(claim)
                .endMetadata()
                .build())
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withDryRun(List.of("All"))
                .build(),
            "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%d\"}}}}".formatted(bytes));
  }

  public void delete(HasMetadata object) {
    client.resource(object).delete();
  }
}
