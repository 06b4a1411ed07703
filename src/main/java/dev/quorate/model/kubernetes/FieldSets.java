package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Set operations on the field sets in {@code metadata.managedFields}. A field set is a map from
 * {@code f:name} or a list item to the fields below it, in which the key {@code .} stands for the
 * map or item itself.
 */
public final class FieldSets {
  private FieldSets() {}

  public static Map<String, Object> of(ManagedFieldsEntry entry) {
    return entry.getFieldsV1() == null ? Map.of() : entry.getFieldsV1().getAdditionalProperties();
  }

  /** Returns a copy of the entry with different fields. */
  public static ManagedFieldsEntry with(ManagedFieldsEntry entry, Map<String, Object> fields) {
    var set = new FieldsV1();
    set.setAdditionalProperties(fields);
    return new ManagedFieldsEntryBuilder(entry).withFieldsV1(set).build();
  }

  /** Whether the entry has the fields that the operator has applied. */
  public static boolean isOperatorApply(ManagedFieldsEntry entry) {
    return Labels.MANAGER.equals(entry.getManager())
        && "Apply".equals(entry.getOperation())
        && entry.getSubresource() == null;
  }

  /** Removes the matching keys at any depth, and the maps and items that had only those. */
  static Map<String, Object> without(Map<?, ?> fields, Predicate<String> isRemoved) {
    Map<String, Object> remaining = new LinkedHashMap<>();
    fields.forEach((key, children) -> {
      var rest = without((Map<?, ?>) children, isRemoved);
      boolean isEmptied = !rest.equals(children) && Set.of(".").containsAll(rest.keySet());
      if (!isRemoved.test((String) key) && !isEmptied) {
        remaining.put((String) key, rest);
      }
    });
    return remaining;
  }

  public static Map<String, Object> union(Map<?, ?> first, Map<?, ?> second) {
    Map<String, Object> all = new LinkedHashMap<>();
    first.forEach((key, children) -> all.put((String) key, children));
    second.forEach((key, children) ->
        all.merge((String) key, children, (a, b) -> union((Map<?, ?>) a, (Map<?, ?>) b)));
    return all;
  }

  /**
   * Returns the fields that are not in {@code others}. Of a map or item that both sets have, only
   * the remaining children are kept.
   */
  public static Map<String, Object> difference(Map<?, ?> fields, Map<?, ?> others) {
    Map<String, Object> remaining = new LinkedHashMap<>();
    fields.forEach((key, children) -> {
      if (!(others.get(key) instanceof Map<?, ?> common)) {
        remaining.put((String) key, children);
        return;
      }
      var rest = difference((Map<?, ?>) children, common);
      rest.remove(".");
      if (!rest.isEmpty()) {
        remaining.put((String) key, rest);
      }
    });
    return remaining;
  }

  /**
   * Returns the field at a path with its children and its ancestors, or an empty set if the field
   * is absent.
   */
  public static Map<String, Object> subtree(Map<?, ?> fields, String first, String... path) {
    if (!(fields.get(first) instanceof Map<?, ?> children)) {
      return Map.of();
    }
    if (path.length == 0) {
      return Map.of(first, children);
    }
    var deeper = subtree(children, path[0], Arrays.copyOfRange(path, 1, path.length));
    return deeper.isEmpty() ? deeper : Map.of(first, deeper);
  }
}
