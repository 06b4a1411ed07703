package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Completes the schema of a status. It marks the lists that server-side apply merges by key; all
 * other lists are replaced as a whole. It also gives a new resource a placeholder status, because
 * Flux and Helm 4 count a resource without a status as ready.
 */
final class StatusSchema {
  private static final String LIST_TYPE = "x-kubernetes-list-type";

  private StatusSchema() {}

  static void applyToCluster(ObjectNode status) {
    applyToAnyKind(status);
    mergeByKey(status, "members", "name");
  }

  static void applyToAnyKind(ObjectNode status) {
    status.putObject("default").put("observedGeneration", -1);
    mergeByKey(status, "conditions", "type");
    ObjectNode condition = (ObjectNode) status.at("/properties/conditions/items/properties");
    ((ObjectNode) condition.path("lastTransitionTime")).put("format", "date-time");
    ((ObjectNode) condition.path("status"))
        .putArray("enum")
        .add("True")
        .add("False")
        .add("Unknown");
    ((ObjectNode) status.at("/properties/conditions/items")).withArray("required").add("status");
  }

  private static void mergeByKey(ObjectNode status, String list, String key) {
    ObjectNode schema = (ObjectNode) status.requiredAt("/properties/" + list);
    schema.put(LIST_TYPE, "map");
    schema.putArray("x-kubernetes-list-map-keys").add(key);
    ((ObjectNode) schema.path("items")).withArray("required").add(key);
  }
}
