package dev.quorate.execute;

import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.Remedies;
import dev.quorate.plan.WriteResult;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes to claims: what is recorded on them, and their size. */
record VolumeWriter(KubernetesClient client, String namespace) {
  private static final int UNPROCESSABLE = 422;

  /**
   * Another manager than that of the records on the claim: each apply says all that its manager
   * wants, so the next record would take the size away again.
   */
  private static final String SIZES = Labels.MANAGER + "-volumes";

  private static final List<String> RECORDS =
      List.of(
          Labels.FORMED,
          Labels.MEMBERS,
          Labels.LEFT,
          Labels.REPAIR,
          Labels.REPLACE,
          Labels.RESTORE_FROM);

  /** The claim then has these records, and no others. */
  WriteResult annotate(Action.AnnotateClaim action) {
    PersistentVolumeClaim record =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(action.claim())
            .withUid(action.uid())
            .withAnnotations(new TreeMap<>(action.annotations()))
            .endMetadata()
            .build();
    var claim =
        client.resource(record).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
    Set<String> outdated = new TreeSet<>(claim.getMetadata().getAnnotations().keySet());
    outdated.retainAll(RECORDS);
    outdated.removeAll(action.annotations().keySet());
    if (!outdated.isEmpty()) {
      remove(outdated, claim);
    }
    return WriteResult.changed();
  }

  /**
   * An apply takes away only what no other manager owns, and a backup tool owns whatever it has
   * restored.
   */
  private void remove(Set<String> annotations, PersistentVolumeClaim claim) {
    String nothing =
        annotations.stream().map("\"%s\":null"::formatted).collect(Collectors.joining(","));
    client
        .resource(claim)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"resourceVersion\":\"%s\",\"annotations\":{%s}}}"
                .formatted(claim.getMetadata().getResourceVersion(), nothing));
  }

  /**
   * Whether a volume may grow is the API server's to say, which knows its class, its driver and the
   * quota.
   */
  WriteResult grow(Action.GrowClaim action) {
    PersistentVolumeClaim larger =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(action.claim())
            .withUid(action.uid())
            .withResourceVersion(action.resourceVersion())
            .endMetadata()
            .withNewSpec()
            .withNewResources()
            .addToRequests("storage", new Quantity(action.to()))
            .endResources()
            .endSpec()
            .build();
    try {
      client.resource(larger).fieldManager(SIZES).forceConflicts().serverSideApply();
      return WriteResult.changed();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN && e.getCode() != UNPROCESSABLE) {
        throw e;
      }
      return new WriteResult.Failed(
          Reason.VOLUME_CANNOT_GROW,
          "%s: %s; %s"
              .formatted(
                  ActionText.of(action),
                  ApiAnswer.of(e),
                  Remedies.of(ApiAnswer.of(e)).orElse(action.remedy())));
    }
  }

  WriteResult orphan(Action.OrphanPods action) {
    return new GuardedDelete(action.uid(), action.resourceVersion(), "Orphan")
        .send(
            client,
            "/apis/apps/v1/namespaces/%s/statefulsets/%s".formatted(namespace, action.set()));
  }
}
