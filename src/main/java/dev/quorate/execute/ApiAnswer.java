package dev.quorate.execute;

import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.Remedies;
import dev.quorate.plan.WriteResult;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;

/** What the API server said when it refused, without the client's words around it. */
final class ApiAnswer {
  private static final int HTTP_TOO_MANY_REQUESTS = 429;

  private ApiAnswer() {}

  /** What the rejection means for the action. */
  static WriteResult result(Action action, KubernetesClientException e) {
    if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND && action instanceof Action.Prune) {
      return WriteResult.unchanged();
    }
    if (e.getCode() == HTTP_TOO_MANY_REQUESTS && action instanceof Action.EvictPod) {
      return new WriteResult.Failed(
          Reason.EVICTION_REFUSED, "%s: %s".formatted(ActionText.of(action), of(e)));
    }
    boolean outdated =
        e.getCode() == HttpURLConnection.HTTP_CONFLICT
            || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
            || isNamespaceGoing(e);
    return new WriteResult.Failed(
        outdated ? Reason.SITUATION_CHANGED : Reason.API_REFUSED,
        "%s: %s%s%s"
            .formatted(
                ActionText.of(action),
                outdated ? "it has changed meanwhile and is looked at again; " : "",
                of(e),
                Remedies.suffix(action, of(e))));
  }

  static String of(KubernetesClientException e) {
    return e.getStatus() != null && e.getStatus().getMessage() != null
        ? "%d %s".formatted(e.getCode(), e.getStatus().getMessage())
        : String.valueOf(e.getMessage());
  }

  /** Whether the object's namespace is being deleted, which takes everything in it along. */
  static boolean isNamespaceGoing(KubernetesClientException e) {
    return Optional.ofNullable(e.getStatus()).map(Status::getDetails).stream()
        .flatMap(details -> details.getCauses().stream())
        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
  }
}
