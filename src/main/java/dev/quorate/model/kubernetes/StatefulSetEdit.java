package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one field manager other than the operator has written to the spec of a StatefulSet. The
 * operator's server-side apply restores its own fields, but would keep such additions forever.
 * Changes by admission webhooks have no field manager, so they are not edits. Neither is a {@link
 * RestartMarkers restart request}.
 *
 * @param additions the field set of what the operator does not manage, such as a container
 * @param scaled whether the manager has changed the replica count
 */
public record StatefulSetEdit(String manager, Map<String, Object> additions, boolean scaled) {
  private static final String SPEC = "f:spec";
  private static final String REPLICAS = "f:replicas";
  private static final List<String> POD_FIELDS =
      List.of("f:template", "f:ordinals", "f:minReadySeconds", "f:updateStrategy");

  /** Finds the edits of a StatefulSet that the operator has applied. */
  public static List<StatefulSetEdit> findAll(StatefulSet set) {
    var entries = set.getMetadata().getManagedFields();
    // The scale subresource takes the field from its owner, but may not record a new one.
    boolean hasUnownedReplicas =
        entries.stream()
            .allMatch(entry -> FieldSets.subtree(FieldSets.of(entry), SPEC, REPLICAS).isEmpty());
    var scaling = new StatefulSetEdit("kubectl or an autoscaler", Map.of(), hasUnownedReplicas);
    return entries.stream()
        .filter(FieldSets::isOperatorApply)
        .flatMap(own ->
            Stream.concat(
                Stream.of(scaling),
                entries.stream()
                    .filter(entry -> !Labels.MANAGER.equals(entry.getManager()))
                    .map(entry -> of(entry, own))))
        .filter(edit -> edit.scaled || !edit.additions.isEmpty())
        .toList();
  }

  /** Returns what the entry owns and the operator does not. */
  public static StatefulSetEdit of(ManagedFieldsEntry entry, ManagedFieldsEntry operator) {
    var fields = FieldSets.difference(FieldSets.of(entry), FieldSets.of(operator));
    return new StatefulSetEdit(
        entry.getManager(),
        FieldSets.without(podFields(fields), RestartMarkers::isMarkerField),
        !FieldSets.subtree(fields, SPEC, REPLICAS).isEmpty());
  }

  /** Returns the fields of a StatefulSet that decide which pods it creates and replaces. */
  public static Map<String, Object> podFields(Map<String, Object> fields) {
    return POD_FIELDS.stream()
        .map(field -> FieldSets.subtree(fields, SPEC, field))
        .reduce(Map.of(), FieldSets::union);
  }

  /** Whether a person made the edit. A controller would repeat an edit that was reverted. */
  public boolean isManual() {
    return manager.startsWith("kubectl");
  }

  /** Lists the additions, for example {@code spec.template.spec.initContainers[wait]}. */
  public String describeAdditions() {
    return describe(additions);
  }

  /** Like {@link #describeAdditions}, for any field set. */
  public static String describe(Map<String, Object> fields) {
    return paths(fields).map(path -> path.substring(1)).sorted().collect(Collectors.joining(", "));
  }

  /**
   * Returns the first value in the key of a list item. That is {@code wait} both for an object,
   * <code>k:{"name":"wait"}</code>, and for a plain value, {@code v:"wait"}.
   */
  private static String itemName(String key) {
    String json = key.substring("k:".length());
    String value = json.startsWith("{") ? json.substring(json.indexOf(':') + 1) : json;
    return value.replaceFirst("^\"", "").split("[\",}]", 2)[0];
  }

  /**
   * In a field set, the key "f:name" is a field, "." is the parent itself, and others are items.
   */
  private static Stream<String> paths(Map<?, ?> fields) {
    return fields.entrySet().stream()
        .filter(field -> !field.getKey().equals("."))
        .flatMap(field -> {
          String key = (String) field.getKey();
          var children = (Map<?, ?>) field.getValue();
          boolean isItem = !key.startsWith("f:");
          String step = isItem ? "[" + itemName(key) + "]" : "." + key.substring(2);
          boolean isWhole = children.containsKey(".") && (isItem || children.size() == 1);
          return children.isEmpty() || isWhole
              ? Stream.of(step)
              : paths(children).map(path -> step + path);
        });
  }
}
