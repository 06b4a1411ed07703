package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.model.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of an ensemble's objects. Comparing them shows whether a correction has removed
 * every trace of a mistake, whatever the status says.
 *
 * @param values by path, such as {@code Service/zk-client/spec/type}
 */
record Snapshot(SortedMap<String, String> values) {
  private static final List<Class<? extends HasMetadata>> TYPES =
      List.of(StatefulSet.class, Service.class, NetworkPolicy.class, PersistentVolumeClaim.class);

  /** What Kubernetes assigns, and the labels and records of the operator. */
  private static final Pattern UNRELATED_TO_SPEC =
      Pattern.compile(
          ".*/(clusterIP|nodePort|volumeName|hostAliases|app.kubernetes.io/|%s/).*"
              .formatted(Labels.GROUP));

  private static final Pattern HASH = Pattern.compile("\\b[0-9a-f]{8,}\\b");

  static Snapshot of(Sandbox sandbox) {
    var snapshot = new Snapshot(new TreeMap<>());
    var serialization = sandbox.client().getKubernetesSerialization();
    TYPES.stream()
        .flatMap(type -> list(sandbox, type))
        .forEach(object -> {
          var json = serialization.convertValue(object, JsonNode.class);
          String name = object.getKind() + "/" + object.getMetadata().getName();
          for (String part : List.of("/metadata/labels", "/metadata/annotations", "/spec")) {
            snapshot.add(name + part, json.at(part));
          }
        });
    snapshot.values.replaceAll((_, value) ->
        HASH.matcher(value.replace(sandbox.namespace(), "NAMESPACE")).replaceAll("HASH"));
    return snapshot;
  }

  private static <T extends HasMetadata> Stream<T> list(Sandbox sandbox, Class<T> type) {
    var labels = Labels.clusterSelector(Sandbox.ENSEMBLE);
    return sandbox.client().resources(type).withLabels(labels).list().getItems().stream();
  }

  private void add(String path, JsonNode node) {
    if (node.isValueNode() && !UNRELATED_TO_SPEC.matcher(path).matches()) {
      values.put(path, node.asText());
    }
    node.properties().forEach(entry -> add(path + "/" + entry.getKey(), entry.getValue()));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      add(path + "/" + i, node.get(i));
    }
  }

  List<String> differencesFrom(Snapshot expected) {
    return Stream.concat(expected.values.keySet().stream(), values.keySet().stream())
        .distinct()
        .filter(path -> !Objects.equals(expected.values.get(path), values.get(path)))
        .filter(path -> !expected.isRetained(path))
        .map(path ->
            "%s is %s instead of %s".formatted(path, values.get(path), expected.values.get(path)))
        .toList();
  }

  /**
   * The operator retains the PVC and the Service of a member that the spec no longer has, and a
   * Service that {@code adopt.services} no longer names.
   */
  private boolean isRetained(String path) {
    String object = path.replaceFirst("^([^/]+/[^/]+/).*", "$1");
    return object.matches("(PersistentVolumeClaim/|Service/zk-member-|Service/(?!zk-)).*")
        && values.keySet().stream().noneMatch(own -> own.startsWith(object));
  }
}
