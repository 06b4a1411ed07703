package dev.quorate.ensemble.lookup;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.ServerConfig;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.spec.Ensemble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the members' pods were started with. It differs from the spec while a rolling restart waits
 * or runs.
 *
 * @param enforcesQuotas whether every pod is known to enforce hard quotas
 * @param requiresLogin whether any pod rejects clients without SASL or a certificate
 * @param kerberosPrincipals the principals that pods are known to have
 * @param hasPreviousSuperuserPassword whether a member rejects the password in the Secret
 */
public record RunningSettings(
    boolean enforcesQuotas,
    boolean requiresLogin,
    Set<String> kerberosPrincipals,
    boolean hasPreviousSuperuserPassword,
    AccessEnforcement access) {

  public RunningSettings {
    kerberosPrincipals = Set.copyOf(kerberosPrincipals);
  }

  static RunningSettings of(Ensemble ensemble, ObservedState state) {
    var configs = state.pods().map(state::configOf).toList();
    return new RunningSettings(
        configs.stream()
            .allMatch(config -> config.filter(ServerConfig::enforcesQuotas).isPresent()),
        state.pods().anyMatch(pod -> pod.settings().auth().sasl() == AuthStage.Sasl.REQUIRED),
        configs.stream()
            .flatMap(config -> config.flatMap(ServerConfig::kerberosPrincipal).stream())
            .collect(Collectors.toSet()),
        !state.superuser().outdatedMembers().isEmpty(),
        AccessEnforcement.of(ensemble, state));
  }
}
