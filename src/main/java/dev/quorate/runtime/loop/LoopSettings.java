package dev.quorate.runtime.loop;

import dev.quorate.model.Durations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The scope, concurrency and timing of a {@link ControlLoop}.
 *
 * @param namespaces the namespaces to watch; empty for all
 * @param workers the maximum number of concurrent reconciliations
 * @param resync how often an idle resource is reconciled
 * @param shutdownTimeout how long running reconciliations may take to finish when the loop stops
 * @param trimmer removes unused fields from a resource before it is cached, to save memory
 */
public record LoopSettings(
    Set<String> namespaces,
    int workers,
    Duration resync,
    Duration shutdownTimeout,
    Consumer<HasMetadata> trimmer) {
  private static final Duration MIN_STALL_TIMEOUT = Duration.ofMinutes(1);

  public LoopSettings {
    namespaces = Set.copyOf(namespaces);
  }

  /** Returns a copy for resources that are reconciled at a different interval. */
  public LoopSettings withResync(Duration interval) {
    return new LoopSettings(namespaces, workers, interval, shutdownTimeout, trimmer);
  }

  /** How long a resource may go without a reconciliation before it counts as stalled. */
  Duration stallTimeout() {
    return Durations.max(resync.plus(MIN_STALL_TIMEOUT.dividedBy(2)), MIN_STALL_TIMEOUT);
  }

  /**
   * The interval after which a resource is reconciled even if its last reconciliation requested no
   * requeue.
   */
  Duration maxReconcileInterval() {
    return Durations.max(MIN_STALL_TIMEOUT.dividedBy(2), resync);
  }
}
