package dev.quorate.zookeeper.session;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.util.Map;
import java.util.Optional;

/**
 * The PEM key material for a ZooKeeper session over TLS.
 *
 * @param keyAndCertificate the client's private key and certificate
 * @param trusted the trusted certificates of servers, or of the CAs that sign them
 */
public record ClientCertificate(String keyAndCertificate, String trusted) {

  /**
   * Reads the operator's certificate from the data of a Secret; empty if it is not there. With
   * externally issued certificates, it trusts only those that the members themselves were given.
   * Another holder of a certificate from the same CA must not receive the superuser's password.
   */
  public static Optional<ClientCertificate> ofOperator(Map<String, String> secret) {
    return of(secret, ResourceKeys.OPERATOR_PEM)
        .map(certificate ->
            new ClientCertificate(
                certificate.keyAndCertificate(),
                certificate.trusted()
                    + SecretData.decode(secret, ResourceKeys.RECENT_SERVER_CERTS).orElse("")));
  }

  /** Reads the certificate for applications from the data of a Secret; empty if it is not there. */
  public static Optional<ClientCertificate> ofClients(Map<String, String> secret) {
    return of(secret, ResourceKeys.CLIENT_PEM);
  }

  private static Optional<ClientCertificate> of(Map<String, String> secret, String secretKey) {
    return SecretData.decode(secret, secretKey)
        .flatMap(text ->
            SecretData.decode(secret, ResourceKeys.MEMBERS_CA)
                .map(trusted -> new ClientCertificate(text, trusted)));
  }

  @Override
  public String toString() {
    return "ClientCertificate[…]";
  }
}
