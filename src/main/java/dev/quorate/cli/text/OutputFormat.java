package dev.quorate.cli.text;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** The machine-readable formats of the {@code --output} option. */
public enum OutputFormat {
  JSON,
  YAML;

  /** Loaded on first use, because picocli initializes this enum for every command. */
  private static final class Json {
    static final ObjectMapper MAPPER =
        JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .defaultPropertyInclusion(
                JsonInclude.Value.construct(
                    JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .build();
  }

  /** Serializes the value as a document that ends with a line break. */
  public String serialize(Object value) {
    try {
      return switch (this) {
        case JSON -> Json.MAPPER.writeValueAsString(value) + "\n";
        case YAML -> toYaml(value);
      };
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Serializes a Kubernetes object, or any other value, as YAML. */
  public static String toYaml(Object value) {
    return new KubernetesSerialization(new ObjectMapper(), false)
        .asYaml(Json.MAPPER.valueToTree(value));
  }
}
