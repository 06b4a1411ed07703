package dev.quorate.ensemble.certificate;

import dev.quorate.model.quorum.HostName;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.SortedSet;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A self-signed CA with its private key. It issues either the member certificates or the client
 * certificates of one ensemble.
 */
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {
  /**
   * The validity of CAs and application certificates. It is long because replacing them requires
   * restarting applications.
   */
  static final Duration LONG_VALIDITY = Duration.ofDays(3650);

  private static final int SERIAL_BITS = 127;

  /** Creates a self-signed CA. */
  public static CertificateAuthority create(String name, Instant now) {
    try {
      var keys = generateKeyPair();
      var subject = toX500Name(name);
      var builder =
          newCertificateBuilder(
              subject, subject, keys, ValidityPeriod.startingAt(now, LONG_VALIDITY));
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
      return new CertificateAuthority(sign(builder, keys.getPrivate()), keys.getPrivate());
    } catch (GeneralSecurityException | OperatorCreationException | CertIOException e) {
      throw new IllegalStateException("cannot create the CA certificate for " + name, e);
    }
  }

  /**
   * Parses a CA from PEM.
   *
   * @throws GeneralSecurityException if the texts are not the output of {@link #certificatePem} and
   *     {@link #keyPem}
   */
  public static CertificateAuthority read(String certificate, String key)
      throws GeneralSecurityException {
    return new CertificateAuthority(Pem.parseCertificate(certificate), Pem.parseKey(key));
  }

  /**
   * Generates a key pair and issues a certificate for it.
   *
   * @param hosts the DNS names and IP addresses of a server; empty for a client certificate
   * @return the private key and the certificate as one PEM text
   */
  String issue(String name, SortedSet<String> hosts, Duration lifetime, Instant now) {
    try {
      var keys = generateKeyPair();
      var issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
      var builder =
          newCertificateBuilder(
              issuer, toX500Name(name), keys, ValidityPeriod.startingAt(now, lifetime));
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(
          Extension.extendedKeyUsage, false, new ExtendedKeyUsage(extendedKeyUsages(hosts)));
      // Python requires this extension by default.
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
      if (!hosts.isEmpty()) {
        builder.addExtension(Extension.subjectAlternativeName, false, subjectAltNames(hosts));
      }
      return Pem.encode(keys.getPrivate()) + Pem.encode(sign(builder, key));
    } catch (GeneralSecurityException | OperatorCreationException | CertIOException e) {
      throw new IllegalStateException("cannot issue a certificate for " + name, e);
    }
  }

  /** Returns the CA certificate as PEM. */
  public String certificatePem() {
    return Pem.encode(certificate);
  }

  public String keyPem() {
    return Pem.encode(key);
  }

  private static KeyPurposeId[] extendedKeyUsages(SortedSet<String> hosts) {
    return hosts.isEmpty()
        ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
        : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
  }

  private static GeneralNames subjectAltNames(SortedSet<String> hosts) {
    return new GeneralNames(
        hosts.stream()
            .map(host ->
                new GeneralName(
                    HostName.isIpAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
            .toArray(GeneralName[]::new));
  }

  /** Uses the builder, so that special characters in the name are not parsed as DN syntax. */
  private static X500Name toX500Name(String name) {
    return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
  }

  private static KeyPair generateKeyPair() throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder newCertificateBuilder(
      X500Name issuer, X500Name subject, KeyPair keys, ValidityPeriod validityPeriod) {
    return new JcaX509v3CertificateBuilder(
        issuer,
        new BigInteger(SERIAL_BITS, new SecureRandom()),
        Date.from(validityPeriod.notBefore()),
        Date.from(validityPeriod.notAfter()),
        subject,
        keys.getPublic());
  }

  private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
      throws OperatorCreationException, GeneralSecurityException {
    var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key);
    return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
  }

  @Override
  public String toString() {
    return "Authority[%s]".formatted(certificate.getSubjectX500Principal());
  }
}
