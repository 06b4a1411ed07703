package dev.quorate.ensemble.certificate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** A key store or trust store of a ZooKeeper server in JKS, PKCS12 or PEM format. */
public final class KeyStoreFile {
  private final List<PrivateKey> keys = new ArrayList<>();
  private final List<X509Certificate> chain = new ArrayList<>();
  private final List<X509Certificate> trusted = new ArrayList<>();

  private KeyStoreFile() {}

  /** Returns a trust store without certificates. */
  public static KeyStoreFile empty() {
    return new KeyStoreFile();
  }

  /** Reads a store that has exactly one private key. No message contains the password. */
  public static KeyStoreFile readKeyStore(byte[] content, String password)
      throws GeneralSecurityException {
    var file = new KeyStoreFile();
    var text = new String(content, ISO_8859_1);
    if (text.contains(Pem.BEGIN_CERTIFICATE)) {
      file.keys.add(Pem.parseKey(text));
      file.chain.addAll(Pem.parseCertificates(text));
      return file;
    }
    var store = load(content, password);
    for (String alias : Collections.list(store.aliases())) {
      if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
        file.keys.add((PrivateKey) store.getKey(alias, password.toCharArray()));
        Stream.of(store.getCertificateChain(alias))
            .forEach(certificate -> file.chain.add((X509Certificate) certificate));
      }
    }
    if (file.keys.size() != 1) {
      throw new GeneralSecurityException(
          "it has %d private keys, but members present exactly one".formatted(file.keys.size()));
    }
    return file;
  }

  /** Reads the certificates that Java trusts in a store, which include those of its keys. */
  public static KeyStoreFile readTrustStore(byte[] content, String password)
      throws GeneralSecurityException {
    var file = new KeyStoreFile();
    var text = new String(content, ISO_8859_1);
    if (text.contains(Pem.BEGIN_CERTIFICATE)) {
      file.trusted.addAll(Pem.parseCertificates(text));
      return file;
    }
    var store = load(content, password);
    for (String alias : Collections.list(store.aliases())) {
      if (store.getCertificate(alias) instanceof X509Certificate x509) {
        file.trusted.add(x509);
      }
    }
    return file;
  }

  /** Java's PKCS12 implementation also reads JKS. */
  private static KeyStore load(byte[] content, String password) throws GeneralSecurityException {
    var store = KeyStore.getInstance("PKCS12");
    try {
      store.load(
          new ByteArrayInputStream(content), password.isEmpty() ? null : password.toCharArray());
    } catch (IOException e) {
      throw new GeneralSecurityException(
          e.getCause() instanceof UnrecoverableKeyException
              ? "the configured password does not open it"
              : "it is not in JKS, PKCS12 or PEM format",
          e);
    }
    return store;
  }

  /** Returns the certificates of a trust store as PEM, in an order that ignores their aliases. */
  public String trustedPem() {
    return trusted.stream().map(Pem::encode).distinct().sorted().collect(Collectors.joining());
  }

  /** Returns those certificates of this trust store that have issued a key store's certificate. */
  public KeyStoreFile issuersOf(KeyStoreFile keyStore) {
    var issuers = new KeyStoreFile();
    var last = keyStore.chain.getLast();
    trusted.stream()
        .filter(ca -> ca.equals(last) || CertificateChain.isSignedBy(last, ca))
        .forEach(issuers.trusted::add);
    return issuers;
  }

  /** Returns whether a server may present the certificate when it connects to another server. */
  public boolean allowsClientAuthentication() throws GeneralSecurityException {
    var uses = chain.getFirst().getExtendedKeyUsage();
    return uses == null || uses.contains(KeyPurposeId.id_kp_clientAuth.getId());
  }

  /** Returns the entries of a TLS Secret with the key and the certificate of this key store. */
  public Map<String, String> toSecretData(KeyStoreFile trustStore) {
    return Map.of(
        ResourceKeys.TLS_KEY,
        Pem.encode(keys.getFirst()),
        ResourceKeys.TLS_CERTIFICATE,
        Pem.encode(chain),
        ResourceKeys.TLS_CA,
        trustStore.trustedPem());
  }
}
