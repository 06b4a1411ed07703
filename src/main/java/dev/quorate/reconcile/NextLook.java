package dev.quorate.reconcile;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.Reason;
import dev.quorate.plan.Plan;
import dev.quorate.status.Pass;
import dev.quorate.status.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;

/**
 * When is a cluster looked at again if no event asks for it earlier?
 *
 * <p>At rest as often as the plan says, but many clusters share a number of looks a second, down to
 * {@link #REST} for each; and a little earlier than that by chance, so that clusters that were
 * looked at together do not stay together. So do those that have waited for the same for {@link
 * #LONG_WAIT}: many of them would keep the workers from those that get on.
 *
 * <p>A write that the API refuses is tried again after as long as it has been refused already: one
 * hiccup costs a second, and a quota that stays full is not hammered. Since when it is refused
 * stands in the status, so nothing has to be remembered. So is everything else that is repeated
 * without an effect ({@link RepeatedWrites}). A corrected specification is an event.
 *
 * @param longest for what waits for a person: a refused specification, a refused write
 * @param chance from 0 to 1
 */
record NextLook(Duration longest, DoubleSupplier chance) {
  static final Duration SHARE = Duration.ofMillis(30);
  static final Duration REST = Duration.ofSeconds(30);
  static final Duration LONG_WAIT = Duration.ofMinutes(1);
  private static final double EARLIER = 0.1;
  private static final Set<String> FAILURES =
      Set.of(Reason.API_REFUSED.text(), Reason.UNEXPECTED_ERROR.text());

  /**
   * @param told the status that the pass ended with
   * @param repeated for how long the same has been tried
   * @param clusters how many share the looks
   */
  Duration after(Pass pass, ZookeeperClusterStatus told, Duration repeated, int clusters) {
    return switch (pass) {
      case Pass.Refused _ -> shared(longest, clusters);
      case Pass.Planned planned when planned.outcomes().isNothing() && isAtRest(planned.plan()) ->
          atRest(planned.plan().requeue(), clusters);
      case Pass.Planned planned when planned.outcomes().isNothing() && waitsLong(planned, told) ->
          longer(planned.plan().requeue(), atRest(Duration.ZERO, clusters));
      case Pass.Planned planned -> busy(planned, told, repeated);
    };
  }

  private static boolean isAtRest(Plan plan) {
    return plan.isAtRest() || plan.stage().reason() == Reason.PAUSED;
  }

  private static boolean waitsLong(Pass.Planned planned, ZookeeperClusterStatus told) {
    var recently = planned.state().now().minus(LONG_WAIT);
    return !told.blocked().isEmpty()
        && told.blocked().stream()
            .map(blocked -> Timestamp.read(blocked.since()))
            .allMatch(since -> since.filter(recently::isAfter).isPresent());
  }

  private Duration atRest(Duration usual, int clusters) {
    double early = EARLIER * chance.getAsDouble();
    return Duration.ofMillis(Math.round(shared(usual, clusters).toMillis() * (1 - early)));
  }

  /** How often each of many clusters is looked at. */
  static Duration shared(Duration usual, int clusters) {
    return longer(usual, shorter(SHARE.multipliedBy(clusters), REST));
  }

  private Duration busy(Pass.Planned planned, ZookeeperClusterStatus told, Duration repeated) {
    Duration inVain =
        refusedSince(told)
            .filter(_ -> !continuesDespiteRejections(planned))
            .map(since -> Duration.between(since, planned.state().now()))
            .map(refused -> longer(refused, repeated))
            .orElse(repeated);
    return longer(planned.plan().requeue(), shorter(inVain, longest));
  }

  /** A rejected write that holds nothing back must not slow down a change that is under way. */
  private static boolean continuesDespiteRejections(Pass.Planned planned) {
    var outcomes = planned.outcomes();
    return outcomes.failure().isEmpty()
        && !outcomes.others().isEmpty()
        && !planned.plan().stage().isReady();
  }

  private static Duration longer(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }

  private static Duration shorter(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  private static Optional<Instant> refusedSince(ZookeeperClusterStatus told) {
    return told.blocked().stream()
        .filter(blocked -> FAILURES.contains(blocked.reason()))
        .map(BlockedStatus::since)
        .flatMap(since -> Timestamp.read(since).stream())
        .findFirst();
  }
}
