package dev.quorate.local.api.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.request.FieldError;
import dev.quorate.local.api.store.Json;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;

/**
 * Defaults and validates PVCs. After creation, only the requested size of a bound PVC can change,
 * and it cannot be reduced below the capacity.
 */
final class PvcStrategy implements ResourceStrategy {

  @Override
  public void applyDefaults(WriteContext writeContext) {
    ObjectNode spec = writeContext.object().withObject("/spec");
    if (!spec.has("volumeMode")) {
      spec.put("volumeMode", "Filesystem");
    }
  }

  @Override
  public void validate(WriteContext writeContext) {
    JsonNode spec = writeContext.object().path("spec");
    if (spec.path("accessModes").isEmpty()) {
      writeContext
          .errors()
          .add(FieldError.required("spec.accessModes", "at least 1 access mode is required"));
    }
    if (spec.at("/resources/requests/storage").isMissingNode()) {
      writeContext.errors().add(FieldError.required("spec.resources[storage]", ""));
    }
    writeContext.live().ifPresent(live -> validateUpdate(writeContext, live, spec));
  }

  private static void validateUpdate(
      WriteContext writeContext, ObjectNode live, JsonNode updatedSpec) {
    ObjectNode oldSpec = live.path("spec").deepCopy();
    ObjectNode newSpec = updatedSpec.deepCopy();
    boolean bound = live.at("/status/phase").asText().equals("Bound");
    BigDecimal capacity = storageSize(live.path("status").path("capacity"));
    BigDecimal oldRequest = storageSize(oldSpec.at("/resources/requests"));
    BigDecimal newRequest = storageSize(newSpec.at("/resources/requests"));
    if (bound) {
      oldSpec.withObject("/resources").remove("requests");
      newSpec.withObject("/resources").remove("requests");
      oldSpec.remove("volumeAttributesClassName");
      newSpec.remove("volumeAttributesClassName");
    } else if (oldSpec.path("volumeName").asText("").isEmpty()) {
      // Binding sets the volume name, and the StorageClass if the PVC specified none.
      newSpec.remove("volumeName");
      if (!oldSpec.has("storageClassName")) {
        newSpec.remove("storageClassName");
      }
    }
    if (!Json.deepEquals(oldSpec, newSpec)) {
      writeContext
          .errors()
          .add(
              FieldError.forbidden(
                  "spec",
                  "spec is immutable after creation except resources.requests and"
                      + " volumeAttributesClassName for bound claims"));
    }
    if (bound && newRequest.compareTo(oldRequest) < 0 && newRequest.compareTo(capacity) < 0) {
      writeContext
          .errors()
          .add(
              FieldError.forbidden(
                  "spec.resources.requests.storage", "field can not be less than status.capacity"));
    }
  }

  private static BigDecimal storageSize(JsonNode resources) {
    String text = resources.path("storage").asText("");
    return text.isEmpty() ? BigDecimal.ZERO : Quantity.parse(text).getNumericalAmount();
  }
}
