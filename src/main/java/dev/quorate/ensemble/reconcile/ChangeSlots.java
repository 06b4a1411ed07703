package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.plan.ChangeSlot;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits how many ensembles are restarted, scaled or otherwise changed at the same time, so that a
 * harmful change cannot break all of them. An ensemble needs one of a fixed number of change slots
 * to start such a change, and slots are granted in request order. The state is kept in memory: only
 * one operator replica is active, and after a failover each ensemble requests a slot again before
 * its next member is disrupted. An ensemble that is not reconciled for {@link #EXPIRY} loses its
 * slot or its place in the queue.
 */
final class ChangeSlots {
  /**
   * Longer than any retry delay, so that a single rejected request does not cost a cluster its
   * slot.
   */
  static final Duration EXPIRY = Duration.ofMinutes(10);

  /**
   * More than the number of changes that one slot completes between two reconciliations of an idle
   * cluster ({@code RequeueDelay.MAX_IDLE_DELAY}).
   */
  static final int QUEUE_FRONT_PER_SLOT = 5;

  private final int limit;
  private final LongSupplier nanoTime;
  private final Map<ResourceID, Long> holders = new LinkedHashMap<>();
  private final Map<ResourceID, Long> waiting = new LinkedHashMap<>();

  /**
   * @param nanoTime monotonic clock
   */
  ChangeSlots(int limit, LongSupplier nanoTime) {
    this.limit = limit;
    this.nanoTime = nanoTime;
  }

  /** Returns the cluster's slot state without requesting a slot. */
  synchronized ChangeSlot current(ResourceID id) {
    holders.computeIfPresent(id, (_, _) -> nanoTime.getAsLong());
    return slotFor(id);
  }

  /**
   * Acquires a slot if one is free and no earlier request needs it. Otherwise queues the cluster.
   */
  synchronized ChangeSlot tryAcquire(ResourceID id) {
    long now = nanoTime.getAsLong();
    holders.values().removeIf(lastSeen -> now - lastSeen > EXPIRY.toNanos());
    waiting.values().removeIf(lastSeen -> now - lastSeen > EXPIRY.toNanos());
    if (!holders.containsKey(id)) {
      waiting.put(id, now);
      if (queuePosition(id) < limit - holders.size()) {
        waiting.remove(id);
        holders.put(id, now);
      }
    }
    return slotFor(id);
  }

  /**
   * Updates the slot and the queue after a reconciliation.
   *
   * @param stillWaiting whether the cluster still wants a slot
   * @param stillChanging whether the cluster is still being changed, if it holds a slot
   */
  synchronized void onReconciled(ResourceID id, boolean stillWaiting, boolean stillChanging) {
    if (stillWaiting) {
      waiting.replace(id, nanoTime.getAsLong());
    } else {
      waiting.remove(id);
    }
    if (!stillChanging) {
      holders.remove(id);
    }
  }

  /** Releases the cluster's slot and removes the cluster from the queue. */
  void release(ResourceID id) {
    onReconciled(id, false, false);
  }

  /** Whether the cluster holds a slot or may get one soon. */
  synchronized boolean holdsOrIsNearFront(ResourceID id) {
    return holders.containsKey(id)
        || waiting.keySet().stream()
            .limit((long) QUEUE_FRONT_PER_SLOT * limit)
            .anyMatch(id::equals);
  }

  synchronized int takenCount() {
    return holders.size();
  }

  private ChangeSlot slotFor(ResourceID id) {
    return holders.containsKey(id)
        ? ChangeSlot.granted()
        : new ChangeSlot.Queued(
            limit,
            holders.keySet().stream().map(ChangeSlots::name).sorted().toList(),
            queuePosition(id) == 0);
  }

  private int queuePosition(ResourceID id) {
    List<ResourceID> order = new ArrayList<>(waiting.keySet());
    return order.indexOf(id);
  }

  private static String name(ResourceID id) {
    return id.getNamespace().map(namespace -> namespace + "/").orElse("") + id.getName();
  }
}
