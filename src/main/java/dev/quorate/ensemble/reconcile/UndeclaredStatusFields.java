package dev.quorate.ensemble.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperClusterStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The status fields that the installed CRD lacks because it is from an earlier release. The API
 * server rejects a whole status that has such a field, so each one is omitted for an hour.
 */
final class UndeclaredStatusFields {
  private static final Logger LOG = LoggerFactory.getLogger(UndeclaredStatusFields.class);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final Duration RETRY_DELAY = Duration.ofHours(1);
  private static final Pattern REJECTION =
      Pattern.compile("\\.status\\.(\\S+): field not declared in schema");

  /** The keys are paths without list indexes, such as {@code blocked.subject}. */
  private final Map<String, Instant> omittedUntil = new ConcurrentHashMap<>();

  ZookeeperClusterStatus removeFrom(ZookeeperClusterStatus status, Instant now) {
    omittedUntil.values().removeIf(until -> !now.isBefore(until));
    if (omittedUntil.isEmpty()) {
      return status;
    }
    var tree = JSON.convertValue(status, JsonNode.class);
    omittedUntil.keySet().forEach(path -> remove(tree, List.of(path.split("\\.", -1))));
    return JSON.convertValue(tree, ZookeeperClusterStatus.class);
  }

  /** Writes the status, and writes it again without the fields that the API server rejects. */
  void write(ZookeeperClusterStatus status, Instant now, Consumer<ZookeeperClusterStatus> writer) {
    try {
      writer.accept(status);
    } catch (KubernetesClientException e) {
      var rejection = REJECTION.matcher(String.valueOf(e.getMessage()));
      while (rejection.find()) {
        String path = rejection.group(1).replaceAll("\\[[^]]*]", "");
        LOG.warn("the ZookeeperCluster CRD has no status.{}; upgrade the CRDs", path);
        omittedUntil.put(path, now.plus(RETRY_DELAY));
      }
      var declared = removeFrom(status, now);
      if (declared.equals(status)) {
        throw e;
      }
      write(declared, now, writer);
    }
  }

  private static void remove(JsonNode node, List<String> path) {
    if (node.isArray()) {
      node.forEach(item -> remove(item, path));
    } else if (path.size() > 1) {
      remove(node.path(path.getFirst()), path.subList(1, path.size()));
    } else if (node instanceof ObjectNode object) {
      object.remove(path.getFirst());
    }
  }
}
