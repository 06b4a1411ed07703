package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionRemedies;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;
import dev.quorate.runtime.write.ApiRejection;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs writes to the Kubernetes API, and translates their exceptions into a {@link WriteResult}.
 */
final class WriteAttempts {
  private static final int HTTP_TOO_MANY_REQUESTS = 429;

  private final FreshnessCheck freshness;
  private final DisruptiveRequestSender disruptive;

  WriteAttempts(FreshnessCheck freshness, DisruptiveRequestSender disruptive) {
    this.freshness = freshness;
    this.disruptive = disruptive;
  }

  WriteResult run(Action action, Supplier<WriteResult> write) {
    try {
      return write.get();
    } catch (KubernetesClientException e) {
      ApiRejection.rethrowIfNamespaceTerminating(e);
      return rejectionResult(action, e);
    } catch (DisruptiveRequestSender.StaleObservationException _) {
      return ActionDescription.skipped(action, freshness.observationAgeMessage());
    }
  }

  /**
   * After {@code kubectl delete --cascade=orphan}, the caches can show an object without its owner
   * before they show the deletion. A new owner reference would get the object deleted after all.
   */
  WriteResult runUnlessDeleted(Action action, Supplier<WriteResult> write) {
    return run(
        action,
        () ->
            freshness.isResourceDeleted()
                ? ActionDescription.skipped(action, FreshnessCheck.DELETED)
                : write.get());
  }

  WriteResult runChange(Action action, Runnable write) {
    return run(
        action,
        () -> {
          write.run();
          return WriteResult.changed();
        });
  }

  /** Gives the write a client that does not retry. */
  WriteResult runOnce(Action action, Function<KubernetesClient, WriteResult> write) {
    return run(action, () -> disruptive.send(write));
  }

  /** Translates a rejection by the API server into the result of the action. */
  private static WriteResult rejectionResult(Action action, KubernetesClientException e) {
    if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND && action instanceof Action.Prune) {
      return WriteResult.unchanged();
    }
    if (e.getCode() == HTTP_TOO_MANY_REQUESTS && action instanceof Action.EvictPod) {
      return new WriteResult.Failed(
          Reason.EVICTION_REFUSED,
          "%s: %s".formatted(ActionDescription.of(action), ApiRejection.message(e)));
    }
    // The client retries all other requests, so their failure is more than a single timeout.
    if (action.isDisruptive() && e.getCode() <= 0) {
      return new WriteResult.Failed(
          Reason.SITUATION_CHANGED,
          "%s: the Kubernetes API did not respond, so the operator will read the state and plan again; %s"
              .formatted(ActionDescription.of(action), ApiRejection.message(e)));
    }
    boolean hasObjectChanged = hasObjectChanged(e);
    return new WriteResult.Failed(
        hasObjectChanged ? Reason.SITUATION_CHANGED : Reason.API_REFUSED,
        "%s: %s%s%s"
            .formatted(
                ActionDescription.of(action),
                hasObjectChanged
                    ? "the object changed concurrently, so the operator will plan again; "
                    : "",
                ApiRejection.message(e),
                AdmissionRemedies.messageSuffix(action, ApiRejection.message(e))));
  }

  private static boolean hasObjectChanged(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT
        || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
  }
}
