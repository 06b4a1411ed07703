package dev.quorate.tenant.credential.sasl;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.model.Jaas;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.tenant.credential.UserIdentity;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;

/**
 * The validated login of a ZookeeperUser of type Sasl.
 *
 * @param aclName the name in ACLs
 * @param login the DIGEST-MD5 login, or the Kerberos principal
 */
public record SaslUserSpec(String aclName, String login) {
  public static Optional<String> text(String field) {
    return Optional.ofNullable(field).map(String::strip).filter(value -> !value.isEmpty());
  }

  /**
   * Only the ensemble's namespace can choose a login. Otherwise any admitted namespace could claim
   * the znodes of a different client.
   */
  public static SaslUserSpec of(ZookeeperUser user, Ensemble ensemble)
      throws LoginRejectedException {
    var names = ensemble.names();
    if (ensemble.auth().sasl().isEmpty()) {
      throw LoginRejectedException.invalidSpec(
          "spec.type: Sasl is not enabled in ZookeeperCluster %s; set spec.sasl there, or use a different type"
              .formatted(names.qualifiedName()));
    }
    var chosen = text(user.getSpec().login());
    var kerberos = ensemble.auth().kerberos();
    if ((chosen.isPresent() || kerberos.isPresent())
        && !user.getMetadata().getNamespace().equals(names.namespace())) {
      throw LoginRejectedException.invalidSpec(
          ("spec.login: only a ZookeeperUser in the namespace of the ZookeeperCluster can have a chosen login or a Kerberos principal;"
                  + " create this user in namespace %s")
              .formatted(names.namespace()));
    }
    if (kerberos.isPresent()) {
      return ofPrincipal(user, chosen.orElse(""), kerberos.get());
    }
    var login = chosen.orElseGet(() -> UserIdentity.nameOf(ResourceID.fromResource(user)));
    var problem = Jaas.findLoginProblem(login);
    if (problem.isPresent()) {
      throw LoginRejectedException.invalidSpec(
          "spec.login: %s %s; use a different login"
              .formatted(MessageValues.quote(login), problem.get()));
    }
    if (ensemble.auth().previousLogins().contains(login)
        && !user.getMetadata().getNamespace().equals(names.namespace())) {
      throw LoginRejectedException.invalidSpec(
          "metadata.name: the login %s belongs to a client of the adopted ensemble; use a different name"
              .formatted(login));
    }
    return new SaslUserSpec(login, login);
  }

  private static SaslUserSpec ofPrincipal(
      ZookeeperUser user, String text, KerberosSettings kerberos) throws LoginRejectedException {
    if (text(user.getSpec().passwordSecretName()).isPresent()) {
      throw LoginRejectedException.invalidSpec(
          "spec.passwordSecretName: is not used with Kerberos; remove it, and give the application a keytab");
    }
    var realm = kerberos.principal().realm();
    var principal =
        KerberosPrincipal.parse(text.contains("@") ? text : text + "@" + realm)
            .orElseThrow(() ->
                LoginRejectedException.invalidSpec(
                    "spec.login: %s is not a Kerberos principal; use a value such as hbase/host@%s"
                        .formatted(MessageValues.quote(text), realm)));
    var aclName = kerberos.aclNameOf(principal);
    if (aclName.equals(Jaas.SUPERUSER)) {
      throw LoginRejectedException.invalidSpec(
          "spec.login: members would know %s as super, which bypasses all ACLs; use a different principal"
              .formatted(principal));
    }
    return new SaslUserSpec(aclName, principal.toString());
  }
}
