package dev.quorate.cli.cluster;

import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Optional;

/**
 * Reads what the operator has recorded about the destructive requests of one ensemble.
 *
 * <p>The operator records the state of a request, checks that the annotation still exists, and then
 * acts. A command removes the annotation, and then reads that state. So either the operator sees
 * the removal, or the command sees that the operator may be acting (invariant I14). The state
 * changes again only in the next reconciliation, after that action.
 */
public record RequestRecords(ApiConnection apiConnection, String cluster) {

  /** Whether the request is recorded in this state. */
  public boolean isInState(Request.Kind kind, String value, Request.State state) {
    return read(names().requestsConfigMap(), RecordKeys.REQUESTS_JSON).stream()
        .flatMap(json -> parse(json).requests().stream())
        .anyMatch(r -> r.kind() == kind && r.value().equals(value) && r.state() == state);
  }

  /** Whether the operator has begun the history with this marker, which it then completes. */
  public boolean hasBegunHistory(String marker) {
    return read(names().membershipConfigMap(), RecordKeys.HISTORY).equals(Optional.of(marker));
  }

  private RequestHistory parse(String json) {
    try {
      return TaskJson.read(json, RequestHistory.class);
    } catch (IllegalStateException _) {
      throw new CommandException(
          "Cannot parse ConfigMap %s.".formatted(names().requestsConfigMap()));
    }
  }

  private ResourceNames names() {
    return new ResourceNames(apiConnection.namespace(), cluster, "");
  }

  private Optional<String> read(String configMap, String key) {
    return Optional.ofNullable(apiConnection.resources(ConfigMap.class).withName(configMap).get())
        .map(found -> found.getData().get(key));
  }
}
