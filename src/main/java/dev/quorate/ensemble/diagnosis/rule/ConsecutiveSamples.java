package dev.quorate.ensemble.diagnosis.rule;

import java.time.Duration;

/**
 * How many consecutive samples a diagnostic rule needs to fire, to clear and to escalate. A sample
 * is a periodic reading of the members. There are up to four per minute, and fewer if the operator
 * manages very many ensembles.
 *
 * @param toFire the matching samples until the problem is reported
 * @param toClear the samples without a match until the problem is cleared
 * @param toEscalate the matching samples until the problem becomes critical, or 0 for never
 * @param window the time span that each evaluation covers; an operator that has just started has no
 *     samples for it
 * @param endsWithPod whether the problem is cleared as soon as the member's pod is gone
 */
public record ConsecutiveSamples(
    int toFire, int toClear, int toEscalate, Duration window, boolean endsWithPod) {
  private static final int DEFAULT_TO_CLEAR = 4;
  private static final int SAMPLES_PER_MINUTE = 4;

  public ConsecutiveSamples {
    if (toFire < 1 || toClear < 1 || toEscalate < 0) {
      throw new IllegalArgumentException(
          "invalid sample counts: toFire=%d, toClear=%d, toEscalate=%d"
              .formatted(toFire, toClear, toEscalate));
    }
  }

  static final ConsecutiveSamples FIRST_SAMPLE = of(1);

  static ConsecutiveSamples of(int samples) {
    return new ConsecutiveSamples(samples, DEFAULT_TO_CLEAR, 0, Duration.ZERO, false);
  }

  /** Returns a copy that makes the problem critical after the given number of samples. */
  ConsecutiveSamples criticalAfter(int samples) {
    return new ConsecutiveSamples(toFire, toClear, samples, window, endsWithPod);
  }

  /**
   * Returns a copy that clears after one good sample. This suits unambiguous problems, whose fix
   * should show immediately.
   */
  ConsecutiveSamples clearingImmediately() {
    return new ConsecutiveSamples(toFire, 1, toEscalate, window, endsWithPod);
  }

  /** Returns a copy for a value that is computed over a window of some minutes. */
  ConsecutiveSamples withWindow(Duration newWindow) {
    return new ConsecutiveSamples(toFire, toClear, toEscalate, newWindow, endsWithPod);
  }

  /** Returns a copy for a problem of one pod, which says nothing about the member's next pod. */
  ConsecutiveSamples endingWithPod() {
    return new ConsecutiveSamples(toFire, toClear, toEscalate, window, true);
  }

  /** Returns how many samples are needed before the absence of a problem is meaningful. */
  public int samplesUntilDecided() {
    return Math.max(toFire, toClear) + SAMPLES_PER_MINUTE * (int) window.toMinutes();
  }
}
