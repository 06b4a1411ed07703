package dev.quorate.ensemble.plan;

import java.time.Instant;
import java.util.Optional;

/**
 * The reason why a disruption may not start now, for example a closed maintenance window, and when
 * to check again.
 *
 * @param until when to reconcile again if no event arrives earlier. A time in the past means soon;
 *     {@link Instant#MAX} means that only a user action can remove the blocker
 * @param check the name of the check that has failed, for a gate that has several
 */
public record DisruptionBlocker(Blocker blocker, Instant until, Optional<String> check) {
  public DisruptionBlocker(Blocker blocker, Instant until) {
    this(blocker, until, Optional.empty());
  }
}
