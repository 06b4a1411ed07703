package dev.quorate.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * The credentials and the manifests of a source {@code zk} with SASL and TLS, for clients and
 * between servers. The two sides have different CAs, with RSA keys.
 */
public final class SecuredSource {
  public static final String LOGIN = "kafka";
  public static final String PASSWORD = "old=pass/w0rd";
  public static final String STORE_PASSWORD = "opens-the-stores";
  public static final int TLS_PORT = 3181;

  private final String namespace;
  private final SortedMap<String, byte[]> stores = new TreeMap<>();

  public SecuredSource(String namespace) throws Exception {
    this.namespace = namespace;
    for (String prefix : List.of("ssl", "ssl.quorum")) {
      var pem = issue(namespace, Instant.now());
      stores.put(prefix + ".keyStore.jks", keyStore("JKS", pem));
      stores.put(prefix + ".trustStore.jks", trustStore("JKS", pem));
    }
  }

  /** Returns a certificate for servers and clients, its key and its CA. */
  public static Map<String, String> issue(String namespace, Instant issuedAt) throws Exception {
    String domain = "." + namespace + ".svc.cluster.local";
    var uses = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    return new ExternalCa("RSA")
        .issueSecret(
            new TreeSet<>(List.of("zk" + domain, "*.zk-headless" + domain)),
            ExternalCa.KeyFormat.PKCS8,
            issuedAt,
            KeyPurposeId.id_kp_serverAuth,
            Extension.create(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses)));
  }

  public static byte[] keyStore(String type, Map<String, String> pem) throws Exception {
    var store = KeyStore.getInstance(type);
    store.load(null, null);
    var key =
        Base64.getMimeDecoder().decode(pem.get(ResourceKeys.TLS_KEY).replaceAll("-----.*", ""));
    store.setKeyEntry(
        "server",
        KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(key)),
        STORE_PASSWORD.toCharArray(),
        new Certificate[] {certificate(pem.get(ResourceKeys.TLS_CERTIFICATE))});
    return toBytes(store);
  }

  public static byte[] trustStore(String type, Map<String, String> pem) throws Exception {
    var store = KeyStore.getInstance(type);
    store.load(null, null);
    store.setCertificateEntry("ca", certificate(pem.get(ResourceKeys.TLS_CA)));
    return toBytes(store);
  }

  private static Certificate certificate(String pem) throws Exception {
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(pem.getBytes(US_ASCII)));
  }

  private static byte[] toBytes(KeyStore store) throws Exception {
    var bytes = new ByteArrayOutputStream();
    store.store(bytes, STORE_PASSWORD.toCharArray());
    return bytes.toByteArray();
  }

  /** Returns the trust store that clients have. */
  public byte[] clientTrustStore() {
    return stores.get("ssl.trustStore.jks");
  }

  public String manifests() {
    return SourceKind.BITNAMI
        .manifest("bitnami-secured", namespace, "zk")
        .replace("@PASSWORD@", PASSWORD)
        .replace("@STORE_PASSWORD@", STORE_PASSWORD)
        .replace(
            "@STORES@",
            stores.entrySet().stream()
                .map(store ->
                    store.getKey() + ": " + Base64.getEncoder().encodeToString(store.getValue()))
                .collect(Collectors.joining(", ")));
  }
}
