package dev.quorate.runtime.write;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;

/**
 * Interprets the response with which the Kubernetes API server rejected a request. It extracts the
 * server's message without the client library's additions and maps it to a {@link WriteResult}.
 */
public final class ApiRejection {
  /** The HTTP status for an invalid object, or for a JSON patch that cannot be applied. */
  public static final int INVALID = 422;

  private ApiRejection() {}

  public static String message(KubernetesClientException e) {
    return e.getStatus() != null && e.getStatus().getMessage() != null
        ? "%d %s".formatted(e.getCode(), e.getStatus().getMessage())
        : String.valueOf(e.getMessage());
  }

  /**
   * Returns whether the request failed because the namespace is being deleted, along with all
   * objects in it.
   */
  public static boolean isNamespaceTerminating(KubernetesClientException e) {
    return Optional.ofNullable(e.getStatus()).map(Status::getDetails).stream()
        .flatMap(details -> details.getCauses().stream())
        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
  }
}
