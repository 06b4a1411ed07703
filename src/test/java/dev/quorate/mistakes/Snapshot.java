package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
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

  private static final Pattern HASH = Pattern.compile("\\b[0-9a-f]{8,}(-[0-9a-f]{4,})*\\b");

  /** What the operator only keeps for later. It shows an edit that has no other effect yet. */
  private static final Pattern RECORDS =
      Pattern.compile("ConfigMap/zk-accepted-spec/.*|.*/volumeClaimTemplates/.*");

  /** Reads the StatefulSets, Services, NetworkPolicy and PVCs. */
  static Snapshot of(Sandbox sandbox) {
    var snapshot = new Snapshot(new TreeMap<>());
    TYPES.stream()
        .flatMap(type -> list(sandbox, type))
        .forEach(object -> snapshot.addObject(sandbox, object));
    return snapshot.withoutRandomParts(sandbox);
  }

  /**
   * Reads all objects with their owners and data, and asks the members for their settings and ACLs.
   */
  static Snapshot ofEverything(Sandbox sandbox) {
    var snapshot = new Snapshot(new TreeMap<>());
    sandbox
        .managedObjects()
        .forEach(object -> {
          String name = snapshot.addObject(sandbox, object);
          var owners = object.getMetadata().getOwnerReferences().stream();
          snapshot.values.put(name + "/owners", owners.map(o -> o.getKind()).toList().toString());
          snapshot.add(name + "/data", ObjectData.of(object));
        });
    sandbox
        .clients()
        .servers()
        .forEach((pod, address) -> snapshot.add("Server/" + pod, ObjectData.ofServer(address)));
    snapshot.values.putAll(ApplicationData.of(sandbox));
    snapshot.addSchedules(sandbox);
    return snapshot.withoutRandomParts(sandbox);
  }

  private void addSchedules(Sandbox sandbox) {
    for (var schedule :
        sandbox.client().resources(ZookeeperBackupSchedule.class).list().getItems()) {
      long logPods =
          sandbox
              .jobPods()
              .filter(pod -> pod.hasOwnerReferenceFor(schedule) && !pod.isMarkedForDeletion())
              .filter(pod -> pod.getMetadata().getLabels().containsKey(Labels.LOG_OF))
              .count();
      var name = "Schedule/" + schedule.getMetadata().getName();
      values.put(name + "/logPods", Long.toString(logPods));
      values.put(name + "/next", String.valueOf(schedule.getStatus().next()));
    }
  }

  private String addObject(Sandbox sandbox, HasMetadata object) {
    var json = sandbox.client().getKubernetesSerialization().convertValue(object, JsonNode.class);
    String name = object.getKind() + "/" + object.getMetadata().getName();
    for (String part : List.of("/metadata/labels", "/metadata/annotations", "/spec")) {
      add(name + part, json.at(part));
    }
    return name;
  }

  private Snapshot withoutRandomParts(Sandbox sandbox) {
    UnaryOperator<String> clean =
        text -> HASH.matcher(text.replace(sandbox.namespace(), "NAMESPACE")).replaceAll("HASH");
    var cleaned = new TreeMap<String, String>();
    values.forEach((path, value) -> cleaned.put(clean.apply(path), clean.apply(value)));
    return new Snapshot(cleaned);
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

  /** Returns the paths whose values differ. */
  List<String> changesSince(Snapshot earlier) {
    return Stream.concat(earlier.values.keySet().stream(), values.keySet().stream())
        .distinct()
        .filter(path -> !Objects.equals(earlier.values.get(path), values.get(path)))
        .toList();
  }

  /** Returns the paths by which to judge whether an edit is in effect. */
  List<String> decisiveChangesSince(Snapshot earlier) {
    var changes = changesSince(earlier);
    var effects = changes.stream().filter(RECORDS.asMatchPredicate().negate()).toList();
    return effects.isEmpty() ? changes : effects;
  }

  List<String> differencesFrom(Snapshot expected) {
    return differencesFrom(
        expected, changesSince(expected).stream().filter(p -> !expected.isRetained(p)).toList());
  }

  List<String> differencesFrom(Snapshot expected, List<String> paths) {
    return changesSince(expected).stream()
        .filter(paths::contains)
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
