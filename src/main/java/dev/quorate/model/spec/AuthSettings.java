package dev.quorate.model.spec;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The settings of an ensemble that authenticate clients and previous servers, apart from the
 * operator's own certificates.
 *
 * @param sasl the SASL settings; empty if clients cannot log in with SASL
 * @param forceSaslChange whether to change the SASL stage even if that locks out connected clients
 * @param clientCaSecrets the Secrets with additional CAs of client certificates
 * @param previousServers how the servers of an adopted ensemble authenticate each other; empty if
 *     the members need not be compatible with them
 * @param previousTlsPort the port on which the servers of an adopted ensemble accepted TLS
 * @param previousLogins the DIGEST-MD5 logins that the servers of an adopted ensemble accepted
 */
public record AuthSettings(
    Optional<Sasl> sasl,
    boolean forceSaslChange,
    List<String> clientCaSecrets,
    Optional<PreviousServers> previousServers,
    OptionalInt previousTlsPort,
    List<String> previousLogins) {
  public static final AuthSettings NONE =
      new AuthSettings(
          Optional.empty(), false, List.of(), Optional.empty(), OptionalInt.empty(), List.of());

  /**
   * The SASL settings.
   *
   * @param required whether sessions without a login are closed
   * @param kerberos empty for DIGEST-MD5
   */
  public record Sasl(boolean required, Optional<KerberosSettings> kerberos) {
    public static final String DIGEST_MD5 = "DIGEST-MD5";
    public static final String KERBEROS = "Kerberos";

    /** Returns the settings that decide who a client is. All members must have the same. */
    public String mechanism() {
      return kerberos.map(settings -> KERBEROS + "/" + settings.namesKeyword()).orElse(DIGEST_MD5);
    }
  }

  /** The names of the Secrets with the certificate and the login of the previous servers. */
  public record PreviousServers(Optional<String> tlsSecret, Optional<String> saslSecret) {}

  public AuthSettings {
    clientCaSecrets = List.copyOf(clientCaSecrets);
    previousLogins = List.copyOf(previousLogins);
  }

  public Optional<KerberosSettings> kerberos() {
    return sasl.flatMap(Sasl::kerberos);
  }

  /** Returns the names of the user's Secrets from which the operator copies credentials. */
  public List<String> sourceSecrets() {
    return Stream.of(
            clientCaSecrets.stream(),
            kerberos().map(KerberosSettings::secret).stream(),
            previousServers.flatMap(PreviousServers::tlsSecret).stream(),
            previousServers.flatMap(PreviousServers::saslSecret).stream())
        .flatMap(names -> names)
        .distinct()
        .toList();
  }

  /** Returns a copy that does not wait for clients. */
  AuthSettings withoutDelays() {
    return new AuthSettings(
        sasl, true, clientCaSecrets, previousServers, previousTlsPort, previousLogins);
  }
}
