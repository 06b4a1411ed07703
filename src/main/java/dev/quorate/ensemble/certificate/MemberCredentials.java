package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Jaas;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the content of the members' credentials Secret from the Secrets that the user provides.
 * Members mount only this copy, so a Secret that is wrong or deleted never reaches them.
 */
public final class MemberCredentials {
  private static final String KERBEROS_FIELD = "spec.sasl.kerberos.secretName";

  /** The entry with the last value of the revocation annotation that was processed. */
  private static final String REVOKED_AT = "revoked-at";

  private final Function<String, Optional<Map<String, String>>> secrets;
  private final Map<String, String> current;
  private final SortedMap<String, String> data;
  private final List<Problem> problems = new ArrayList<>();

  /** Why the Secrets that a field of the spec names cannot be used. */
  private record Problem(String field, String cause) {}

  /** Converts the data of one of the user's Secrets to entries of the copy. Both are Base64. */
  private interface Conversion {
    Map<String, String> apply(Map<String, String> source) throws GeneralSecurityException;
  }

  /**
   * What the members still use, although the spec may no longer name it.
   *
   * @param stages the stages of all pods and pod templates
   * @param clientCas whether members still serve TLS after {@code spec.tls} was removed
   */
  public record InUse(List<AuthStage> stages, boolean clientCas) {}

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
   * @param revokeAt the value of the annotation that revokes replaced Kerberos keys, or empty
   * @param running the oldest ZooKeeper release that members run
   */
  public static AuthFacts.Credentials collect(
      ResourceNames names,
      AuthSettings settings,
      Function<String, Optional<Map<String, String>>> secrets,
      InUse inUse,
      String revokeAt,
      Probed<ZooKeeperVersion> running,
      Instant now) {
    var copy =
        new MemberCredentials(secrets, secrets.apply(names.credentialsSecret()).orElse(Map.of()));
    copy.data.keySet().removeIf(key -> !isNeeded(key, settings, inUse));
    copy.addAll(settings, now);
    running.ifKnown().ifPresent(copy::checkClientCas);
    copy.addAllMemberCas(secrets.apply(names.tlsSecret()).orElse(Map.of()));
    settings.kerberos().ifPresent(kerberos -> copy.revokeAndCheckKeys(kerberos, revokeAt));
    return new AuthFacts.Credentials(
        copy.data,
        copy.data.equals(copy.current),
        settings
            .kerberos()
            .map(kerberos -> KerberosCredentials.keyVersions(kerberos.principal(), copy.data))
            .orElse(List.of()),
        copy.describeProblems(),
        copy.data.equals(copy.current) ? List.of() : copy.findRemovedClientCas());
  }

  /** A CA that was renewed with the same name and key, or moved to another Secret, stays. */
  private List<String> findRemovedClientCas() {
    var kept = data.keySet().stream().flatMap(key -> clientCas(data, key)).toList();
    return current.keySet().stream()
        .sorted()
        .flatMap(key ->
            clientCas(current, key)
                .filter(ca -> kept.stream().noneMatch(other -> isSameCa(ca, other)))
                .map(ca ->
                    "%s of Secret %s"
                        .formatted(
                            CertificateReader.subject(ca),
                            key.substring(ResourceKeys.CLIENT_CA_PREFIX.length()))))
        .toList();
  }

  private static Stream<X509Certificate> clientCas(Map<String, String> entries, String key) {
    return key.startsWith(ResourceKeys.CLIENT_CA_PREFIX)
        ? Pem.findCertificates(SecretData.decode(entries, key).orElse("")).stream()
        : Stream.empty();
  }

  private static boolean isSameCa(X509Certificate one, X509Certificate other) {
    return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
        && one.getPublicKey().equals(other.getPublicKey());
  }

  /** Returns why the operator would not pass the user's Secrets on to the members. */
  public static List<String> findRejections(
      AuthSettings settings, Function<String, Optional<Map<String, String>>> secrets, Instant now) {
    var copy = new MemberCredentials(secrets, Map.of());
    copy.addAll(settings, now);
    return copy.describeProblems();
  }

