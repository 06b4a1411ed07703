package dev.quorate.ensemble.desired.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.model.kubernetes.Labels;
import java.util.List;
import java.util.Optional;

/**
 * Applies the user's overlay ({@code spec.pod.template}) to the members' pod template. Validation
 * rejects overlays that would endanger the ensemble. As a second safeguard, this class restores
 * what the operator manages: the selector labels, and the command, variables, ports and volumes
 * that the start script relies on.
 */
final class TemplateOverlay {
  private static final List<String> MANAGED_CONTAINER_FIELDS = List.of("command", "args", "image");

  private TemplateOverlay() {}

  static JsonNode apply(JsonNode base, Optional<JsonNode> overlay) {
    return overlay
        .map(patch -> StrategicMerge.merge(base, patch))
        .map(merged -> restoreManagedFields(merged, base))
        .map(CanonicalJson::sorted)
        .orElse(base);
  }

  private static ObjectNode restoreManagedFields(ObjectNode merged, JsonNode base) {
    restoreMetadata(merged.withObject("/metadata/labels"), base.at("/metadata/labels"));
    restoreMetadata(merged.withObject("/metadata/annotations"), base.at("/metadata/annotations"));
    restoreElements(merged.withArray("/spec/volumes"), base.at("/spec/volumes"), "name");
    restoreContainer(merged.withArray("/spec/containers"), base.at("/spec/containers/0"));
    return merged;
  }

  private static void restoreMetadata(ObjectNode merged, JsonNode base) {
    base.properties().stream()
        .filter(e -> isManagedKey(e.getKey()))
        .forEach(e -> merged.set(e.getKey(), e.getValue()));
  }

  private static boolean isManagedKey(String key) {
    return key.startsWith(Labels.GROUP + "/") || key.startsWith("app.kubernetes.io/");
  }

  private static void restoreContainer(ArrayNode containers, JsonNode base) {
    int index = StrategicMerge.indexOf(containers, "name", base.path("name")).orElse(-1);
    var container = index < 0 ? containers.insertObject(0) : (ObjectNode) containers.get(index);
    container.set("name", base.path("name"));
    for (String field : MANAGED_CONTAINER_FIELDS) {
      container.remove(field);
      if (base.has(field)) {
        container.set(field, base.get(field));
      }
    }
    if (base.path("env").valueStream().noneMatch(TemplateOverlay::isBootstrap)) {
      // The bootstrap flag must never return after the ensemble has formed.
      container.withArray("/env").removeIf(TemplateOverlay::isBootstrap);
    }
    restoreElements(container.withArray("/env"), base.path("env"), "name");
    restoreElements(container.withArray("/ports"), base.path("ports"), "containerPort");
    restoreElements(container.withArray("/volumeMounts"), base.path("volumeMounts"), "mountPath");
  }

  private static boolean isBootstrap(JsonNode variable) {
    return ServerEnvironment.BOOTSTRAP.equals(variable.path("name").asText());
  }

  private static void restoreElements(ArrayNode merged, JsonNode base, String key) {
    for (JsonNode element : base) {
      StrategicMerge.indexOf(merged, key, element.path(key))
          .ifPresentOrElse(i -> merged.set(i, element), () -> merged.add(element));
    }
  }
}
