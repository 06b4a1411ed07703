package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Adds {@code maxLength} to the strings inside maps and lists of the ZookeeperCluster CRD, which
 * the Java annotations on the API classes cannot express.
 */
final class StringLengthLimits {
  private static final int MAX_LABEL_LENGTH = 63;
  private static final int MAX_NAME_LENGTH = 253;
  private static final int MAX_ANNOTATION_LENGTH = 4096;

  private StringLengthLimits() {}

  static void apply(ObjectNode spec) {
    setMaxLength(spec, "/properties/jvm/properties/options/items", 512);
    setMaxLength(spec, "/properties/applications/properties/namespaces/items", MAX_LABEL_LENGTH);
    setMaxLength(spec, "/properties/tls/properties/names/items", MAX_NAME_LENGTH);
    setMaxLength(
        spec,
        "/properties/clientService/properties/loadBalancerSourceRanges/items",
        MAX_LABEL_LENGTH);
    limitLabelsAndAnnotations(spec, "/properties/clientService/properties");
    limitLabelsAndAnnotations(spec, "/properties/commonMetadata/properties");
    for (String pod : new String[] {"", "/properties/observers"}) {
      String properties = pod + "/properties/pod/properties";
      limitLabelsAndAnnotations(spec, properties);
      requireString(spec, properties + "/nodeSelector/additionalProperties", MAX_LABEL_LENGTH);
      setMaxLength(spec, properties + "/tolerations/items/properties/effect", MAX_LABEL_LENGTH);
    }
  }

  private static void limitLabelsAndAnnotations(ObjectNode spec, String properties) {
    requireString(spec, properties + "/labels/additionalProperties", MAX_LABEL_LENGTH);
    requireString(spec, properties + "/annotations/additionalProperties", MAX_ANNOTATION_LENGTH);
  }

  private static void setMaxLength(ObjectNode spec, String pointer, int maxLength) {
    ((ObjectNode) spec.requiredAt(pointer)).put("maxLength", maxLength);
  }

  /**
   * Rejects numbers and booleans, as built-in Kubernetes objects do, with a message that explains
   * the fix.
   */
  private static void requireString(ObjectNode spec, String pointer, int maxLength) {
    setMaxLength(spec, pointer, maxLength);
    SchemaErrorHints.requireString(
        (ObjectNode) spec.requiredAt(pointer), "a string; put numbers and booleans in quotes");
  }
}
