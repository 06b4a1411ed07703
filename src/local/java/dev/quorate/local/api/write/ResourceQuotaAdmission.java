package dev.quorate.local.api.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.request.StatusException;
import dev.quorate.local.api.rules.WriteContext;
import dev.quorate.local.api.store.GroupResource;
import dev.quorate.local.api.store.MetaAccessor;
import dev.quorate.local.api.store.ResourceStore;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Set;

/**
 * Imitates the admission plugin ResourceQuota, but only for the number of pods and PVCs in a
 * namespace, and for the storage that a new PVC requests.
 */
final class ResourceQuotaAdmission {
  private static final Set<GroupResource> COUNTED_RESOURCES =
      Set.of(new GroupResource("", "pods"), new GroupResource("", "persistentvolumeclaims"));
  private static final GroupResource QUOTA_RESOURCE = new GroupResource("", "resourcequotas");
  private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");
  private static final String STORAGE_REQUEST = "/spec/resources/requests/storage";

  private ResourceQuotaAdmission() {}

  static void admit(ResourceStore resourceStore, WriteContext writeContext) {
    var requestTarget = writeContext.requestTarget();
    var resource = requestTarget.type().id();
    if (!COUNTED_RESOURCES.contains(resource)) {
      return;
    }
    String name = resource.qualifiedName();
    String namespace = MetaAccessor.of(writeContext.object()).namespace();
    for (ObjectNode quota : resourceStore.list(QUOTA_RESOURCE, namespace)) {
      var hard = quota.at("/spec/hard/" + name);
      long used =
          resourceStore.list(resource, namespace).stream()
              .filter(object -> !TERMINAL_PHASES.contains(object.at("/status/phase").asText()))
              .count();
      if (!hard.isMissingNode() && used + 1 > hard.asLong()) {
        throw StatusException.forbidden(
            requestTarget.type(),
            requestTarget.name(),
            "exceeded quota: %s, requested: %s=1, used: %s=%d, limited: %s=%d"
                .formatted(MetaAccessor.of(quota).name(), name, name, used, name, hard.asLong()));
      }
      checkStorage(resourceStore, writeContext, quota);
    }
  }

  private static void checkStorage(
      ResourceStore resourceStore, WriteContext writeContext, ObjectNode quota) {
    var hard = quota.at("/spec/hard/requests.storage");
    var requested = writeContext.object().at(STORAGE_REQUEST);
    if (hard.isMissingNode() || requested.isMissingNode()) {
      return;
    }
    var requestTarget = writeContext.requestTarget();
    var used =
        resourceStore.list(requestTarget.type().id(), MetaAccessor.of(quota).namespace()).stream()
            .map(pvc -> bytes(pvc.at(STORAGE_REQUEST)))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    if (used.add(bytes(requested)).compareTo(bytes(hard)) > 0) {
      throw StatusException.forbidden(
          requestTarget.type(),
          requestTarget.name(),
          ("exceeded quota: %s, requested: requests.storage=%s, used: requests.storage=%s,"
                  + " limited: requests.storage=%s")
              .formatted(MetaAccessor.of(quota).name(), requested.asText(), used, hard.asText()));
    }
  }

  private static BigDecimal bytes(JsonNode quantity) {
    return Quantity.parse(quantity.asText("0")).getNumericalAmount();
  }
}
