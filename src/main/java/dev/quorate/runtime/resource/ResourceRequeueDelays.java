package dev.quorate.runtime.resource;

import dev.quorate.model.Durations;
import dev.quorate.model.kubernetes.ConditionValue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;

/**
 * The delays after which a {@code ZookeeperUser}, {@code ZookeeperZnode}, {@code ZookeeperBackup}
 * or {@code ZookeeperBackupSchedule} is reconciled again if no event arrives.
 */
public final class ResourceRequeueDelays {
  /**
   * The longest delay. It bounds how long a change that a client makes in the ensemble goes
   * unnoticed.
   */
  public static final Duration STEADY_STATE = Duration.ofMinutes(5);

  public static final Duration WHILE_WAITING = Duration.ofSeconds(10);

  public static final Duration SOON = Duration.ofSeconds(1);

  private ResourceRequeueDelays() {}

  public static <P extends HasMetadata> UpdateControl<P> requeueAfter(Duration delay) {
    return UpdateControl.<P>noUpdate().rescheduleAfter(delay);
  }

  /**
   * Returns the delay until the given time, limited to between {@link #SOON} and {@link
   * #STEADY_STATE}.
   */
  public static Duration until(Instant next, Instant now) {
    return Durations.min(Durations.max(Duration.between(now, next), SOON), STEADY_STATE);
  }

  public static Duration forCondition(ConditionValue conditionValue) {
    return conditionValue.isTrue() ? STEADY_STATE : WHILE_WAITING;
  }
}
