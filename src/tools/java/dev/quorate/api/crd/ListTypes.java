package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** How server-side apply merges lists: by key where that is said here, else as a whole. */
final class ListTypes {
  private static final String TYPE = "x-kubernetes-list-type";

  private ListTypes() {}

  static void apply(ObjectNode status) {
    conditions(status);
    byKey(status, "members", "name");
  }

  static void conditions(ObjectNode status) {
    byKey(status, "conditions", "type");
    ObjectNode condition = (ObjectNode) status.at("/properties/conditions/items/properties");
    ((ObjectNode) condition.path("lastTransitionTime")).put("format", "date-time");
    ((ObjectNode) condition.path("status"))
        .putArray("enum")
        .add("True")
        .add("False")
        .add("Unknown");
    ((ObjectNode) status.at("/properties/conditions/items")).withArray("required").add("status");
  }

  private static void byKey(ObjectNode status, String list, String key) {
    ObjectNode schema = (ObjectNode) status.requiredAt("/properties/" + list);
    schema.put(TYPE, "map");
    schema.putArray("x-kubernetes-list-map-keys").add(key);
    ((ObjectNode) schema.path("items")).withArray("required").add(key);
  }
}
