package dev.quorate.ensemble.planner.auth;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the connected clients that a change of the SASL stage would lock out. Members that require
 * SASL close sessions without a login, and a client with a login fails permanently on a member
 * without SASL.
 */
public final class SaslClientCheck {
  private static final int MAX_NAMES = 10;

  private SaslClientCheck() {}

  /**
   * A restart gate. It repeats the check before each restart, because clients may have connected
   * since the first one.
   */
  public static Optional<Blocker> findBlocker(PlanInput input, MemberId next) {
    var current = input.pod(next).map(pod -> pod.settings().auth().sasl());
    return switch (input.topology().auth().sasl()) {
      case REQUIRED ->
          current
              .filter(AuthStage.Sasl.ACCEPTED::equals)
              .flatMap(_ -> findClientsWithoutLogin(input.ensemble(), input.state()));
      case OFF ->
          current
              .filter(stage -> stage != AuthStage.Sasl.OFF)
              .flatMap(_ -> findClientsWithLogin(input.ensemble(), input.state()));
      case ACCEPTED -> Optional.empty();
    };
  }

  static Optional<Blocker> findClientsWithoutLogin(Ensemble ensemble, ObservedState state) {
    return describe(ensemble, state, AuthFacts.Sessions::withoutLogin)
        .map(clients ->
            Blocker.of(
                Reason.CLIENTS_WITHOUT_LOGIN,
                "requiring SASL would disconnect clients without a login: %s. Restart them with a login, or set spec.sasl.clients to Accepted. %s"
                    .formatted(clients, forceHint(ensemble))));
  }

  static Optional<Blocker> findClientsWithLogin(Ensemble ensemble, ObservedState state) {
    return describe(ensemble, state, AuthFacts.Sessions::withLogin)
        .map(clients ->
            Blocker.of(
                Reason.CLIENTS_WITH_LOGIN,
                "clients with a login would fail permanently without SASL: %s. Restore spec.sasl with clients: Accepted, and restart them without a login first. %s"
                    .formatted(clients, forceHint(ensemble))));
  }

  /**
   * Unknown is unsafe (invariant I2). Without a quorum, no client has a session, but all of them
   * will come back.
   */
  private static Optional<String> describe(
      Ensemble ensemble,
      ObservedState state,
      Function<AuthFacts.Sessions, AuthFacts.Clients> group) {
    if (ensemble.auth().forceSaslChange()) {
      return Optional.empty();
    }
    if (!state.quorum().isAvailable()
        && state.pods().allMatch(pod -> pod.settings().auth().servesSasl())) {
      return Optional.of("the clients are unknown while there is no quorum");
    }
    var sessions = state.auth().sessions();
    var found =
        sessions.values().stream().flatMap(member -> member.ifKnown().stream()).map(group).toList();
    int count = found.stream().mapToInt(AuthFacts.Clients::sessions).sum();
    if (count > 0) {
      return Optional.of(
          "%d %s from %s"
              .formatted(
                  count,
                  count == 1 ? "session" : "sessions",
                  found.stream()
                      .flatMap(clients -> clients.names().stream())
                      .distinct()
                      .sorted()
                      .limit(MAX_NAMES)
                      .collect(Collectors.joining(", "))));
    }
    return sessions.entrySet().stream()
        .flatMap(member ->
            member.getValue() instanceof Probed.Unknown<?>(String cause)
                ? Stream.of(
                    "the clients of %s are unknown, because %s"
                        .formatted(ensemble.names().pod(member.getKey()), cause))
                : Stream.empty())
        .findFirst();
  }

  private static String forceHint(Ensemble ensemble) {
    return "To continue anyway: "
        + ShellLine.format(
            "kubectl annotate zkc %s -n %s %s=true %s",
            ensemble.names().cluster(),
            ensemble.names().namespace(),
            Labels.FORCE_SASL_CHANGE,
            Labels.FLUX_FIELD_MANAGER_OPTION);
  }
}
