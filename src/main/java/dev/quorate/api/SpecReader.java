package dev.quorate.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A lenient Jackson deserializer for a spec. A value of the wrong type, which only an old or
 * missing schema admits, is omitted and reported. It would otherwise fail the whole list or watch,
 * and one bad resource would hide all others from the operator.
 */
abstract class SpecReader<S> extends JsonDeserializer<S> {
  private static final int MOST = 20;
  private static final int LONGEST = 60;

  private final Class<S> type;
  private final BiFunction<S, List<String>, S> naming;
  private final ObjectMapper mapper;

  /** A mix-in that removes this deserializer from the type, to avoid infinite recursion. */
  @JsonDeserialize(using = JsonDeserializer.None.class)
  private interface Plain {}

  /**
   * Creates a reader.
   *
   * @param naming returns a copy of the spec that lists the values that could not be read
   */
  SpecReader(Class<S> type, BiFunction<S, List<String>, S> naming) {
    this.type = type;
    this.naming = naming;
    this.mapper = mapper(type);
  }

  private static ObjectMapper mapper(Class<?> type) {
    var mapper =
        JsonMapper.builder()
            .addModule(new LazyTypesModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .addMixIn(type, Plain.class)
            .build();
    var text = mapper.coercionConfigFor(LogicalType.Textual);
    text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail);
    text.setCoercion(CoercionInputShape.Float, CoercionAction.Fail);
    text.setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
    return mapper;
  }

  @Override
  public S deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    JsonNode tree = context.readTree(parser);
    WithoutQuotes.toText(tree);
    var unreadable = new ArrayList<String>();
    while (unreadable.size() < MOST) {
      try {
        var spec = mapper.treeToValue(tree, type);
        return unreadable.isEmpty() ? spec : naming.apply(spec, unreadable);
      } catch (JsonMappingException e) {
        unreadable.add(describe(e, tree));
        tree = without(tree, e.getPath());
      } catch (JsonProcessingException e) {
        unreadable.add("spec: is not an object");
        tree = JsonNodeFactory.instance.objectNode();
      }
    }
    return naming.apply(
        mapper.treeToValue(JsonNodeFactory.instance.objectNode(), type), unreadable);
  }

  private static JsonNode without(JsonNode tree, List<Reference> path) {
    if (path.isEmpty()) {
      return JsonNodeFactory.instance.objectNode();
    }
    JsonNode parent = tree;
    for (Reference segment : path.subList(0, path.size() - 1)) {
      parent = child(parent, segment);
    }
    Reference last = path.getLast();
    switch (parent) {
      case ObjectNode object -> object.remove(last.getFieldName());
      case ArrayNode array -> array.remove(last.getIndex());
      default -> {
        return JsonNodeFactory.instance.objectNode();
      }
    }
    return tree;
  }

  private static JsonNode child(JsonNode parent, Reference segment) {
    return segment.getFieldName() == null
        ? parent.path(segment.getIndex())
        : parent.path(segment.getFieldName());
  }

  private String describe(JsonMappingException error, JsonNode tree) {
    var field = new StringBuilder("spec");
    JsonNode value = tree;
    for (Reference segment : error.getPath()) {
      value = child(value, segment);
      if (segment.getFieldName() == null) {
        field.append('[').append(segment.getIndex()).append(']');
      } else {
        field.append('.').append(segment.getFieldName());
      }
    }
    String text = value.toString();
    return field
        + ": "
        + (text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text)
        + " is not "
        + wanted(error);
  }

  private String wanted(JsonMappingException error) {
    Class<?> type =
        error instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null
            ? mismatch.getTargetType()
            : Object.class;
    if (type.isEnum()) {
      return Arrays.stream(type.getEnumConstants())
          .map(constant -> mapper.convertValue(constant, String.class))
          .collect(Collectors.joining(", ", "one of ", ""));
    }
    return switch (type.getSimpleName()) {
      case "Integer", "Long" -> "an integer";
      case "Boolean" -> "a boolean (true or false)";
      case "String" -> "a string (put numbers and booleans in quotes)";
      default -> "of the type that this field requires";
    };
  }
}
