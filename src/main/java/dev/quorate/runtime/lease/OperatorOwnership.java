package dev.quorate.runtime.lease;

import dev.quorate.model.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides which of two operator installations manages a resource that both of them watch. The
 * installation named in the resource's status is the owner. Another installation first writes a
 * challenge into the status, and takes over only if it is not answered in time. A running owner
 * answers by removing the challenge.
 *
 * <p>Each installation measures time on its own monotonic clock, and no timestamps are stored. All
 * replicas of an installation have the same name and only one is active, so a restart causes no
 * wait.
 */
public final class OperatorOwnership {
  /**
   * How long a challenge has to stay unanswered before the owner is considered gone. This is longer
   * than a Lease takes to expire by default, and longer than a reconciliation that waits for
   * unresponsive members.
   */
  public static final Duration CHALLENGE_TIMEOUT = Duration.ofSeconds(30);

  /** The pause after the first answered challenge. It doubles with each further one. */
  static final Duration INITIAL_BACKOFF = Duration.ofSeconds(30);

  static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

  /** How long another installation may send no challenge before it is considered gone. */
  public static final Duration CHALLENGER_EXPIRY = MAX_BACKOFF.multipliedBy(3);

  private OperatorOwnership() {}

  /**
   * The ownership fields in the resource's status.
   *
   * @param owner the installation that manages the resource; empty if none is recorded
   * @param challenger the installation that asks whether the owner is still running
   */
  public record RecordedOwnership(Optional<String> owner, Optional<String> challenger) {}

  /**
   * A challenge that this installation has sent, or another installation's challenge that it is
   * waiting for.
   *
   * @param startedAt monotonic time in nanoseconds
   * @param attempts how often the challenge has been sent
   */
  public record Challenge(boolean open, long startedAt, int attempts) {
    /** No challenge has been sent or is being waited for. */
    public static final Challenge NONE = new Challenge(false, 0, 0);
  }

  /** What this installation should do next. */
  public sealed interface Step {
    /** Manage the resource. There is no challenge. */
    record Manage() implements Step {}

    /** Remove the challenge, then manage the resource. */
    record AnswerChallenge(String challenger) implements Step {}

    /** Write a challenge and nothing else. */
    record SendChallenge() implements Step {}

    /** Write nothing and check again later. */
    record Wait(Duration minWait) implements Step {}

    /**
     * The challenge was not answered. Record this installation as the owner if the resource is
     * unchanged, then manage it.
     */
    record TakeOver() implements Step {}
  }

  /** The next step, and the challenge state to pass to the next decision. */
  public record Decision(Step step, Challenge challenge) {}

  /**
   * Decides the next step.
   *
   * @param installation the name of this installation
   * @param challenge the challenge state from the previous decision
   * @param now monotonic time in nanoseconds
   */
  public static Decision decide(
      String installation, RecordedOwnership recorded, Challenge challenge, long now) {
    if (recorded.owner().isEmpty() || recorded.owner().get().equals(installation)) {
      return new Decision(
          recorded.challenger().<Step>map(Step.AnswerChallenge::new).orElseGet(Step.Manage::new),
          Challenge.NONE);
    }
    if (recorded.challenger().isPresent() && !recorded.challenger().get().equals(installation)) {
      return waitForOtherChallenger(
          challenge.open() ? challenge : new Challenge(true, now, 0), now);
    }
    if (!challenge.open()) {
      return sendChallenge(0, now);
    }
    return recorded.challenger().isPresent()
        ? awaitAnswer(challenge, now)
        : backOffAfterAnswer(challenge, now);
  }

  private static Decision sendChallenge(int previousAttempts, long now) {
    return new Decision(new Step.SendChallenge(), new Challenge(true, now, previousAttempts + 1));
  }

  /**
   * A third installation has sent a challenge first. Wait until it has taken over, has been
   * answered or must be gone itself.
   */
  private static Decision waitForOtherChallenger(Challenge challenge, long now) {
    return challengeAfter(CHALLENGE_TIMEOUT.multipliedBy(2), challenge, now);
  }

  private static Decision challengeAfter(Duration delay, Challenge challenge, long now) {
    var remaining = delay.minus(elapsed(challenge, now));
    return remaining.isPositive()
        ? waitFor(remaining, challenge)
        : sendChallenge(challenge.attempts(), now);
  }

  private static Decision awaitAnswer(Challenge challenge, long now) {
    var remaining = CHALLENGE_TIMEOUT.minus(elapsed(challenge, now));
    return remaining.isPositive()
        ? waitFor(remaining, challenge)
        : new Decision(new Step.TakeOver(), challenge);
  }

  private static Decision backOffAfterAnswer(Challenge challenge, long now) {
    var backoff = INITIAL_BACKOFF;
    for (int attempt = 1;
        attempt < challenge.attempts() && backoff.compareTo(MAX_BACKOFF) < 0;
        attempt++) {
      backoff = backoff.multipliedBy(2);
    }
    return challengeAfter(Durations.min(backoff, MAX_BACKOFF), challenge, now);
  }

  private static Decision waitFor(Duration minWait, Challenge challenge) {
    return new Decision(new Step.Wait(minWait), challenge);
  }

  private static Duration elapsed(Challenge challenge, long now) {
    return Duration.ofNanos(now - challenge.startedAt());
  }
}
