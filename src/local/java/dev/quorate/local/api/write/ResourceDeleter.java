package dev.quorate.local.api.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.request.DeleteRequestOptions;
import dev.quorate.local.api.request.RequestTarget;
import dev.quorate.local.api.request.StatusException;
import dev.quorate.local.api.store.Json;
import dev.quorate.local.api.store.MetaAccessor;
import dev.quorate.local.api.store.ResourceStore;
import dev.quorate.local.api.types.ResourceTypeRegistry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes objects in the local API server. An object is removed immediately unless it has
 * finalizers, a grace period or content. Otherwise it gets a {@code deletionTimestamp}, and the
 * garbage collector, a controller or the kubelet finishes the deletion.
 */
public final class ResourceDeleter {
  public static final String ORPHAN_FINALIZER = "orphan";
  public static final String FOREGROUND_FINALIZER = "foregroundDeletion";

  /** The finalizer that keeps a CRD until its custom resources are deleted. */
  public static final String CRD_CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io";

  private static final long DEFAULT_POD_GRACE_SECONDS = 30;
  private final ResourceStore resourceStore;

  public ResourceDeleter(ResourceStore resourceStore) {
    this.resourceStore = resourceStore;
  }

  /** The last state of the object, and whether it was removed or only marked as terminating. */
  public record Outcome(ObjectNode object, boolean removed) {

    /** Returns the Status that reports a completed deletion. */
    public ObjectNode toStatus(RequestTarget requestTarget) {
      ObjectNode status = Json.newObject().put("kind", "Status").put("apiVersion", "v1");
      status.putObject("metadata");
      status.put("status", "Success");
      ObjectNode details = status.putObject("details").put("name", MetaAccessor.of(object).name());
      if (!requestTarget.type().id().group().isEmpty()) {
        details.put("group", requestTarget.type().id().group());
      }
      details
          .put("kind", requestTarget.type().id().plural())
          .put("uid", MetaAccessor.of(object).uid());
      return status;
    }
  }

  public Outcome delete(RequestTarget requestTarget, DeleteRequestOptions options) {
    return resourceStore.atomically(() -> {
      ObjectNode live =
          resourceStore
              .find(requestTarget.id())
              .orElseThrow(
                  () -> StatusException.notFound(requestTarget.type(), requestTarget.name()));
      checkPreconditions(requestTarget, live, options);
      ObjectNode object = live.deepCopy();
      long grace = gracePeriodSeconds(requestTarget, object, options);
      List<String> finalizers = finalizersFor(MetaAccessor.of(object), options);
      if (isCrdWithInstances(requestTarget, object)
          && !finalizers.contains(CRD_CLEANUP_FINALIZER)) {
        finalizers.add(CRD_CLEANUP_FINALIZER);
      }
      MetaAccessor.of(object).finalizers(finalizers);
      boolean removed =
          MetaAccessor.of(object).finalizers().isEmpty()
              && grace == 0
              && !isNonEmptyNamespace(requestTarget);
      if (removed) {
        if (isPod(requestTarget)) {
          markTerminating(requestTarget, object, 0);
        }
        return new Outcome(
            options.dryRun() ? object : resourceStore.remove(requestTarget.id(), object), true);
      }
      markTerminating(requestTarget, object, grace);
      boolean skipSave = options.dryRun() || Json.deepEquals(live, object);
      return new Outcome(skipSave ? object : resourceStore.save(requestTarget.id(), object), false);
    });
  }

  private static void checkPreconditions(
      RequestTarget requestTarget, ObjectNode live, DeleteRequestOptions options) {
    MetaAccessor metaAccessor = MetaAccessor.of(live);
    options
        .uid()
        .filter(u -> !u.equals(metaAccessor.uid()))
        .ifPresent(u -> {
          throw preconditionFailed(
              requestTarget, "UID", u, metaAccessor.uid(), "deleted and then recreated");
        });
    options
        .resourceVersion()
        .filter(r -> !r.equals(metaAccessor.getString("resourceVersion")))
        .ifPresent(r -> {
          throw preconditionFailed(
              requestTarget,
              "ResourceVersion",
              r,
              metaAccessor.getString("resourceVersion"),
              "modified");
        });
  }

