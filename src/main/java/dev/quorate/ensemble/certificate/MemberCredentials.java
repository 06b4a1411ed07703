package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.model.AuthSettings;
import dev.quorate.model.AuthStage;
import dev.quorate.model.Jaas;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.ResourceNames;
import dev.quorate.model.SecretData;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Computes the content of the members' credentials Secret from the Secrets that the user provides.
 * Members mount only this copy, so a Secret that is wrong or deleted never reaches them.
 */
public final class MemberCredentials {
  private final Function<String, Optional<Map<String, String>>> secrets;
  private final Map<String, String> current;
  private final SortedMap<String, String> data;
  private final List<String> problems = new ArrayList<>();

  /** Converts the data of one of the user's Secrets to entries of the copy. Both are Base64. */
  private interface Conversion {
    Map<String, String> apply(Map<String, String> source) throws GeneralSecurityException;
  }

  private MemberCredentials(
      Function<String, Optional<Map<String, String>>> secrets, Map<String, String> current) {
    this.secrets = secrets;
    this.current = current;
    this.data = new TreeMap<>(current);
  }

  /**
   * Returns the desired content.
   *
   * @param secrets returns the data of a Secret by its name
   * @param stages the stages of all pods and pod templates; an entry stays while one of them needs
   *     it
   */
  public static AuthFacts.Credentials collect(
      ResourceNames names,
      AuthSettings settings,
      Function<String, Optional<Map<String, String>>> secrets,
      List<AuthStage> stages,
      Instant now) {
    var copy =
        new MemberCredentials(secrets, secrets.apply(names.credentialsSecret()).orElse(Map.of()));
    copy.data.keySet().removeIf(key -> !isNeeded(key, settings, stages));
    settings
        .kerberos()
        .ifPresent(kerberos ->
            copy.add(
                "spec.sasl.kerberos.secretName",
                kerberos.secret(),
                source -> KerberosCredentials.copy(kerberos, source, copy.current, now)));
    settings
        .clientCaSecrets()
        .forEach(
            secret -> copy.add("spec.tls.trustedCAs", secret, source -> clientCa(secret, source)));
    settings
        .previousServers()
        .flatMap(AuthSettings.PreviousServers::tlsSecret)
        .ifPresent(secret ->
            copy.add(
                "spec.adopt.members.tlsSecretName",
                secret,
                source -> previousCertificate(source, now)));
    settings
        .previousServers()
        .flatMap(AuthSettings.PreviousServers::saslSecret)
        .ifPresent(secret ->
            copy.add(
                "spec.adopt.members.saslSecretName", secret, MemberCredentials::previousLogin));
    copy.addAllMemberCas(secrets.apply(names.tlsSecret()).orElse(Map.of()));
    return new AuthFacts.Credentials(
        copy.data,
        copy.data.equals(copy.current),
        settings
            .kerberos()
            .map(kerberos -> KerberosCredentials.keyVersions(kerberos.principal(), copy.data))
            .orElse(List.of()),
        copy.problems);
  }

  private static boolean isNeeded(String key, AuthSettings settings, List<AuthStage> stages) {
    var previous = settings.previousServers();
    return switch (key) {
      case ResourceKeys.KEYTAB, ResourceKeys.KRB5_CONF ->
          settings.kerberos().isPresent() || stages.stream().anyMatch(AuthStage::servesSasl);
      case ResourceKeys.PREVIOUS_MEMBER_PEM, ResourceKeys.PREVIOUS_CA ->
          previous.isPresent() || stages.stream().anyMatch(AuthStage::trustsPreviousCa);
      case ResourceKeys.PREVIOUS_LOGIN ->
          previous.isPresent() || stages.stream().anyMatch(AuthStage::acceptsPreviousLogin);
      default ->
          settings.clientCaSecrets().stream()
              .anyMatch(secret -> key.equals(ResourceKeys.CLIENT_CA_PREFIX + secret));
    };
  }

  private void add(String field, String secret, Conversion conversion) {
    try {
      data.putAll(
          conversion.apply(
              secrets
                  .apply(secret)
                  .orElseThrow(() ->
                      new GeneralSecurityException(
                          "does not exist; create it in the namespace of the ZookeeperCluster"))));
    } catch (GeneralSecurityException e) {
      problems.add("%s: Secret %s %s".formatted(field, secret, e.getMessage()));
    }
  }

  private void addAllMemberCas(Map<String, String> tlsSecret) {
    SecretData.decode(data, ResourceKeys.PREVIOUS_CA)
        .map(
            previous -> previous + SecretData.decode(tlsSecret, ResourceKeys.MEMBERS_CA).orElse(""))
        .ifPresent(cas -> data.putAll(SecretData.encode(Map.of(ResourceKeys.ALL_MEMBER_CAS, cas))));
  }

  private static Map<String, String> clientCa(String secret, Map<String, String> source)
      throws GeneralSecurityException {
    try {
      var cas = Pem.parseCertificates(SecretData.decode(source, ResourceKeys.TLS_CA).orElse(""));
      if (cas.isEmpty()) {
        throw new GeneralSecurityException("no certificate");
      }
      return SecretData.encode(
          Map.of(
              ResourceKeys.CLIENT_CA_PREFIX + secret,
              cas.stream().map(Pem::encode).collect(Collectors.joining())));
    } catch (GeneralSecurityException e) {
      throw new GeneralSecurityException(
          "has no readable ca.crt; store the CA certificates under that key as PEM", e);
    }
  }

  private static Map<String, String> previousCertificate(Map<String, String> source, Instant now)
      throws GeneralSecurityException {
    try {
      var certificate = ExternalServerCertificate.read(SecretData.decodeAll(source), now);
      return SecretData.encode(
          Map.of(
              ResourceKeys.PREVIOUS_MEMBER_PEM,
              certificate.pem(),
              ResourceKeys.PREVIOUS_CA,
              certificate.caPem()));
    } catch (GeneralSecurityException e) {
      throw new GeneralSecurityException("cannot be used: " + e.getMessage(), e);
    }
  }

  private static Map<String, String> previousLogin(Map<String, String> source)
      throws GeneralSecurityException {
    var login = SecretData.decode(source, ResourceKeys.USERNAME).orElse("").strip();
    var password =
        SecretData.decode(source, ResourceKeys.PASSWORD).map(SecretData::withoutLineEnd).orElse("");
    var problem =
        Jaas.findPasswordProblem(login)
            .map(cause -> "has a username that " + cause)
            .or(() ->
                Jaas.findPasswordProblem(password).map(cause -> "has a password that " + cause));
    if (problem.isPresent()) {
      throw new GeneralSecurityException(
          problem.get()
              + "; store the login of the previous servers under the keys username and password");
    }
    return SecretData.encode(
        Map.of(
            ResourceKeys.PREVIOUS_LOGIN,
            Jaas.section("QuorumServer", Jaas.DIGEST_MODULE, Map.of("user_" + login, password))
                + Jaas.section(
                    "QuorumLearner",
                    Jaas.DIGEST_MODULE,
                    Map.of("username", login, "password", password))));
  }
}
