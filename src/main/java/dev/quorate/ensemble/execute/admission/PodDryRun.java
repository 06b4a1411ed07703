package dev.quorate.ensemble.execute.admission;

import dev.quorate.ensemble.plan.AdmissionRemedies;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.QuotaCheck;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sends the successor of a member's pod to the API server as a dry run, under its real name. The
 * API server runs validation and every admission plugin before it looks the name up, so {@code
 * AlreadyExists} means that it would admit the pod. Quotas come last among the plugins, so an
 * exceeded quota means that all others have passed.
 */
public final class PodDryRun {
  /** The API server gives up on a write after 34 s, however slow its webhooks are. */
  private static final int TIMEOUT_MILLIS = 35_000;

  /** Bad Request, Forbidden and Invalid. */
  private static final Set<Integer> REJECTION_CODES = Set.of(400, 403, ApiRejection.INVALID);

  private final KubernetesClient client;

  /** Creates a dry run without retries, because an unavailable webhook also causes HTTP 500. */
  public PodDryRun(KubernetesClient client) {
    var config =
        new RequestConfigBuilder()
            .withRequestRetryBackoffLimit(0)
            .withRequestTimeout(TIMEOUT_MILLIS)
            .build();
    this.client = client.newClient(config).adapt(KubernetesClient.class);
  }

  /**
   * Returns why the pod must stay: its successor is rejected, or the API server gave no answer.
   * Returns empty if the successor is admitted, or if this installation cannot use dry runs.
   *
   * @param live the StatefulSet of the pod
   * @param update the StatefulSet that the operator applies before it removes the pod; the live one
   *     if it applies none
   */
  public Optional<Blocker> findBlocker(StatefulSet live, StatefulSet update, String pod) {
    try {
      var set = update.equals(live) ? live : afterApply(live, update);
      return findRejection(StatefulSetPod.of(set, pod))
          .map(cause ->
              Blocker.of(
                  Reason.POD_REFUSED,
                  pod,
                  ("the member is left as it is, because Kubernetes would reject its new pod: %s; revert"
                          + " or correct the spec, or change that policy or quota. If only the operator's dry run is"
                          + " rejected, annotate the ZookeeperCluster with %s=true")
                      .formatted(cause, Labels.SKIP_ADMISSION_CHECK)));
    } catch (KubernetesClientException e) {
      return Optional.of(
          Blocker.of(
              Reason.API_REFUSED,
              pod,
              "the member is left as it is until a dry run shows that Kubernetes would admit its new pod: "
                  + ApiRejection.message(e)));
    }
  }

  /**
   * Whether the API server still denies the missing pod of the live StatefulSet. If this
   * installation cannot use dry runs, the StatefulSet's event is the only evidence, and counts.
   */
  public boolean confirmsDenial(StatefulSet live, String pod) {
    try {
      client.resource(StatefulSetPod.of(live, pod)).dryRun().create();
      return false;
    } catch (KubernetesClientException e) {
      String response = response(e);
      return isDryRunImpossible(response)
          || (isRejection(e) && !response.contains("failed calling webhook"));
    }
  }

  /** The stored template also has defaults, and what webhooks and other controllers have added. */
  private StatefulSet afterApply(StatefulSet live, StatefulSet desired) {
    try {
      return client
          .resource(desired)
          .dryRun()
          .fieldManager(Labels.MANAGER)
          .forceConflicts()
          .serverSideApply();
    } catch (KubernetesClientException e) {
      if (!isRejection(e)) {
        throw e;
      }
      // If the real apply is rejected too, that blocks the restart and is reported.
      return new StatefulSetBuilder(desired).withMetadata(live.getMetadata()).build();
    }
  }

  private Optional<String> findRejection(Pod pod) {
    try {
      client.resource(pod).dryRun().create();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      String response = response(e);
      if (!AdmissionRemedies.isPolicyDenial(response)) {
        if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || isDryRunImpossible(response)) {
          return Optional.empty();
        }
        if (QuotaCheck.isExceededQuota(response)) {
          return findQuotaShortage(pod, response);
        }
      }
      if (isRejection(e)) {
        return Optional.of(response);
      }
      throw e;
    }
  }

  private static String response(KubernetesClientException e) {
    return e.getStatus() == null ? "" : String.valueOf(e.getStatus().getMessage());
  }

  /** Neither response says anything about the pod, and waiting would not change it. */
  private static boolean isDryRunImpossible(String response) {
    return response.contains("cannot create resource \"pods\"")
        || response.contains("does not support dry run");
  }

  /** A webhook chooses its own status code, and some plugins reject with HTTP 500. */
  private static boolean isRejection(KubernetesClientException e) {
    String response = response(e);
    return REJECTION_CODES.contains(e.getCode())
        || AdmissionRemedies.isPolicyDenial(response)
        || Stream.of("failed calling webhook", "insufficient quota").anyMatch(response::contains);
  }

  /**
   * The cached pod lacks its resources, and the operator may list pods but not get them. A member
   * without a pod frees nothing.
   */
  private Optional<String> findQuotaShortage(Pod pod, String response) {
    String namespace = pod.getMetadata().getNamespace();
    return client
        .pods()
        .inNamespace(namespace)
        .withField("metadata.name", pod.getMetadata().getName())
        .list()
        .getItems()
        .stream()
        .findFirst()
        .map(old -> QuotaCheck.read(client, old, pod).findShortage(response))
        .orElse(Optional.of(response));
  }
}
