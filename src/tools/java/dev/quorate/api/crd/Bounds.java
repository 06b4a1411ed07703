package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Bounds of values inside maps and lists, which annotations cannot express. */
final class Bounds {
  private static final int LABEL = 63;
  private static final int NAME = 253;
  private static final int ANNOTATION = 4096;

  private Bounds() {}

  static void apply(ObjectNode spec) {
    bound(spec, "/properties/jvm/properties/options/items", 512);
    bound(spec, "/properties/applications/properties/namespaces/items", LABEL);
    bound(spec, "/properties/tls/properties/names/items", NAME);
    bound(spec, "/properties/clientService/properties/loadBalancerSourceRanges/items", LABEL);
    metadata(spec, "/properties/clientService/properties");
    for (String pod : new String[] {"", "/properties/observers"}) {
      String properties = pod + "/properties/pod/properties";
      metadata(spec, properties);
      quoted(spec, properties + "/nodeSelector/additionalProperties", LABEL);
      bound(spec, properties + "/tolerations/items/properties/effect", LABEL);
    }
  }

  private static void metadata(ObjectNode spec, String properties) {
    quoted(spec, properties + "/labels/additionalProperties", LABEL);
    quoted(spec, properties + "/annotations/additionalProperties", ANNOTATION);
  }

  private static void bound(ObjectNode spec, String pointer, int characters) {
    ((ObjectNode) spec.requiredAt(pointer)).put("maxLength", characters);
  }

  /** As in Kubernetes' own objects, numbers and booleans are refused; here with the remedy. */
  private static void quoted(ObjectNode spec, String pointer, int characters) {
    bound(spec, pointer, characters);
    Explained.text(
        (ObjectNode) spec.requiredAt(pointer), "text, so numbers, true and false need quotes");
  }
}
