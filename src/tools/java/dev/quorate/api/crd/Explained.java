package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Reasons in a schema, where no rule with a message of its own can be: rules do not see values that
 * may be booleans or fractions. Of a value that is not allowed, the API server quotes what it would
 * take instead; so that is a sentence, and nobody's value.
 */
final class Explained {
  /** No number is less; JSON keeps it as it is. */
  private static final long LEAST = -1_000_000_000_000L;

  private Explained() {}

  /** Refuses every value. */
  static void refuse(ObjectNode schema, String instead) {
    schema.putArray("enum").add(instead);
  }

  /** Refuses what does not fit. The sentence comes first, or the server would quote the other. */
  static void only(ObjectNode schema, JsonNode allowed, String instead) {
    refuse(schema.putArray("anyOf").addObject(), instead);
    schema.withArray("anyOf").add(allowed);
  }

  /** Beside the type of a text, the reason why a number or boolean is refused. */
  static void text(ObjectNode schema, String instead) {
    ObjectNode text = JsonNodeFactory.instance.objectNode().put("maximum", LEAST);
    text.putObject("not").putArray("enum").add(true).add(false);
    only(schema, text, instead);
  }
}
