package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Where people write numbers without quotes, and Kubernetes takes them in its own objects. */
final class Numbers {
  private static final String QUANTITY =
      "^[+]?(\\d+[.]?\\d*|[.]\\d+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?\\d+)?$";

  private Numbers() {}

  static void apply(ObjectNode spec) {
    for (String pod : new String[] {"", "/properties/observers"}) {
      for (String volume : new String[] {"data", "log"}) {
        size(spec, pod + "/properties/storage/properties/" + volume + "/properties/size");
      }
      for (String amounts : new String[] {"limits", "requests"}) {
        amount(spec, pod + "/properties/pod/properties/resources/properties/" + amounts);
      }
    }
    size(spec, "/properties/jvm/properties/heap");
    Explained.text(
        (ObjectNode) spec.requiredAt("/properties/version"),
        "all three parts of a release number, for example 3.9.6");
  }

  /** So that the rule on the size answers, which says what to write. */
  static void size(ObjectNode spec, String pointer) {
    var size = (ObjectNode) spec.requiredAt(pointer);
    size.remove("type");
    size.put("x-kubernetes-int-or-string", true);
  }

  /** {@code cpu: 0.5} is neither a whole number nor text. */
  private static void amount(ObjectNode spec, String pointer) {
    var amount = (ObjectNode) spec.requiredAt(pointer + "/additionalProperties");
    amount.removeAll();
    amount.put("x-kubernetes-preserve-unknown-fields", true);
    Explained.only(
        amount,
        JsonNodeFactory.instance.objectNode().put("pattern", QUANTITY),
        "a quantity, for example 500m for cpu, 1Gi for memory");
  }
}
