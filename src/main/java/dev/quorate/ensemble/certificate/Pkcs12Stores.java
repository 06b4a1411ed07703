package dev.quorate.ensemble.certificate;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBMPString;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.pkcs.PKCS12PfxPduBuilder;
import org.bouncycastle.pkcs.PKCS12SafeBag;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS12SafeBagBuilder;

/**
 * Converts PEM keys and certificates to PKCS#12 key stores and trust stores, for Java clients that
 * do not accept PEM.
 */
public final class Pkcs12Stores {
  /** Java trusts a certificate in a PKCS#12 file only if it has this attribute. */
  private static final ASN1ObjectIdentifier TRUSTED_KEY_USAGE_OID =
      new ASN1ObjectIdentifier("2.16.840.1.113894.746875.1.1");

  private Pkcs12Stores() {}

  /**
   * Creates a key store with one key entry.
   *
   * @param pem the private key and its certificate
   * @throws GeneralSecurityException if the key or the certificate is missing
   */
  public static byte[] createKeyStore(String pem, String password) throws GeneralSecurityException {
    return serialize(keyStore(pem, password.toCharArray()), password);
  }

  static KeyStore keyStore(String pem, char[] password) throws GeneralSecurityException {
    var store = emptyStore();
    var chain = Pem.parseCertificates(pem).toArray(Certificate[]::new);
    store.setKeyEntry("client", Pem.parseKey(pem), password, chain);
    return store;
  }

  /**
   * Creates a password-protected trust store.
   *
   * @param pem the CA certificates
   * @throws GeneralSecurityException if there is no certificate
   */
  public static byte[] createTrustStore(String pem, String password)
      throws GeneralSecurityException {
    var store = emptyStore();
    for (var each : Pem.parseCertificates(pem)) {
      store.setCertificateEntry("authority-" + (store.size() + 1), each);
    }
    return serialize(store, password);
  }

  /**
   * Creates a trust store without a password, using only features that the oldest Java releases
   * support. The same input gives the same bytes.
   *
   * @param pem the CA certificates
   * @throws GeneralSecurityException if there is no certificate
   */
  public static byte[] createPasswordlessTrustStore(String pem) throws GeneralSecurityException {
    var file = new PKCS12PfxPduBuilder();
    try {
      int number = 0;
      for (var each : Pem.parseCertificates(pem)) {
        number++;
        file.addData(
            new JcaPKCS12SafeBagBuilder(each)
                .addBagAttribute(
                    PKCS12SafeBag.friendlyNameAttribute, new DERBMPString("authority-" + number))
                .addBagAttribute(TRUSTED_KEY_USAGE_OID, KeyPurposeId.anyExtendedKeyUsage)
                .build());
      }
      return file.build(null, new char[0]).getEncoded();
    } catch (IOException | PKCSException e) {
      throw new GeneralSecurityException("cannot create the PKCS#12 key store", e);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException {
    return KeyStore.Builder.newInstance("PKCS12", null, new KeyStore.PasswordProtection(null))
        .getKeyStore();
  }

  private static byte[] serialize(KeyStore store, String password) throws GeneralSecurityException {
    try (var bytes = new ByteArrayOutputStream()) {
      store.store(bytes, password.toCharArray());
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new GeneralSecurityException("cannot create the PKCS#12 key store", e);
    }
  }
}
