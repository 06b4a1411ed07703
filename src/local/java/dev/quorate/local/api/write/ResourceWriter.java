package dev.quorate.local.api.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.request.RequestTarget;
import dev.quorate.local.api.request.StatusException;
import dev.quorate.local.api.request.VersionConverter;
import dev.quorate.local.api.request.WriteOptions;
import dev.quorate.local.api.rules.ResourceStrategies;
import dev.quorate.local.api.rules.WriteContext;
import dev.quorate.local.api.store.Json;
import dev.quorate.local.api.store.MetaAccessor;
import dev.quorate.local.api.store.ResourceStore;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Creates, updates and applies objects in the local API server. Each write passes atomically
 * through defaulting, field management, admission and validation, and is then stored.
 */
public final class ResourceWriter {
  private final ResourceStore resourceStore;

  public ResourceWriter(ResourceStore resourceStore) {
    this.resourceStore = resourceStore;
  }

  /** Creates an object. */
  public WriteResponse create(
      RequestTarget requestTarget, ObjectNode requested, WriteOptions options) {
    return resourceStore.atomically(() -> {
      ObjectNode object = VersionConverter.toStore(requestTarget, requested);
      RequestTarget namedTarget =
          requestTarget.withName(ObjectNames.resolveName(requestTarget.type(), object));
      var writeContext = WriteContext.of(namedTarget, Optional.empty(), object, options, false);
      return create(writeContext, true);
    });
  }

  /** Replaces the part of the object that the target's subresource covers. */
  public WriteResponse replace(
      RequestTarget requestTarget, ObjectNode requested, WriteOptions options) {
    return resourceStore.atomically(() ->
        update(
            requestTarget,
            find(requestTarget),
            VersionConverter.toStore(requestTarget, requested),
            options,
            false));
  }

  /**
   * Modifies the part of the object that the target's subresource covers.
   *
   * @param mutation receives a copy in the client's API version, which it may modify and return
   */
  public WriteResponse update(
      RequestTarget requestTarget, UnaryOperator<ObjectNode> mutation, WriteOptions options) {
    return resourceStore.atomically(() -> {
      ObjectNode live = find(requestTarget);
      ObjectNode requested =
          VersionConverter.toStore(
              requestTarget, mutation.apply(VersionConverter.toClient(requestTarget, live)));
      return update(requestTarget, live, requested, options, true);
    });
  }

  /** Performs a server-side apply, which creates the object if it does not exist. */
  public WriteResponse apply(
      RequestTarget requestTarget, ObjectNode requested, WriteOptions options) {
    return resourceStore.atomically(() -> {
      Optional<ObjectNode> live = resourceStore.find(requestTarget.id());
      ObjectNode applied =
          ApplyConfigurationValidator.validateAndStrip(
              requestTarget, VersionConverter.toStore(requestTarget, requested), live);
      ObjectNode after = FieldManagement.apply(requestTarget, live, applied, options);
      if (live.isEmpty()) {
        return create(WriteContext.of(requestTarget, live, after, options, true), false);
      }
      if (after.equals(live.get())) {
        return new WriteResponse(live.get(), false, List.of());
      }
      ObjectNode updated = StatusSubresource.onUpdate(requestTarget, live.get(), after);
      MetaAccessor.of(updated).copyField("managedFields", MetaAccessor.of(after));
      var writeContext = WriteContext.of(requestTarget, live, updated, options, true);
      ResourceStrategies.pruneAndDefault(writeContext);
      return finishUpdate(writeContext);
    });
  }

  private ObjectNode find(RequestTarget requestTarget) {
    return resourceStore
        .find(requestTarget.id())
        .orElseThrow(() -> StatusException.notFound(requestTarget.type(), requestTarget.name()));
  }

  private WriteResponse create(WriteContext writeContext, boolean trackOwnership) {
    RequestTarget requestTarget = writeContext.requestTarget();
    if (!requestTarget.subresource().isEmpty()) {
      throw StatusException.notFound(requestTarget.type(), requestTarget.name());
    }
    NamespaceLifecycleAdmission.requireActive(resourceStore, requestTarget);
    ObjectNode object = writeContext.object();
    SystemMetadata.onCreate(requestTarget, object);
    StatusSubresource.onCreate(requestTarget, object);
    ResourceStrategies.pruneAndDefault(writeContext);
    if (trackOwnership) {
      FieldManagement.trackUpdate(writeContext);
    }
    ResourceStrategies.allocate(writeContext);
    ResourceStrategies.validate(writeContext);
    ResourceQuotaAdmission.admit(resourceStore, writeContext);
    // Only the storage notices a name that is in use, after validation and admission.
    if (resourceStore.find(requestTarget.id()).isPresent()) {
      throw StatusException.alreadyExists(requestTarget.type(), requestTarget.name());
    }
    ObjectNode stored =
        writeContext.options().dryRun() ? object : resourceStore.save(requestTarget.id(), object);
    return new WriteResponse(stored, true, writeContext.warnings());
  }

  private WriteResponse update(
      RequestTarget requestTarget,
      ObjectNode live,
      ObjectNode requested,
      WriteOptions options,
      boolean patch) {
    SystemMetadata.checkPreconditions(requestTarget, live, requested);
    ObjectNode updated = StatusSubresource.onUpdate(requestTarget, live, requested);
    var writeContext = WriteContext.of(requestTarget, Optional.of(live), updated, options, patch);
    ResourceStrategies.pruneAndDefault(writeContext);
    FieldManagement.trackUpdate(writeContext);
    return finishUpdate(writeContext);
  }

  private WriteResponse finishUpdate(WriteContext writeContext) {
    RequestTarget requestTarget = writeContext.requestTarget();
    ObjectNode live = writeContext.live().orElseThrow();
    ObjectNode updated = writeContext.object();
    ResourceStrategies.allocate(writeContext);
    SystemMetadata.onUpdate(requestTarget, live, updated);
    if (Json.deepEquals(live, updated) || SystemMetadata.onlyTimesDiffer(live, updated)) {
      return new WriteResponse(live, false, writeContext.warnings());
    }
    PvcResizeAdmission.admit(resourceStore, writeContext);
    ResourceStrategies.validate(writeContext);
    ObjectNode stored =
        writeContext.options().dryRun() ? updated : saveOrRemove(requestTarget, updated);
    return new WriteResponse(stored, false, writeContext.warnings());
  }

  private ObjectNode saveOrRemove(RequestTarget requestTarget, ObjectNode updated) {
    MetaAccessor metaAccessor = MetaAccessor.of(updated);
    boolean deletionComplete =
        metaAccessor.isTerminating()
            && metaAccessor.finalizers().isEmpty()
            && metaAccessor.node().path("deletionGracePeriodSeconds").asLong(0) == 0;
    return deletionComplete
        ? resourceStore.remove(requestTarget.id(), updated)
        : resourceStore.save(requestTarget.id(), updated);
  }
}
