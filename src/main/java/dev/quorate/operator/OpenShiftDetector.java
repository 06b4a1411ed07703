package dev.quorate.operator;

import dev.quorate.runtime.write.ApiRejection;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects, from the available API groups, whether the Kubernetes cluster assigns Unix user IDs
 * (UIDs) to pods, as OpenShift does. The result is empty until the API server has responded, and is
 * cached afterwards.
 */
final class OpenShiftDetector implements Supplier<Optional<Boolean>> {
  private static final Logger LOG = LoggerFactory.getLogger(OpenShiftDetector.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  /** The API group of SecurityContextConstraints. */
  private static final String API_GROUP = "security.openshift.io";

  private final KubernetesClient client;
  private final InstantSource clock;
  private Optional<Boolean> result = Optional.empty();
  private Instant nextAttemptAt = Instant.MIN;

  OpenShiftDetector(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  @Override
  public synchronized Optional<Boolean> get() {
    if (result.isEmpty() && clock.instant().isAfter(nextAttemptAt)) {
      nextAttemptAt = clock.instant().plus(RETRY_INTERVAL);
      try {
        result = Optional.of(client.getApiGroup(API_GROUP) != null);
      } catch (KubernetesClientException e) {
        LOG.debug(
            "cannot determine whether the Kubernetes cluster is OpenShift: {}",
            ApiRejection.message(e));
      }
    }
    return result;
  }
}
