package dev.quorate.local.kubelet;

import dev.quorate.local.controllers.PodDelays;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The configuration of the local {@link Kubelet}. A real kubelet uses 10 s, 5 min and 10 min for
 * the restart backoff and needs up to a minute to update volumes. Tests need the same behavior with
 * shorter delays.
 *
 * @param workDirectory the directory for all files that the kubelet writes
 * @param volumeUpdateDelay the time from a change of a ConfigMap or Secret until running pods see
 *     the new files
 * @param initialBackOff the delay before the second restart of a container; it doubles with each
 *     further restart. During a backoff, the container is reported as terminated for this long
 * @param backOffCap the maximum delay between restarts
 * @param backOffReset a container that ran at least this long is restarted immediately, and its
 *     backoff is reset
 * @param imageBackOff the delay between two attempts to pull an image
 * @param delays the simulated delays of starting and terminating pods
 * @param nodeCount the number of nodes to register, which are all this machine
 */
public record KubeletSettings(
    Path workDirectory,
    Duration volumeUpdateDelay,
    Duration initialBackOff,
    Duration backOffCap,
    Duration backOffReset,
    Duration imageBackOff,
    PodDelays delays,
    int nodeCount) {

  /** Returns the default settings: short delays and one node. */
  public static KubeletSettings defaults(Path workDirectory) {
    return new KubeletSettings(
        workDirectory,
        Duration.ofMillis(200),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(20),
        Duration.ofSeconds(1),
        PodDelays.NONE,
        1);
  }

  /**
   * Returns how long a dead node still counts as ready. As in Kubernetes, this is five times the
   * initial backoff.
   */
  Duration nodeGracePeriod() {
    return initialBackOff.multipliedBy(5);
  }

  /** Returns a copy with a different restart backoff. */
  public KubeletSettings withBackOff(Duration initial, Duration cap, Duration reset) {
    return new KubeletSettings(
        workDirectory, volumeUpdateDelay, initial, cap, reset, imageBackOff, delays, nodeCount);
  }

  /** Returns a copy with a different delay for volume updates. */
  public KubeletSettings withVolumeUpdateDelay(Duration delay) {
    return new KubeletSettings(
        workDirectory,
        delay,
        initialBackOff,
        backOffCap,
        backOffReset,
        imageBackOff,
        delays,
        nodeCount);
  }

  /** Returns a copy with different pod lifecycle delays. */
  public KubeletSettings withDelays(PodDelays newDelays) {
    return new KubeletSettings(
        workDirectory,
        volumeUpdateDelay,
        initialBackOff,
        backOffCap,
        backOffReset,
        imageBackOff,
        newDelays,
        nodeCount);
  }

  /** Returns a copy with a different number of nodes. */
  public KubeletSettings withNodes(int count) {
    return new KubeletSettings(
        workDirectory,
        volumeUpdateDelay,
        initialBackOff,
        backOffCap,
        backOffReset,
        imageBackOff,
        delays,
        count);
  }
}
