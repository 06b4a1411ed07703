package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Whether heap, limit and request fit into one another. Rules can read the memory of a container
 * only where it has a field of its own; cpu may be a fraction, which they cannot read at all.
 */
final class MemorySchema {
  private static final String RULES = "x-kubernetes-validations";
  private static final String MEMORY = "memory";
  private static final String RESOURCES = "resources.limits.memory";
  private static final int LONGEST = 30;

  private final ObjectNode spec;

  MemorySchema(ObjectNode spec) {
    this.spec = spec;
  }

  void apply() {
    pod("/properties/pod", "pod");
    pod("/properties/observers/properties/pod", "observers.pod");
  }

  private void pod(String pointer, String path) {
    var resources = (ObjectNode) spec.requiredAt(pointer + "/properties/resources");
    for (String amounts : List.of("limits", "requests")) {
      fields((ObjectNode) resources.requiredAt("/properties/" + amounts));
    }
    var limit = (ObjectNode) resources.requiredAt("/properties/limits/properties/" + MEMORY);
    rule(
            limit,
            "oldSelf.hasValue() && self == oldSelf.value() || (type(self) in [int] ? self >= 134217728 : !isQuantity(self) || quantity(self).compareTo(quantity('128Mi')) >= 0)",
            "less than 128Mi, with which no server starts; write for example 1Gi")
        .put("optionalOldSelf", true);
    rule(
            resources,
            "%s || %s && %s"
                .formatted(
                    isWithin(".requests.memory", ".limits.memory", "< 1"),
                    isAsBefore(".requests.memory"),
                    isAsBefore(".limits.memory")),
            "the request is more than the limit; write at most the limit")
        .put("fieldPath", ".requests.memory")
        .put("optionalOldSelf", true);
    fits(path);
  }

  /** Other resources have no rules, and any name. */
  private static void fields(ObjectNode amounts) {
    var any = (ObjectNode) amounts.remove("additionalProperties");
    amounts.put("x-kubernetes-preserve-unknown-fields", true);
    var memory = any.deepCopy();
    memory.remove("x-kubernetes-preserve-unknown-fields");
    memory.put("x-kubernetes-int-or-string", true).put("maxLength", LONGEST);
    amounts
        .putObject("properties")
        .<ObjectNode>set("cpu", any.deepCopy())
        .<ObjectNode>set("ephemeral-storage", any)
        .set(MEMORY, memory);
  }

  /**
   * What was stored before this rule can still be edited elsewhere, although the operator refuses
   * it.
   */
  private void fits(String path) {
    var heap = ".jvm.heap";
    var limit = "." + path + "." + RESOURCES;
    rule(
            spec,
            "%s || %s && %s"
                .formatted(isWithin(heap, limit, "< 0"), isAsBefore(heap), isAsBefore(limit)),
            "does not fit into the memory limit in %s.resources; write at most 60 %% of the limit, or raise the limit"
                .formatted(path))
        .put("fieldPath", heap)
        .put("optionalOldSelf", true);
  }

  private static String isAsBefore(String path) {
    return "self%s in [?oldSelf%s]".formatted(path, path.replace(".", ".?"));
  }

  /** Of amounts with a unit: to make texts of numbers is more than a rule may cost. */
  private static String isWithin(String amount, String limit, String comparison) {
    return "%s || %s || quantity(self%s).compareTo(quantity(self%s)) %s"
        .formatted(hasNoUnit(amount), hasNoUnit(limit), amount, limit, comparison);
  }

  /** What is not there has none. */
  private static String hasNoUnit(String path) {
    return "type(self%s.orValue(0)) in [int] || !isQuantity(self%s)"
        .formatted(path.replace(".", ".?"), path);
  }

  static ObjectNode rule(ObjectNode schema, String rule, String message) {
    return schema
        .withArray(RULES)
        .addObject()
        .put("rule", rule)
        .put("message", message)
        .put("reason", "FieldValueForbidden");
  }
}
