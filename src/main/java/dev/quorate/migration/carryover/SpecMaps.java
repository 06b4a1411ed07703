package dev.quorate.migration.carryover;

import java.util.List;
import java.util.Map;

/** Builds a spec from nested maps, so that it has only the fields that were set. */
public final class SpecMaps {
  private SpecMaps() {}

  /** Adds an object, unless it has no fields. */
  public static void putIfNotEmpty(Map<String, Object> parent, String key, Map<String, ?> value) {
    if (!value.isEmpty()) {
      parent.put(key, value);
    }
  }

  /** Adds a list, unless it is empty. */
  static void putIfNotEmpty(Map<String, Object> parent, String key, List<?> value) {
    if (!value.isEmpty()) {
      parent.put(key, value);
    }
  }
}
