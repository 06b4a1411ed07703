package dev.quorate.local.api.gc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.request.StatusException;
import dev.quorate.local.api.store.MetaAccessor;
import dev.quorate.local.api.store.ResourceId;
import dev.quorate.local.api.store.ResourceStore;
import dev.quorate.local.api.store.StoreEvent;
import dev.quorate.local.api.store.StoreSubscription;
import dev.quorate.local.api.types.ResourceTypeRegistry;
import dev.quorate.local.api.write.ResourceDeleter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The garbage collector of the local API server. It watches all changes and deletes objects whose
 * last owner, namespace or CRD was deleted. Like the real garbage collector, it runs asynchronously
 * on its own thread, so clients can observe the intermediate states.
 */
public final class GarbageCollector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(60);
  private final ResourceStore resourceStore;
  private final GarbageCollectorWriter writes;
  private final ContentDeleter contentDeleter;
  private final OwnerIndex index = new OwnerIndex();
  private final Thread thread;

  GarbageCollector(ResourceStore resourceStore, ResourceTypeRegistry types) {
    this.resourceStore = resourceStore;
    this.writes = new GarbageCollectorWriter(resourceStore, types);
    this.contentDeleter = new ContentDeleter(resourceStore, writes);
    resourceStore.addListener(index::apply);
    this.thread = Thread.ofVirtual().name("api-collector").unstarted(this::processChanges);
  }

  /** Starts the garbage collector on a store that is still empty. */
  public static GarbageCollector start(ResourceStore resourceStore, ResourceTypeRegistry types) {
    var garbageCollector = new GarbageCollector(resourceStore, types);
    garbageCollector.thread.start();
    return garbageCollector;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /** Like {@link #close}, but returns only when no further change can be processed. */
  public void stop() throws InterruptedException {
    close();
    thread.join();
  }

  private void processChanges() {
    try (StoreSubscription changes =
        resourceStore.subscribe(id -> true, ResourceStore.INITIAL_REVISION)) {
      while (true) {
        Optional<StoreEvent> storeEvent = changes.next(POLL_TIMEOUT);
        storeEvent.ifPresent(this::handle);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Treats a change as a hint that an object may have lost its owner, and decides from the current
   * state of the store.
   */
  void handle(StoreEvent storeEvent) {
    try {
      if (storeEvent.kind() == StoreEvent.Kind.DELETED) {
        onDeleted(storeEvent);
      } else {
        resourceStore
            .find(storeEvent.id())
            .ifPresent(object -> onAddedOrUpdated(storeEvent.id(), object));
      }
    } catch (StatusException e) {
      LOG.debug("left for the next change: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("after {} of {}", storeEvent.kind(), storeEvent.id(), e);
    }
  }

  private void onDeleted(StoreEvent storeEvent) {
    index.dependentsOf(MetaAccessor.of(storeEvent.object()).uid()).forEach(this::deleteIfUnowned);
    for (JsonNode owner : MetaAccessor.of(storeEvent.object()).ownerReferences()) {
      index.find(OwnerIndex.uidOf(owner)).ifPresent(this::continueForegroundDeletion);
    }
    contentDeleter.onDeleted(storeEvent.id());
  }

  private void onAddedOrUpdated(ResourceId id, ObjectNode object) {
    MetaAccessor metaAccessor = MetaAccessor.of(object);
    if (!metaAccessor.ownerReferences().isEmpty()) {
      deleteIfUnowned(id);
    }
    if (!metaAccessor.isTerminating()) {
      return;
    }
    if (metaAccessor.finalizers().contains(ResourceDeleter.ORPHAN_FINALIZER)) {
      orphanDependents(id, metaAccessor.uid());
    }
    continueForegroundDeletion(id);
    contentDeleter.onTerminating(id, object);
  }

  /**
   * Runs atomically, so that no new dependent can be added to the owner while its dependents are
   * being orphaned.
   */
  private void orphanDependents(ResourceId id, String uid) {
    resourceStore.atomically(() -> {
      index.dependentsOf(uid).forEach(dependent -> writes.removeOwnerReference(dependent, uid));
      writes.removeFinalizer(id, ResourceDeleter.ORPHAN_FINALIZER);
      return null;
    });
  }

  private void deleteIfUnowned(ResourceId id) {
    Optional<ObjectNode> dependent = resourceStore.find(id);
    if (dependent.isEmpty() || MetaAccessor.of(dependent.get()).isTerminating()) {
      return;
    }
    List<JsonNode> owners = MetaAccessor.of(dependent.get()).ownerReferences();
    List<JsonNode> missingOwners = owners.stream().filter(o -> !index.exists(o, id)).toList();
    if (missingOwners.stream().anyMatch(o -> !writes.isOwnerKindKnown(o))) {
      return;
    }
    if (!owners.isEmpty() && missingOwners.size() == owners.size()) {
      writes.delete(id, MetaAccessor.of(dependent.get()).uid());
    } else {
      missingOwners.forEach(o -> writes.removeOwnerReference(id, OwnerIndex.uidOf(o)));
    }
  }

  /**
   * Deletes the dependents, and removes the owner's foreground finalizer when no dependent with
   * {@code blockOwnerDeletion} remains.
   */
  private void continueForegroundDeletion(ResourceId id) {
    Optional<MetaAccessor> owner =
        resourceStore.find(id).map(MetaAccessor::of).filter(MetaAccessor::isTerminating);
    if (owner.isEmpty()
        || !owner.get().finalizers().contains(ResourceDeleter.FOREGROUND_FINALIZER)) {
      return;
    }
    String uid = owner.get().uid();
    boolean blocked = false;
    for (ResourceId dependent : index.dependentsOf(uid)) {
      Optional<MetaAccessor> metaAccessor = resourceStore.find(dependent).map(MetaAccessor::of);
      if (metaAccessor.isPresent()) {
        writes.delete(dependent, metaAccessor.get().uid());
        blocked |=
            blocksOwnerDeletion(metaAccessor.get(), uid)
                && resourceStore.find(dependent).isPresent();
      }
    }
    if (!blocked) {
      writes.removeFinalizer(id, ResourceDeleter.FOREGROUND_FINALIZER);
    }
  }

  private static boolean blocksOwnerDeletion(MetaAccessor dependent, String ownerUid) {
    return dependent.ownerReferences().stream()
        .filter(o -> OwnerIndex.uidOf(o).equals(ownerUid))
        .anyMatch(o -> o.path("blockOwnerDeletion").asBoolean());
  }
}
