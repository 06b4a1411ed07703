package dev.quorate.ensemble.certificate;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;

/**
 * The two CAs of an ensemble: one for members and one for clients. They are separate because any
 * holder of a certificate from the member CA can take part in the quorum.
 */
public record CaPair(CertificateAuthority members, CertificateAuthority clients) {

  /**
   * Creates new CAs. Their names contain the creation time, which distinguishes them from earlier
   * CAs.
   */
  static CaPair create(Instant now) {
    return new CaPair(
        CertificateAuthority.create("ZooKeeper members, made " + now, now),
        CertificateAuthority.create("ZooKeeper clients, made " + now, now));
  }

  /**
   * Reads the CAs from the data of the CA Secret.
   *
   * @param keyPrefix the prefix of the Secret keys, as passed to {@link #toSecretData}
   * @throws GeneralSecurityException if an entry is missing or invalid
   */
  static CaPair read(Map<String, String> secretData, String keyPrefix)
      throws GeneralSecurityException {
    return new CaPair(
        CertificateAuthority.read(
            require(secretData, keyPrefix + ResourceKeys.MEMBERS_CA),
            require(secretData, keyPrefix + ResourceKeys.MEMBERS_CA_KEY)),
        CertificateAuthority.read(
            require(secretData, keyPrefix + ResourceKeys.CLIENTS_CA),
            require(secretData, keyPrefix + ResourceKeys.CLIENTS_CA_KEY)));
  }

  private static String require(Map<String, String> secretData, String key)
      throws GeneralSecurityException {
    var text = secretData.get(key);
    if (text == null) {
      throw new GeneralSecurityException("the key " + key + " is missing");
    }
    return text;
  }

  /** Returns the Secret entries of both CAs, with the given key prefix. */
  Map<String, String> toSecretData(String keyPrefix) {
    return Map.of(
        keyPrefix + ResourceKeys.MEMBERS_CA,
        members.certificatePem(),
        keyPrefix + ResourceKeys.MEMBERS_CA_KEY,
        members.keyPem(),
        keyPrefix + ResourceKeys.CLIENTS_CA,
        clients.certificatePem(),
        keyPrefix + ResourceKeys.CLIENTS_CA_KEY,
        clients.keyPem());
  }
}
