package dev.quorate.zookeeper.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials with which a ZooKeeper session is opened: the superuser or anonymous, optionally
 * with a TLS client certificate.
 */
public sealed interface Login {

  /** Returns the certificate to present to servers that use TLS. */
  Optional<ClientCertificate> certificate();

  /** Returns what the session sends with the {@code digest} scheme. */
  Optional<byte[]> digestCredentials();

  /**
   * The user who bypasses all ACLs. Every member has the digest of the password; the password
   * itself is sent over the connection.
   */
  record Superuser(String password, Optional<ClientCertificate> certificate) implements Login {
    /** Reads the password from the data of a Secret; empty if it is not there. */
    public static Optional<Superuser> of(Map<String, String> secret) {
      return of(secret, Map.of());
    }

    /**
     * Reads the password and the operator's certificate.
     *
     * @param certificates the data of the certificate Secret; empty if there is none
     */
    public static Optional<Superuser> of(
        Map<String, String> secret, Map<String, String> certificates) {
      return SecretData.decode(secret, ResourceKeys.PASSWORD)
          .map(password -> new Superuser(password, ClientCertificate.ofOperator(certificates)));
    }

    @Override
    public Optional<byte[]> digestCredentials() {
      return Optional.of(("super:" + password).getBytes(UTF_8));
    }

    @Override
    public String toString() {
      return "Superuser[password=…]";
    }
  }

  /**
   * An unauthenticated client, with the permissions of any client that can reach the port.
   *
   * @param admission the superuser's password, with which members that require SASL admit the
   *     session without granting it permissions
   */
  record Anonymous(Optional<ClientCertificate> certificate, Optional<String> admission)
      implements Login {
    /** Creates a login for members that do not require SASL. */
    public Anonymous(Optional<ClientCertificate> certificate) {
      this(certificate, Optional.empty());
    }

    @Override
    public Optional<byte[]> digestCredentials() {
      return admission.map(password -> ("guest:" + password).getBytes(UTF_8));
    }

    @Override
    public String toString() {
      return "Anonymous[…]";
    }

    /** Creates a login without a TLS certificate. */
    public Anonymous() {
      this(Optional.empty());
    }
  }
}
