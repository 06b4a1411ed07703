package dev.quorate.ensemble.planner.auth;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Determines the {@link AuthStage} of new pods. The pod template gets a stage only when it is safe,
 * because a node drain can recreate any pod from the template at any time.
 */
public final class NextAuthStage {
  private NextAuthStage() {}

  public static AuthStage of(Ensemble ensemble, ObservedState state) {
    var previous = ensemble.auth().previousServers();
    var certificate =
        previous.flatMap(AuthSettings.PreviousServers::tlsSecret).isPresent()
            ? AuthStage.PreviousCertificate.PRESENTED
            : AuthStage.PreviousCertificate.NONE;
    // The login is the only protection between servers until all of them require TLS.
    var login =
        previous.flatMap(AuthSettings.PreviousServers::saslSecret).isPresent()
                || isLoginStillNeeded(state)
            ? AuthStage.PreviousLogin.REQUIRED
            : AuthStage.PreviousLogin.NONE;
    return new AuthStage(
        sasl(ensemble, state),
        ensemble.auth().sasl().map(AuthSettings.Sasl::mechanism).orElse(""),
        step(certificate, AuthStage::certificate, ensemble, state),
        step(login, AuthStage::login, ensemble, state));
  }

  /** Returns whether pods from before the adoption still exist. */
  public static boolean hasPreviousServers(Ensemble ensemble, ObservedState state) {
    return ensemble.names().isAdopted() && state.pods().anyMatch(pod -> pod.revision().isEmpty());
  }

  private static boolean isLoginStillNeeded(ObservedState state) {
    return state.authStages().stream()
            .anyMatch(stage -> stage.login() == AuthStage.PreviousLogin.REQUIRED)
        && Stream.concat(state.pods().map(PodFacts::tls), state.templateTlsStages())
            .anyMatch(tls -> tls != TlsStage.REQUIRED);
  }

  private static AuthStage.Sasl sasl(Ensemble ensemble, ObservedState state) {
    return ensemble
        .auth()
        .sasl()
        .map(sasl ->
            sasl.required() && mayRequireLogin(ensemble, state)
                ? AuthStage.Sasl.REQUIRED
                : AuthStage.Sasl.ACCEPTED)
        .orElse(AuthStage.Sasl.OFF);
  }

  /**
   * Clients cannot have a login before all members accept one, so a running ensemble never goes
   * from Off to Required in one step.
   */
  private static boolean mayRequireLogin(Ensemble ensemble, ObservedState state) {
    var stages = state.authStages();
    if (stages.isEmpty()
        || stages.stream().allMatch(NextAuthStage::requiresLogin)
        || state.templateAuthStages().anyMatch(NextAuthStage::requiresLogin)) {
      return true;
    }
    return stages.stream().allMatch(AuthStage::servesSasl)
        && state.isFullyHealthy()
        && SaslClientCheck.findClientsWithoutLogin(ensemble, state).isEmpty();
  }

  private static boolean requiresLogin(AuthStage stage) {
    return stage.sasl() == AuthStage.Sasl.REQUIRED;
  }

  /**
   * Moves towards the target, and stays within one stage of every server. A step starts only when
   * all members are serving.
   */
  private static <T extends Enum<T>> T step(
      T target, Function<AuthStage, T> part, Ensemble ensemble, ObservedState state) {
    var stages = state.authStages().stream().map(part).toList();
    if (stages.isEmpty()) {
      return target;
    }
    var lowest = Collections.min(stages);
    var highest = Collections.max(stages);
    if (hasPreviousServers(ensemble, state)) {
      // These servers have no annotations, but they are at the last stage.
      return Collections.max(List.of(target, highest));
    }
    if (lowest == highest && !state.isFullyHealthy()) {
      return lowest;
    }
    var all = List.of(target.getDeclaringClass().getEnumConstants());
    int atMost = Math.min(all.indexOf(target), all.indexOf(lowest) + 1);
    return all.get(Math.max(atMost, all.indexOf(highest) - 1));
  }
}
