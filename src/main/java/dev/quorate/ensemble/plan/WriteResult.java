package dev.quorate.ensemble.plan;

import dev.quorate.model.Reason;
import java.util.function.Supplier;

/** The result of one write to Kubernetes or ZooKeeper: changed, unchanged or failed. */
public sealed interface WriteResult {
  /** The write changed something. */
  record Changed() implements WriteResult {}

  /**
   * The desired state already existed: no request was sent, or the server found nothing to change.
   */
  record Unchanged() implements WriteResult {}

  /**
   * The write was rejected or its outcome is unknown. The next reconciliation reads the state
   * again.
   */
  record Failed(Reason reason, String message) implements WriteResult {}

  static WriteResult changed() {
    return new Changed();
  }

  static WriteResult unchanged() {
    return new Unchanged();
  }

  /** Makes the next write, unless this one has failed. */
  default WriteResult andThen(Supplier<WriteResult> next) {
    return this instanceof Failed ? this : next.get();
  }
}