  private List<String> describeProblems() {
    return problems.stream().map(problem -> problem.field() + ": " + problem.cause()).toList();
  }

  /**
   * A revocation stays pending while the user's keytab is unusable, so that it also ends the keys
   * that the corrected keytab replaces.
   */
  private void revokeAndCheckKeys(KerberosSettings kerberos, String revokeAt) {
    boolean isUsable =
        problems.stream().noneMatch(problem -> problem.field().equals(KERBEROS_FIELD));
    if (!revokeAt.isBlank() && !revokeAt.equals(SecretData.decode(data, REVOKED_AT).orElse(""))) {
      data.putAll(KerberosCredentials.revokeReplacedKeys(data));
      if (isUsable) {
        data.putAll(SecretData.encode(Map.of(REVOKED_AT, revokeAt)));
      }
    }
    KerberosCredentials.findMissingType(kerberos.principal(), data)
        .filter(_ -> isUsable)
        .ifPresent(cause -> addProblem(KERBEROS_FIELD, kerberos.secret(), cause));
  }

  /** Members load the CAs of all Secrets as one file, so they are checked and kept together. */
  private void checkClientCas(ZooKeeperVersion running) {
    var keys =
        data.keySet().stream()
            .filter(key -> key.startsWith(ResourceKeys.CLIENT_CA_PREFIX))
            .toList();
    try {
      LockoutCheck.checkClientCas(
          keys.stream()
              .flatMap(key -> SecretData.decode(data, key).stream())
              .collect(Collectors.joining()),
          running);
    } catch (GeneralSecurityException e) {
      problems.add(new Problem("spec.tls.trustedCAs", e.getMessage()));
      keys.forEach(key -> data.compute(key, (_, _) -> current.get(key)));
    }
  }

  private void addAll(AuthSettings settings, Instant now) {
    settings
        .kerberos()
        .ifPresent(kerberos ->
            add(
                KERBEROS_FIELD,
                kerberos.secret(),
                source -> KerberosCredentials.copy(kerberos, source, current, now)));
    settings
        .clientCaSecrets()
        .forEach(secret -> add("spec.tls.trustedCAs", secret, source -> clientCa(secret, source)));
    settings
        .previousServers()
        .flatMap(AuthSettings.PreviousServers::tlsSecret)
        .ifPresent(secret ->
            add(
                "spec.adopt.members.tlsSecretName",
                secret,
                source -> previousCertificate(source, now)));
    settings
        .previousServers()
        .flatMap(AuthSettings.PreviousServers::saslSecret)
        .ifPresent(secret ->
            add("spec.adopt.members.saslSecretName", secret, MemberCredentials::previousLogin));
  }

  private static boolean isNeeded(String key, AuthSettings settings, InUse inUse) {
    var stages = inUse.stages();
    var previous = settings.previousServers();
    return switch (key) {
      case ResourceKeys.KEYTAB,
          ResourceKeys.KRB5_CONF,
          REVOKED_AT,
          KerberosCredentials.REVOKED_KEYS ->
          settings.kerberos().isPresent() || stages.stream().anyMatch(AuthStage::servesSasl);
      case ResourceKeys.PREVIOUS_MEMBER_PEM, ResourceKeys.PREVIOUS_CA ->
          previous.isPresent() || stages.stream().anyMatch(AuthStage::trustsPreviousCa);
      case ResourceKeys.PREVIOUS_LOGIN ->
          previous.isPresent() || stages.stream().anyMatch(AuthStage::acceptsPreviousLogin);
      default ->
          (inUse.clientCas() && key.startsWith(ResourceKeys.CLIENT_CA_PREFIX))
              || settings.clientCaSecrets().stream()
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
      addProblem(field, secret, e.getMessage());
    }
  }

  private void addProblem(String field, String secret, String cause) {
    problems.add(new Problem(field, "Secret %s %s".formatted(secret, cause)));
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
