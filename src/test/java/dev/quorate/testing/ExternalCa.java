package dev.quorate.testing;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A CA that is independent of the operator and issues certificates as a company PKI or cert-manager
 * does.
 */
public final class ExternalCa {
  private static final X500Principal NAME = new X500Principal("CN=company");
  private static final Duration VALIDITY = Duration.ofDays(1000);
  private static final AtomicLong SERIAL_NUMBERS = new AtomicLong(1);

  private final String algorithm;
  private final X500Principal name;
  private final KeyPair keys;
  private final Object certificate;

  /** The PEM encoding of a private key. */
  public enum KeyFormat {
    /** {@code BEGIN PRIVATE KEY}. */
    PKCS8,
    /** {@code BEGIN RSA PRIVATE KEY} or {@code BEGIN EC PRIVATE KEY}. */
    TRADITIONAL
  }

  /**
   * Creates a root CA. All instances have the same subject name, as a renewed CA does.
   *
   * @param algorithm the algorithm of all keys: RSA or EC
   * @param extensions additional extensions of the CA certificate
   */
  public ExternalCa(String algorithm, Extension... extensions)
      throws GeneralSecurityException, IOException {
    this(algorithm, Instant.now().plus(VALIDITY), extensions);
  }

  /** Creates a root CA whose certificate expires at the given time. */
  public ExternalCa(String algorithm, Instant notAfter, Extension... extensions)
      throws GeneralSecurityException, IOException {
    this(algorithm, NAME, notAfter, extensions);
  }

  private ExternalCa(
      String algorithm, X500Principal name, Instant notAfter, Extension... extensions)
      throws GeneralSecurityException, IOException {
    this.algorithm = algorithm;
    this.name = name;
    this.keys = newKeys();
    this.certificate = sign(this, notAfter, true, extensions);
  }

  /**
   * Signs the certificate of the given CA. The result is a root certificate if that CA is this
   * instance.
   */
  private Object sign(ExternalCa subject, Instant notAfter, boolean isCa, Extension... extensions)
      throws GeneralSecurityException, IOException {
    var builder =
        new JcaX509v3CertificateBuilder(
                name,
                BigInteger.valueOf(SERIAL_NUMBERS.getAndIncrement()),
                Date.from(Instant.now().minus(VALIDITY)),
                Date.from(notAfter),
                subject.name,
                subject.keys.getPublic())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa));
    for (var extension : extensions) {
      builder.addExtension(extension);
    }
    return issue(builder);
  }

  /** Returns a new certificate for the existing key of the given CA, as PEM. */
  public String certify(ExternalCa subject, Instant notAfter)
      throws GeneralSecurityException, IOException {
    return toPem(sign(subject, notAfter, true));
  }

  private KeyPair newKeys() throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(algorithm.equals("RSA") ? 2048 : 256);
    return generator.generateKeyPair();
  }

  private Object issue(org.bouncycastle.cert.X509v3CertificateBuilder builder)
      throws GeneralSecurityException {
    try {
      var signer =
          new JcaContentSignerBuilder(algorithm.equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA")
              .build(keys.getPrivate());
      return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }

  /** Returns the data of a TLS Secret whose certificate is valid for 90 days. */
  public Map<String, String> issueSecret(SortedSet<String> hosts) throws Exception {
    return issueSecret(hosts, KeyFormat.PKCS8, Instant.now(), KeyPurposeId.id_kp_serverAuth);
  }

  /**
   * Returns the data of a TLS Secret whose certificate is valid for 90 days from the given time.
   */
  public Map<String, String> issueSecret(
      SortedSet<String> hosts,
      KeyFormat format,
      Instant issuedAt,
      KeyPurposeId keyPurpose,
      Extension... extensions)
      throws Exception {
    var serverKeys = newKeys();
    var names =
        hosts.stream()
            .map(host -> new GeneralName(GeneralName.dNSName, host))
            .toArray(GeneralName[]::new);
    var builder =
        new JcaX509v3CertificateBuilder(
                name,
                BigInteger.valueOf(SERIAL_NUMBERS.getAndIncrement()),
                Date.from(issuedAt.minus(Duration.ofHours(1))),
                Date.from(issuedAt.plus(Duration.ofDays(90))),
                new X500Principal("CN=zookeeper"),
                serverKeys.getPublic())
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(keyPurpose));
    for (var extension : extensions) {
      if (builder.hasExtension(extension.getExtnId())) {
        builder.removeExtension(extension.getExtnId());
      }
      builder.addExtension(extension);
    }
    var secretData = new TreeMap<String, String>();
    secretData.put(ResourceKeys.TLS_CERTIFICATE, toPem(issue(builder)));
    secretData.put(
        ResourceKeys.TLS_KEY,
        toPem(
            format == KeyFormat.PKCS8
                ? new JcaPKCS8Generator(serverKeys.getPrivate(), null).generate()
                : toTraditionalFormat(serverKeys.getPrivate())));
    secretData.put(ResourceKeys.TLS_CA, toPem(certificate));
    return secretData;
  }

  /**
   * Returns the data of a TLS Secret whose certificate is signed by an intermediate CA.
   *
   * @param notAfter when the intermediate certificate expires
   * @param isCa whether the intermediate certificate is marked as a CA
   * @param extensions additional extensions of the intermediate certificate
   */
  public Map<String, String> issueSecretViaIntermediate(
      SortedSet<String> hosts, Instant notAfter, boolean isCa, Extension... extensions)
      throws Exception {
    var intermediate =
        new ExternalCa(algorithm, new X500Principal("CN=company department"), notAfter);
    var secretData = intermediate.issueSecret(hosts);
    var intermediateCertificate = sign(intermediate, notAfter, isCa, extensions);
    secretData.put(
        ResourceKeys.TLS_CERTIFICATE,
        secretData.get(ResourceKeys.TLS_CERTIFICATE) + toPem(intermediateCertificate));
    secretData.put(ResourceKeys.TLS_CA, toPem(certificate));
    return secretData;
  }

  /** Encodes the key as OpenSSL does, which includes the curve for an EC key. */
  private static Object toTraditionalFormat(PrivateKey key) throws IOException {
    return key instanceof java.security.interfaces.ECPrivateKey ec
        ? new PemObject(
            "EC PRIVATE KEY",
            new ECPrivateKey(256, ec.getS(), SECObjectIdentifiers.secp256r1).getEncoded())
        : key;
  }

  private static String toPem(Object content) throws IOException {
    var text = new StringWriter();
    try (var writer = new JcaPEMWriter(text)) {
      writer.writeObject(content);
    }
    return text.toString();
  }
}
