package dev.quorate.ensemble.planner.auth;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.planner.adoption.AdoptionPlanner;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.AuthStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds why the desired pod template must not be applied: a member that started from it would lock
 * out clients or other members.
 */
public final class AuthPreconditions {
  private AuthPreconditions() {}

  public static List<Blocker> findBlockers(PlanInput input) {
    return checkCredentials(input)
        .or(() -> checkMechanism(input))
        .or(() -> checkSaslRemoval(input))
        .or(() -> checkPreviousLogins(input))
        .or(() -> checkPreviousServerCertificate(input))
        .stream()
        .toList();
  }

  private static Optional<Blocker> checkCredentials(PlanInput input) {
    var credentials = input.state().auth().credentials();
    var settings = input.ensemble().auth();
    var stage = input.topology().auth();
    var needed = new ArrayList<String>();
    settings
        .clientCaSecrets()
        .forEach(secret -> needed.add(ResourceKeys.CLIENT_CA_PREFIX + secret));
    if (stage.trustsPreviousCa()) {
      needed.add(ResourceKeys.PREVIOUS_MEMBER_PEM);
    }
    if (stage.acceptsPreviousLogin()) {
      needed.add(ResourceKeys.PREVIOUS_LOGIN);
    }
    boolean lacksKeys = settings.kerberos().isPresent() && credentials.keyVersions().isEmpty();
    if (!lacksKeys && credentials.data().keySet().containsAll(needed)) {
      return Optional.empty();
    }
    return Optional.of(
        Blocker.of(
            Reason.CREDENTIALS_INVALID,
            credentials.problems().isEmpty()
                ? "Secret %s has lost the credentials of the previous servers, which members still use; set spec.adopt.members again until it is restored"
                    .formatted(input.names().credentialsSecret())
                : String.join(". ", credentials.problems())));
  }

  /**
   * Members with different mechanisms would give the same client a different identity, or reject
   * it.
   */
  private static Optional<Blocker> checkMechanism(PlanInput input) {
    var desired = input.topology().auth();
    return input.state().authStages().stream()
        .filter(stage ->
            desired.servesSasl()
                && stage.servesSasl()
                && !stage.mechanism().equals(desired.mechanism()))
        .findFirst()
        .map(stage ->
            Blocker.of(
                Reason.INVALID_SPEC,
                "spec.sasl.kerberos: cannot change from %s to %s while members have SASL; revert the change, or remove spec.sasl and wait until all members have restarted"
                    .formatted(stage.mechanism(), desired.mechanism())));
  }

  private static Optional<Blocker> checkSaslRemoval(PlanInput input) {
    boolean removesSasl =
        !input.topology().auth().servesSasl()
            && input.state().templateAuthStages().anyMatch(AuthStage::servesSasl);
    return removesSasl
        ? SaslClientCheck.findClientsWithLogin(input.ensemble(), input.state())
        : Optional.empty();
  }

  private static Optional<Blocker> checkPreviousLogins(PlanInput input) {
    var missing =
        input.ensemble().auth().previousLogins().stream()
            .filter(login -> !input.state().auth().loginOwners().containsKey(login))
            .toList();
    return missing.isEmpty() || !AdoptionPlanner.isPending(input.ensemble(), input.state())
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.ADOPTING,
                "waiting for a ZookeeperUser of type Sasl for each login in spec.adopt.logins; create one with spec.login and spec.passwordSecretName, or check its status, for: "
                    + String.join(", ", missing)));
  }

  /**
   * Members would present the operator's certificate instead, which the existing clients do not
   * trust.
   */
  private static Optional<Blocker> checkPreviousServerCertificate(PlanInput input) {
    if (input.ensemble().auth().previousTlsPort().isEmpty()
        || !AdoptionPlanner.isPending(input.ensemble(), input.state())) {
      return Optional.empty();
    }
    var cause =
        switch (input.state().tls().externalCertificate()) {
          case ExternalCertificate.Usable _ -> Optional.<String>empty();
          case ExternalCertificate.NotRequested _ ->
              Optional.of(
                  "is required with spec.adopt.tlsClientPort; set secretName to a Secret with the previous certificate");
          case ExternalCertificate.Pending(var detail) -> Optional.of(detail);
          case ExternalCertificate.Unavailable(var detail) -> Optional.of(detail);
          case ExternalCertificate.Unusable(var detail) -> Optional.of(detail);
        };
    return cause.map(text -> Blocker.of(Reason.ADOPTION_HELD, "spec.tls.certificate: " + text));
  }
}
