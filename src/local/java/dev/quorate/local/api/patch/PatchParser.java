package dev.quorate.local.api.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.http.ServerRequest;
import dev.quorate.local.api.request.RequestBodies;
import dev.quorate.local.api.request.RequestTarget;
import dev.quorate.local.api.request.StatusException;
import dev.quorate.local.api.schema.TypeSchemas;
import io.fabric8.zjsonpatch.CompatibilityFlags;
import io.fabric8.zjsonpatch.JsonPatch;
import io.fabric8.zjsonpatch.JsonPatchException;
import java.util.EnumSet;
import java.util.function.UnaryOperator;

/**
 * Parses the body of a PATCH request into a function on the live object. The content type selects
 * JSON patch, JSON merge patch or strategic merge patch.
 */
public final class PatchParser {
  private PatchParser() {}

  /**
   * Parses a patch for the target object. The function checks that its result still matches the
   * target.
   */
  public static UnaryOperator<ObjectNode> parseObjectPatch(
      RequestTarget requestTarget, ServerRequest request) {
    var patchFunction = parse(requestTarget, request);
    return live -> RequestBodies.requireMatchingTarget(patchFunction.apply(live), requestTarget);
  }

  /** Parses a patch that can be applied to any JSON tree. */
  public static UnaryOperator<JsonNode> parse(RequestTarget requestTarget, ServerRequest request) {
    JsonNode patch = RequestBodies.readTree(request);
    String type = request.header("content-type").orElse("");
    return switch (type.split(";", 2)[0]) {
      case "application/json-patch+json" -> live -> applyJsonPatch(patch, live);
      case "application/merge-patch+json" -> live -> JsonMergePatch.apply(live, patch);
      case "application/strategic-merge-patch+json" ->
          live -> applyStrategicMergePatch(requestTarget, patch, live);
      default ->
          throw new StatusException(
              415,
              "UnsupportedMediaType",
              "the body of the request was in an unknown format - accepted media types include:"
                  + " application/json-patch+json, application/merge-patch+json,"
                  + " application/apply-patch+yaml");
    };
  }

  private static JsonNode applyJsonPatch(JsonNode patch, JsonNode live) {
    try {
      return JsonPatch.apply(
          patch, live, EnumSet.of(CompatibilityFlags.FORBID_REMOVE_MISSING_OBJECT));
    } catch (JsonPatchException e) {
      throw new StatusException(
          422,
          "Invalid",
          "the server rejected our request due to an error in our request: " + e.getMessage());
    }
  }

  private static JsonNode applyStrategicMergePatch(
      RequestTarget requestTarget, JsonNode patch, JsonNode live) {
    if (requestTarget.type().custom()) {
      throw new StatusException(
          415,
          "UnsupportedMediaType",
          "the body of the request was in an unknown format - accepted media types include:"
              + " application/json-patch+json, application/merge-patch+json,"
              + " application/apply-patch+yaml");
    }
    return StrategicMergePatch.apply(
        TypeSchemas.of(requestTarget.type(), requestTarget.version()), live, patch);
  }
}
