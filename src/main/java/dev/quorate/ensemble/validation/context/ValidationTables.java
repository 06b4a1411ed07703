package dev.quorate.ensemble.validation.context;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.model.JarResources;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.io.IOException;

/** The lookup tables of the validation rules: ZooKeeper versions and zoo.cfg keys. */
public record ValidationTables(VersionTable versions, ConfigKeys configKeys) {

  /** Reads and parses the tables in the jar. Call this only once. */
  public static ValidationTables fromClasspath() {
    return parse(
        JarResources.text(ValidationTables.class, "/dev/quorate/validation/versions.yaml"),
        JarResources.text(ValidationTables.class, "/dev/quorate/validation/config-keys.yaml"));
  }

  /**
   * Parses the two YAML texts.
   *
   * @throws IllegalArgumentException if a text is invalid; the message has the location
   */
  public static ValidationTables parse(String versions, String configKeys) {
    return new ValidationTables(
        parse(versions, VersionTable.class), parse(configKeys, ConfigKeys.class));
  }

  private static <T> T parse(String yaml, Class<T> type) {
    try {
      return mapper().readValue(yaml, type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(type.getSimpleName() + ": " + e.getMessage(), e);
    }
  }

  private static ObjectMapper mapper() {
    var versions =
        new SimpleModule()
            .addDeserializer(ZooKeeperVersion.class, new VersionDeserializer())
            .addKeyDeserializer(ZooKeeperVersion.class, new VersionKeyDeserializer());
    return new YAMLMapper().registerModule(versions);
  }

  private static ZooKeeperVersion parseVersion(String text) {
    return ZooKeeperVersion.parse(text)
        .orElseThrow(() -> new IllegalArgumentException("not a version: " + text));
  }

  private static final class VersionDeserializer extends JsonDeserializer<ZooKeeperVersion> {
    @Override
    public ZooKeeperVersion deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return parseVersion(parser.getText());
    }
  }

  private static final class VersionKeyDeserializer extends KeyDeserializer {
    @Override
    public ZooKeeperVersion deserializeKey(String key, DeserializationContext context) {
      return parseVersion(key);
    }
  }
}
