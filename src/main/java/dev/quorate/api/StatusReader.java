package dev.quorate.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/**
 * A lenient Jackson deserializer for a status. A status that cannot be read is treated as absent,
 * because the operator writes it again. So is the placeholder that the CRDs give a new resource.
 */
abstract class StatusReader<S> extends JsonDeserializer<S> {
  private final Class<S> type;
  private final ObjectMapper mapper;

  /** A mix-in that removes this deserializer from the type, to avoid infinite recursion. */
  @JsonDeserialize(using = JsonDeserializer.None.class)
  private interface Plain {}

  StatusReader(Class<S> type) {
    this.type = type;
    this.mapper =
        JsonMapper.builder()
            .addModule(new LazyTypesModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addMixIn(type, Plain.class)
            .build();
  }

  @Override
  public S deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    JsonNode tree = context.readTree(parser);
    if (tree.size() == 1 && tree.path("observedGeneration").asLong() < 0) {
      return null;
    }
    try {
      return mapper.treeToValue(tree, type);
    } catch (JsonMappingException _) {
      return null;
    }
  }
}
