package dev.quorate.tenant.credential;

import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.certificate.Pkcs12Stores;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Builds the certificate entries of a user's Secret: a client certificate signed by the ensemble's
 * CA, as PEM files and as PKCS#12 key stores. Servers identify the user by the subject name, so
 * reissuing the certificate changes no ACL.
 *
 * @param name the common name by which servers identify the user
 * @param passwordGenerator generates a random password for the key stores
 */
public record ClientCertificateIssuer(String name, Supplier<String> passwordGenerator) {
  public static final String KEY_STORE = "keystore.p12";
  private static final String TRUST_STORE = "truststore.p12";
  private static final String STORE_PASSWORD = "store.password";
  private static final Set<String> KEY_STORE_ENTRIES =
      Set.of(KEY_STORE, TRUST_STORE, STORE_PASSWORD);

  /** All keys that a Secret contains for certificate authentication. */
  static final Set<String> SECRET_KEYS =
      Set.of(
          ResourceKeys.TLS_KEY,
          ResourceKeys.TLS_CERTIFICATE,
          ResourceKeys.TLS_CA,
          ResourceKeys.CLIENT_PEM,
          ResourceKeys.MEMBERS_CA,
          ResourceKeys.TRUST_STORE,
          KEY_STORE,
          TRUST_STORE,
          STORE_PASSWORD);

  /**
   * The CAs that sign the client certificate and that the client must trust.
   *
   * @param caSecret the decoded data of the ensemble's CA Secret
   * @param additionalCas the PEM certificates of additional CAs that sign the server certificates
   *     that clients see
   */
  public record CaMaterial(Map<String, String> caSecret, String additionalCas) {
    /**
     * Returns the Secret entries with the CAs that the client must trust.
     *
     * @throws GeneralSecurityException if the CA Secret cannot be parsed
     */
    public SortedMap<String, String> trustData() throws GeneralSecurityException {
      var pemFiles = EnsembleCas.read(caSecret).clientTrustData(additionalCas);
      var data = new TreeMap<>(SecretData.encode(pemFiles));
      var cas = pemFiles.get(ResourceKeys.MEMBERS_CA);
      data.put(ResourceKeys.TRUST_STORE, base64(Pkcs12Stores.createPasswordlessTrustStore(cas)));
      return data;
    }
  }

  /**
   * Returns the desired certificate entries of the Secret.
   *
   * @param data the current data of the Secret; empty if the Secret does not exist
   * @param reissue whether a new certificate was requested
   * @throws GeneralSecurityException if the CA Secret cannot be parsed
   */
  SortedMap<String, String> buildSecretData(
      Map<String, String> data, boolean reissue, CaMaterial caMaterial, Instant now)
      throws GeneralSecurityException {
    var previous = reissue ? Map.<String, String>of() : SecretData.decodeAll(data);
    var pemFiles =
        EnsembleCas.read(caMaterial.caSecret())
            .issueForClient(name, previous, caMaterial.additionalCas(), now);
    var next = new TreeMap<>(SecretData.encode(pemFiles));
    next.putAll(
        canReuseKeyStores(pemFiles, previous)
            ? select(data, KEY_STORE_ENTRIES)
            : keyStoreEntries(pemFiles, data));
    next.putAll(caMaterial.trustData());
    return next;
  }

  /** Compares the PEM files, because generating a key store gives different bytes each time. */
  private static boolean canReuseKeyStores(
      Map<String, String> pemFiles, Map<String, String> previous) {
    return previous.keySet().containsAll(KEY_STORE_ENTRIES)
        && pemFiles.entrySet().stream()
            .allMatch(entry -> entry.getValue().equals(previous.get(entry.getKey())));
  }

  /** Returns the entries of a Secret's data that have the given keys. */
  public static Map<String, String> select(Map<String, String> data, Set<String> keys) {
    var entries = new TreeMap<>(data);
    entries.keySet().retainAll(keys);
    return entries;
  }

  private Map<String, String> keyStoreEntries(
      Map<String, String> pemFiles, Map<String, String> data) throws GeneralSecurityException {
    // Keep the existing password, because applications may have copied it into their configuration.
    var password = SecretData.decode(data, STORE_PASSWORD).orElseGet(passwordGenerator);
    var keyStore = Pkcs12Stores.createKeyStore(pemFiles.get(ResourceKeys.CLIENT_PEM), password);
    var trustStore = Pkcs12Stores.createTrustStore(pemFiles.get(ResourceKeys.MEMBERS_CA), password);
    var entries = new TreeMap<>(SecretData.encode(Map.of(STORE_PASSWORD, password)));
    entries.put(KEY_STORE, base64(keyStore));
    entries.put(TRUST_STORE, base64(trustStore));
    return entries;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
