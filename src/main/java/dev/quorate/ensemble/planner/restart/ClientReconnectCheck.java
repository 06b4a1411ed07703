package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Delays the next restart until clients have recovered from the previous one. The clients of a
 * restarting member move to the other members, where their requests queue up, and a client that is
 * still reconnecting would lose its session if the next member stopped too. The wait is limited,
 * because an ensemble may always be busy and the sessions of dead clients remain until they expire.
 */
public final class ClientReconnectCheck {
  /** A working server has only a few outstanding requests. It throttles clients at 1000. */
  private static final long MAX_OUTSTANDING_REQUESTS = 100;

  /** Counted from the time when the last member became ready. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private ClientReconnectCheck() {}

  public static Optional<Blocker> findBlocker(PlanInput input) {
    return hasMaxWaitElapsed(input)
        ? Optional.empty()
        : findOverloadedMember(input).or(() -> findDisconnectedSessions(input));
  }

  private static Optional<Blocker> findOverloadedMember(PlanInput input) {
    return input.state().members().values().stream()
        .flatMap(member -> member.serving().flatMap(s -> checkLoad(input, member, s)).stream())
        .findFirst();
  }

  private static Optional<Blocker> findDisconnectedSessions(PlanInput input) {
    long sessions = countSessions(input).orElse(0);
    long missing = sessions - load(input).mapToLong(Load::connections).sum();
    return missing <= 0
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.CLIENTS_SETTLING,
                ("%d of %d client sessions are disconnected; the next member restarts when all have"
                        + " reconnected, or %d s after the last restarted member became ready")
                    .formatted(missing, sessions, MAX_WAIT.toSeconds())));
  }

  /** Global and local sessions of the ensemble; empty when no member reports them. */
  static OptionalLong countSessions(PlanInput input) {
    return Load.totalSessions(load(input).toList());
  }

  private static Stream<Load> load(PlanInput input) {
    return input.state().members().values().stream()
        .flatMap(member -> member.serving().flatMap(s -> s.load().ifKnown()).stream());
  }

  private static boolean hasMaxWaitElapsed(PlanInput input) {
    Optional<Instant> lastReady =
        input.state().members().values().stream()
            .flatMap(
                member -> member.pod().flatMap(facts -> facts.readiness().readySince()).stream())
            .max(Comparator.naturalOrder());
    return lastReady.map(time -> time.plus(MAX_WAIT).isBefore(input.state().now())).orElse(true);
  }

  private static Optional<Blocker> checkLoad(
      PlanInput input, ObservedMember member, Serving serving) {
    return switch (serving.load()) {
      case Probed.Known<Load>(Load load) ->
          load.outstandingRequests() <= MAX_OUTSTANDING_REQUESTS
              ? Optional.empty()
              : Optional.of(
                  loadBlocker(
                      input,
                      member,
                      "%d requests are queued".formatted(load.outstandingRequests())));
      case Probed.Unknown<Load>(String cause) ->
          Optional.of(
              loadBlocker(input, member, "the number of queued requests is unknown: " + cause));
    };
  }

  private static Blocker loadBlocker(PlanInput input, ObservedMember member, String message) {
    return Blocker.of(
        Reason.CLIENTS_SETTLING,
        input.podName(member.id()),
        ("%s; the next member restarts when at most %d requests are queued, or"
                + " %d s after the last restarted member became ready")
            .formatted(message, MAX_OUTSTANDING_REQUESTS, MAX_WAIT.toSeconds()));
  }
}
