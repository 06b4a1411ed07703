package dev.quorate.cli.adopt.source;

import dev.quorate.api.KerberosNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The keys and logins of a source, as the data of Secrets in Base64. A part is empty if the source
 * does not use it.
 *
 * @param serverCertificate what the servers present to clients
 * @param clientCas the CAs of client certificates
 * @param memberCertificate what the servers present to each other, and the CAs that they trust
 * @param memberLogin the DIGEST-MD5 login between the servers
 * @param passwords the DIGEST-MD5 passwords of clients by login, as plain text
 * @param problems why members cannot take these credentials over, each with its remedy
 */
public record SourceCredentials(
    Optional<Map<String, String>> serverCertificate,
    Optional<Map<String, String>> clientCas,
    Optional<Map<String, String>> memberCertificate,
    Optional<Map<String, String>> memberLogin,
    Optional<SortedMap<String, String>> passwords,
    Optional<Kerberos> kerberos,
    List<String> problems) {
  public static final SourceCredentials NONE = unusable(List.of());

  /**
   * How the servers authenticate clients with Kerberos.
   *
   * @param files the keytab and krb5.conf
   */
  public record Kerberos(
      String principal, KerberosNames names, List<String> rules, Map<String, String> files) {
    @Override
    public String toString() {
      return principal;
    }
  }

  static SourceCredentials unusable(List<String> problems) {
    return new SourceCredentials(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        problems);
  }

  /** Returns whether clients can log in with SASL. */
  public boolean hasSasl() {
    return passwords.isPresent() || kerberos.isPresent();
  }

  /** Returns whether the members need TLS, which also replaces a login between the servers. */
  public boolean needsTls() {
    return serverCertificate.isPresent()
        || memberCertificate.isPresent()
        || memberLogin.isPresent();
  }

  /** Names the first part in which a different server differs. */
  Optional<String> findDifference(SourceCredentials other) {
    if (!serverCertificate.equals(other.serverCertificate) || !clientCas.equals(other.clientCas)) {
      return Optional.of("key stores or trust stores for clients");
    }
    if (!memberCertificate.equals(other.memberCertificate)) {
      return Optional.of("key stores or trust stores for other servers");
    }
    if (!kerberos.equals(other.kerberos)) {
      return Optional.of("Kerberos principals, keytabs or settings");
    }
    return Optional.of("logins or passwords")
        .filter(_ -> !passwords.equals(other.passwords) || !memberLogin.equals(other.memberLogin));
  }

  @Override
  public String toString() {
    return "SourceCredentials" + problems;
  }
}