  private static StatusException preconditionFailed(
      RequestTarget requestTarget,
      String field,
      String expected,
      String actual,
      String likelyCause) {
    return StatusException.preconditionFailed(
        requestTarget.type(),
        requestTarget.name(),
        ("the %1$s in the precondition (%2$s) does not match the %1$s in record (%3$s)."
                + " The object might have been %4$s")
            .formatted(field, expected, actual, likelyCause));
  }

  /**
   * Returns the grace period. Only a pod that is assigned to a node and has not finished gets one.
   */
  private static long gracePeriodSeconds(
      RequestTarget requestTarget, ObjectNode object, DeleteRequestOptions options) {
    if (!isPod(requestTarget)) {
      return 0;
    }
    String phase = object.at("/status/phase").asText();
    boolean unscheduled = object.at("/spec/nodeName").asText("").isEmpty();
    if (unscheduled || phase.equals("Succeeded") || phase.equals("Failed")) {
      return 0;
    }
    return options
        .gracePeriodSeconds()
        .orElse(object.at("/spec/terminationGracePeriodSeconds").asLong(DEFAULT_POD_GRACE_SECONDS));
  }

  private static boolean isPod(RequestTarget requestTarget) {
    return requestTarget.type().id().qualifiedName().equals("pods");
  }

  private static List<String> finalizersFor(
      MetaAccessor metaAccessor, DeleteRequestOptions options) {
    List<String> finalizers = new ArrayList<>(metaAccessor.finalizers());
    switch (options.propagationPolicy()) {
      case ORPHAN -> replace(finalizers, FOREGROUND_FINALIZER, ORPHAN_FINALIZER);
      case FOREGROUND -> replace(finalizers, ORPHAN_FINALIZER, FOREGROUND_FINALIZER);
      case BACKGROUND -> finalizers.removeAll(List.of(ORPHAN_FINALIZER, FOREGROUND_FINALIZER));
      case UNSPECIFIED -> {}
    }
    return finalizers;
  }

  private static void replace(List<String> finalizers, String old, String replacement) {
    finalizers.remove(old);
    if (!finalizers.contains(replacement)) {
      finalizers.add(replacement);
    }
  }

  /** A namespace is removed only after its content. */
  private boolean isNonEmptyNamespace(RequestTarget requestTarget) {
    return requestTarget.type().id().equals(NamespaceLifecycleAdmission.NAMESPACE_RESOURCE)
        && !resourceStore.findIds(id -> id.namespace().equals(requestTarget.name())).isEmpty();
  }

  private boolean isCrdWithInstances(RequestTarget requestTarget, ObjectNode object) {
    return requestTarget.type().id().equals(ResourceTypeRegistry.CRD_RESOURCE)
        && !resourceStore.list(ResourceTypeRegistry.definedBy(object), "").isEmpty();
  }

  private static void markTerminating(RequestTarget requestTarget, ObjectNode object, long grace) {
    MetaAccessor metaAccessor = MetaAccessor.of(object);
    long previousGrace =
        metaAccessor.node().path("deletionGracePeriodSeconds").asLong(Long.MAX_VALUE);
    if (metaAccessor.isTerminating() && grace >= previousGrace) {
      return;
    }
    Instant deletionTime = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(grace);
    if (!metaAccessor.isTerminating() && requestTarget.type().hasGeneration()) {
      metaAccessor.node().put("generation", metaAccessor.generation() + 1);
    }
    metaAccessor
        .node()
        .put("deletionTimestamp", deletionTime.toString())
        .put("deletionGracePeriodSeconds", grace);
    if (requestTarget.type().id().equals(NamespaceLifecycleAdmission.NAMESPACE_RESOURCE)) {
      object.withObject("/status").put("phase", "Terminating");
    }
  }
}
