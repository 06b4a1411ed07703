package dev.quorate.local.kubelet;

import dev.quorate.local.controllers.MergePatcher;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends the kubelet's API writes for one pod: the status whenever it changes, and the final delete
 * after the pod has stopped.
 */
final class PodStatusManager {
  private final KubernetesClient client;
  private PodStatus published;

  PodStatusManager(KubernetesClient client) {
    this.client = client;
  }

  void publish(Pod pod, PodStatusGenerator view, Instant now) {
    var status = view.generate(mergeConditions(pod), now);
    if (!status.equals(published)) {
      new MergePatcher(client).patchStatus(pod, status);
      published = status;
    }
  }

  /** Makes the next status overwrite whatever other components have written in the meantime. */
  void forgetPublished() {
    published = null;
  }

  /**
   * Uses the kubelet's own conditions as last published, because the API's copy may lag. All other
   * conditions come from the pod.
   */
  private List<PodCondition> mergeConditions(Pod pod) {
    List<PodCondition> inApi =
        pod.getStatus() == null ? List.of() : pod.getStatus().getConditions();
    if (published == null) {
      return inApi;
    }
    var own = published.getConditions();
    var external =
        inApi.stream().filter(c -> own.stream().noneMatch(o -> o.getType().equals(c.getType())));
    return Stream.concat(own.stream(), external).toList();
  }

  /**
   * Deletes the pod after all its containers have stopped. The API server keeps a scheduled pod
   * until the kubelet does this.
   */
  void confirmDeletion(Pod pod) {
    var meta = pod.getMetadata();
    var options =
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(0L)
            .withNewPreconditions()
            .withUid(meta.getUid())
            .endPreconditions()
            .build();
    try {
      client.raw(
          "/api/v1/namespaces/%s/pods/%s".formatted(meta.getNamespace(), meta.getName()),
          "DELETE",
          options);
    } catch (KubernetesClientException e) {
      boolean alreadyGone =
          e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              || e.getCode() == HttpURLConnection.HTTP_CONFLICT;
      if (!alreadyGone) {
        throw e;
      }
    }
  }
}
