package dev.quorate.api.crd;

/** What {@code kubectl get} shows in a column. */
record Column(String name, String path) {
  /** A part of a condition, for example its reason. */
  static String condition(String type, String part) {
    return ".status.conditions[?(@.type==\"%s\")].%s".formatted(type, part);
  }
}
