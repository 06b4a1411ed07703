package dev.quorate.ensemble.validation;

import dev.quorate.api.AdoptSpec;
import dev.quorate.api.KerberosNames;
import dev.quorate.api.KerberosSpec;
import dev.quorate.api.SaslClients;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.ensemble.validation.rule.SaslRules;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.AuthToLocalRule;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;

/**
 * Converts the fields for authentication to {@link AuthSettings}. The user's Secrets are read
 * before the spec is validated, so invalid values are skipped.
 */
public final class AuthMapper {
  private AuthMapper() {}

  public static AuthSettings toAuth(ZookeeperClusterSpec spec, ObjectMeta metadata) {
    if (spec == null) {
      return AuthSettings.NONE;
    }
    var adopt = Optional.ofNullable(spec.adopt());
    return new AuthSettings(
        Optional.ofNullable(spec.sasl())
            .map(sasl ->
                new AuthSettings.Sasl(
                    sasl.clients() == SaslClients.REQUIRED,
                    Optional.ofNullable(sasl.kerberos()).flatMap(AuthMapper::kerberos))),
        SaslRules.isForced(metadata),
        SaslRules.trustedCaSecrets(spec)
            .flatMap(name -> SaslRules.secretName(name).stream())
            .distinct()
            .sorted()
            .toList(),
        adopt
            .map(AdoptSpec::members)
            .map(members ->
                new AuthSettings.PreviousServers(
                    SaslRules.secretName(members.tlsSecretName()),
                    SaslRules.secretName(members.saslSecretName()))),
        adopt.map(AdoptSpec::tlsClientPort).stream().mapToInt(port -> port).findFirst(),
        adopt.stream()
            .flatMap(adoption -> OriginRules.strippedValues(adoption.logins()))
            .distinct()
            .toList());
  }

  private static Optional<KerberosSettings> kerberos(KerberosSpec spec) {
    var names = SpecValues.orDefault(spec.names(), KerberosNames.SHORT);
    var rules =
        SaslRules.rules(spec).flatMap(rule -> AuthToLocalRule.parse(rule).stream()).toList();
    return KerberosPrincipal.parse(spec.principal())
        .flatMap(principal ->
            SaslRules.secretName(spec.secretName())
                .map(secret -> new KerberosSettings(principal, secret, names, rules)));
  }
}
