package dev.quorate.ensemble.certificate;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/**
 * Encodes and parses private keys and certificates in PEM format. Keys are written as PKCS#8, the
 * only format that ZooKeeper reads.
 */
final class Pem {
  static final String BEGIN_CERTIFICATE = "-----BEGIN CERTIFICATE-----";

  private static final int LINE_LENGTH = 64;
  private static final Set<String> SUPPORTED_ALGORITHMS = Set.of("RSA", "EC");

  /** The curves that Java can sign with. */
  private static final Set<String> SUPPORTED_CURVES =
      Set.of(
          SECObjectIdentifiers.secp256r1.getId(),
          SECObjectIdentifiers.secp384r1.getId(),
          SECObjectIdentifiers.secp521r1.getId());

  private static final String SUPPORTED_KEYS_HINT =
      "use a PEM-encoded RSA key, or an EC key on P-256, P-384 or P-521";

  private Pem() {}

  static String encode(PrivateKey key) {
    return encodeBlock("PRIVATE KEY", key.getEncoded());
  }

  static String encode(X509Certificate certificate) {
    try {
      return encodeBlock("CERTIFICATE", certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
  }

  static String encode(List<X509Certificate> certificates) {
    return certificates.stream().map(Pem::encode).collect(Collectors.joining());
  }

  private static String encodeBlock(String type, byte[] content) {
    var body = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
  }

  static X509Certificate parseCertificate(String text) throws GeneralSecurityException {
    return parseCertificates(text).getFirst();
  }

  /**
   * Parses all certificates of a text in order, and skips keys between them.
   *
   * @throws GeneralSecurityException if there is no certificate or one is invalid
   */
  static List<X509Certificate> parseCertificates(String text) throws GeneralSecurityException {
    int begin = text.indexOf(BEGIN_CERTIFICATE);
    if (begin < 0) {
      throw new GeneralSecurityException("no PEM certificate found");
    }
    var found = new ArrayList<X509Certificate>();
    for (var each : text.substring(begin).split("(?=" + BEGIN_CERTIFICATE + ")", -1)) {
      found.add(
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(each.getBytes(US_ASCII))));
    }
    return found;
  }

  /** Like {@link #parseCertificates}, but empty if the text is invalid. */
  static List<X509Certificate> findCertificates(String text) {
    try {
      return parseCertificates(text);
    } catch (GeneralSecurityException _) {
      return List.of();
    }
  }

  /**
   * Parses a private key in any common PEM format, and rejects key types that members cannot use.
   */
  static PrivateKey parseKey(String text) throws GeneralSecurityException {
    var key = parseAnyKey(text);
    if (!SUPPORTED_ALGORITHMS.contains(key.getAlgorithm())) {
      throw new GeneralSecurityException(
          "the key algorithm %s is not supported; %s"
              .formatted(key.getAlgorithm(), SUPPORTED_KEYS_HINT));
    }
    if (key instanceof ECKey && !SUPPORTED_CURVES.contains(curve(key))) {
      throw new GeneralSecurityException(
          "the elliptic curve of the key is not supported; " + SUPPORTED_KEYS_HINT);
    }
    return key;
  }

  private static String curve(PrivateKey key) {
    return String.valueOf(
        PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm().getParameters());
  }

  private static PrivateKey parseAnyKey(String text) throws GeneralSecurityException {
    // Text that was copied from YAML is indented.
    var lines = text.lines().map(String::strip).collect(Collectors.joining("\n"));
    int begin = Math.max(0, lines.indexOf("-----BEGIN"));
    try (var parser = new PEMParser(new StringReader(lines.substring(begin)))) {
      var converter = new JcaPEMKeyConverter();
      for (var found = parser.readObject(); found != null; found = parser.readObject()) {
        switch (found) {
          case PrivateKeyInfo key -> {
            return converter.getPrivateKey(key);
          }
          case PEMKeyPair keys -> {
            return converter.getPrivateKey(keys.getPrivateKeyInfo());
          }
          case PEMEncryptedKeyPair _, PKCS8EncryptedPrivateKeyInfo _ ->
              throw new GeneralSecurityException(
                  "the private key is encrypted; store it without a password");
          default -> {
            // Skip other blocks, such as the EC parameters that precede some keys.
          }
        }
      }
    } catch (IOException e) {
      throw new GeneralSecurityException(
          "the private key cannot be parsed; " + SUPPORTED_KEYS_HINT, e);
    }
    throw new GeneralSecurityException("no PEM private key found");
  }
}
