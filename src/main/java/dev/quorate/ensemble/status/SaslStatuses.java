package dev.quorate.ensemble.status;

import dev.quorate.api.SaslStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes {@code status.sasl}. */
final class SaslStatuses {
  private SaslStatuses() {}

  /** While the spec is invalid, the members keep their settings, and so does the status. */
  static Optional<SaslStatus> of(ConditionInput input, ZookeeperClusterStatus previous) {
    return input
        .ensemble()
        .map(ensemble -> of(ensemble, input.state()))
        .orElseGet(() -> Optional.ofNullable(previous).map(ZookeeperClusterStatus::sasl));
  }

  private static Optional<SaslStatus> of(Ensemble ensemble, ObservedState state) {
    var stages = state.authStages();
    var mechanism =
        stages.stream()
            .filter(AuthStage::servesSasl)
            .map(AuthStage::mechanism)
            .findFirst()
            .or(() -> ensemble.auth().sasl().map(AuthSettings.Sasl::mechanism));
    var stage =
        state
            .pods()
            .map(pod -> pod.settings().auth().sasl())
            .min(Comparator.naturalOrder())
            .orElse(AuthStage.Sasl.OFF);
    var principal = ensemble.auth().kerberos().map(KerberosSettings::principal);
    return mechanism.map(name ->
        new SaslStatus(
            stage.text(),
            name.replaceFirst("/.*", ""),
            principal.map(KerberosPrincipal::toString).orElse(null),
            principal.map(_ -> state.auth().credentials().keyVersions()).orElse(null),
            principal
                .map(own ->
                    hosts(ensemble).map(host -> own.withHost(host).toString()).distinct().toList())
                .orElse(null)));
  }

  /**
   * Returns the names that clients are given, and those that a reverse lookup of a member's address
   * returns.
   */
  private static Stream<String> hosts(Ensemble ensemble) {
    var names = ensemble.names();
    var services =
        Stream.concat(
                Stream.of(names.endpoint()), ensemble.voterIds().stream().map(names::endpoint))
            .map(endpoint -> endpoint.substring(0, endpoint.lastIndexOf(':')));
    var pods =
        Stream.concat(ensemble.voterIds().stream(), ensemble.observerIds().stream())
            .map(id -> names.pod(id) + "." + names.membersDomain());
    var external = ensemble.access().clientService().externalHosts();
    return Stream.of(services, pods, external).flatMap(hosts -> hosts);
  }
}
