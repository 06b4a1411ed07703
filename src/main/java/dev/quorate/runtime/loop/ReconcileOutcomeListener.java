package dev.quorate.runtime.loop;

import dev.quorate.model.ResourceLogKey;
import dev.quorate.runtime.metrics.OperatorMeters;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the outcome of each reconciliation to the metrics, the log and the {@link Watchdog}. It
 * implements the SDK's {@link Metrics} interface, because that is the only callback that receives
 * every outcome.
 */
record ReconcileOutcomeListener(
    OperatorMeters meters, Consumer<ResourceID> onReconciled, BiConsumer<String, String> onDeleted)
    implements Metrics {
  private static final Logger log = LoggerFactory.getLogger(ReconcileOutcomeListener.class);

  @Override
  public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
    long startedAt = System.nanoTime();
    boolean succeeded = false;
    try {
      T result = execution.execute();
      succeeded = true;
      return result;
    } finally {
      var elapsed = Duration.ofNanos(System.nanoTime() - startedAt);
      if (succeeded) {
        meters.recordSuccess(elapsed);
      } else {
        meters.recordFailure(elapsed);
      }
    }
  }

  @Override
  public void reconciliationFinished(
      HasMetadata resource, RetryInfo retryInfo, Map<String, Object> metadata) {
    onReconciled.accept(ResourceID.fromResource(resource));
  }

  @Override
  public void reconciliationFailed(
      HasMetadata resource,
      RetryInfo retryInfo,
      Exception exception,
      Map<String, Object> metadata) {
    boolean conflict =
        exception instanceof KubernetesClientException e
            && e.getCode() == HttpURLConnection.HTTP_CONFLICT;
    boolean isApiError = exception instanceof KubernetesClientException;
    (conflict ? log.atInfo() : log.atWarn())
        .addKeyValue("namespace", resource.getMetadata().getNamespace())
        .addKeyValue(ResourceLogKey.of(resource.getKind()), resource.getMetadata().getName())
        .addKeyValue("action", "Retry")
        .addKeyValue("reason", reason(conflict, isApiError))
        .setCause(isApiError ? null : exception)
        .log(String.valueOf(exception.getMessage()));
  }

  private static String reason(boolean conflict, boolean isApiError) {
    if (conflict) {
      return "Conflict";
    }
    return isApiError ? "ApiRefused" : "Failed";
  }

  @Override
  public void cleanupDone(ResourceID id, Map<String, Object> metadata) {
    onDeleted.accept(id.getNamespace().orElse(""), id.getName());
  }
}
