package dev.quorate.tenant.user.plan;

import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.runtime.resource.SpecTypeErrors;
import java.util.Optional;

/** Checks the spec of a user, and that its ensemble accepts that type of user. */
public final class UserSpecCheck {

  private UserSpecCheck() {}

  /** Returns what is wrong with the spec, whatever the ensemble is. */
  public static Optional<ConditionValue> findViolation(ZookeeperUser user) {
    var spec = user.getSpec();
    if (spec != null && spec.unreadable() != null) {
      return SpecTypeErrors.toCondition(spec.unreadable());
    }
    if (spec == null || spec.type() == null) {
      return invalidType(
          "is required; set it to Certificate, Sasl, or Password for plaintext connections");
    }
    if (spec.type() != UserType.SASL
        && (spec.login() != null || spec.passwordSecretName() != null)) {
      return Optional.of(
          ConditionValue.invalidSpec(
              "spec.%s: is only used with spec.type Sasl; remove it, or set spec.type to Sasl"
                  .formatted(spec.login() == null ? "passwordSecretName" : "login")));
    }
    return Optional.empty();
  }

  /** Returns why a user of this type must not get credentials now. */
  static Optional<ConditionValue> findTypeBlocker(UserType type, CachedEnsemble cached) {
    return switch (type) {
      case PASSWORD -> checkPassword(cached);
      case CERTIFICATE -> checkCertificate(cached);
      case SASL -> checkKerberosPrincipal(cached);
    };
  }

  /** Returns whether the ensemble can give credentials to a user of this type now. */
  static boolean isAccepted(ZookeeperUserSpec user, CachedEnsemble cached) {
    var type = user.type();
    return type != null
        && (type != UserType.SASL || cached.ensemble().auth().sasl().isPresent())
        && findTypeBlocker(type, cached).isEmpty();
  }

  private static Optional<ConditionValue> checkPassword(CachedEnsemble cached) {
    var ensemble = cached.ensemble();
    var cluster = ensemble.names().qualifiedName();
    if (ensemble.auth().sasl().filter(AuthSettings.Sasl::required).isPresent()) {
      return invalidType(
          "ZookeeperCluster %s requires SASL or a client certificate; set spec.type to Sasl"
              .formatted(cluster));
    }
    if (ensemble.tls().filter(TlsSettings::required).isPresent()) {
      return invalidType(
          "ZookeeperCluster %s requires a client certificate (mTLS); set spec.type to Certificate"
              .formatted(cluster));
    }
    if (cached.topology().security().has(Security.Flag.TLS_ONLY_MEMBER)) {
      return Optional.of(cached.waitForRestart("without requiring a client certificate"));
    }
    return cached.running().requiresLogin()
        ? Optional.of(cached.waitForRestart("without requiring SASL"))
        : Optional.empty();
  }

  private static Optional<ConditionValue> checkCertificate(CachedEnsemble cached) {
    var cluster = cached.ensemble().names().qualifiedName();
    if (cached.ensemble().tls().isEmpty()) {
      return invalidType(
          ("Certificate requires TLS, which is not enabled in ZookeeperCluster %s;"
                  + " set spec.tls there, or set spec.type to Password")
              .formatted(cluster));
    }
    return cached.acceptsTlsClients()
        ? Optional.empty()
        : Optional.of(
            ConditionValue.ofFalse(
                Reason.WAITING_FOR_CLUSTER,
                "waiting for the members of ZookeeperCluster %s to finish enabling TLS"
                    .formatted(cluster)));
  }

  /** The user's Secret names the principal, and a member rejects tickets for a different one. */
  private static Optional<ConditionValue> checkKerberosPrincipal(CachedEnsemble cached) {
    return cached
        .ensemble()
        .auth()
        .kerberos()
        .map(kerberos -> kerberos.principal().toString())
        .filter(
            desired -> !cached.running().kerberosPrincipals().stream().allMatch(desired::equals))
        .map(desired -> cached.waitForRestart("with the Kerberos principal " + desired));
  }

  private static Optional<ConditionValue> invalidType(String problem) {
    return Optional.of(ConditionValue.invalidSpec("spec.type: " + problem));
  }
}
