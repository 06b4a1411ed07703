package dev.quorate.backup.storage;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.bouncycastle.asn1.cms.GCMParameters;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.RecipientInformation;
import org.bouncycastle.cms.RecipientOperator;
import org.bouncycastle.cms.jcajce.JceKEKRecipient;
import org.bouncycastle.operator.InputDecryptor;

/**
 * Decrypts one CMS message with the JDK's AES-GCM, which uses the CPU's AES instructions. That
 * cipher would collect a stream in the heap until it has checked the authentication tag. So Bouncy
 * Castle only extracts the key and the ciphertext, and the cipher then processes a memory-mapped
 * file in one call.
 */
final class InPlaceDecryption extends JceKEKRecipient {
  private static final int BUFFER_BYTES = 1 << 16;

  private Key contentKey;
  private GCMParameters parameters;

  InPlaceDecryption(SecretKey key) {
    super(key);
  }

  /** Writes the content to a new file. If this method throws, the caller must delete that file. */
  void decrypt(RecipientInformation recipient, Path plain)
      throws CMSException, GeneralSecurityException, IOException {
    try (var ciphertextAndTag = recipient.getContentStream(this).getContentStream();
        var file = FileChannel.open(plain, CREATE_NEW, READ, WRITE)) {
      var buffer = new byte[BUFFER_BYTES];
      var out = Channels.newOutputStream(file);
      for (int length; (length = ciphertextAndTag.readNBytes(buffer, 0, buffer.length)) > 0; ) {
        out.write(buffer, 0, length);
      }
      file.truncate(decryptInPlace(file));
    }
  }

  /** Returns the length of the plaintext. */
  private int decryptInPlace(FileChannel file) throws GeneralSecurityException, IOException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        contentKey,
        new GCMParameterSpec(parameters.getIcvLen() * Byte.SIZE, parameters.getNonce()));
    try (var arena = Arena.ofConfined()) {
      var content = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size(), arena).asByteBuffer();
      return cipher.doFinal(content, content.duplicate());
    }
  }

  /** Unwraps the key, and lets the ciphertext pass unchanged. */
  @Override
  public RecipientOperator getRecipientOperator(
      AlgorithmIdentifier keyAlgorithm, AlgorithmIdentifier contentAlgorithm, byte[] wrappedKey)
      throws CMSException {
    contentKey = extractSecretKey(keyAlgorithm, contentAlgorithm, wrappedKey);
    parameters = GCMParameters.getInstance(contentAlgorithm.getParameters());
    return new RecipientOperator(
        new InputDecryptor() {
          @Override
          public AlgorithmIdentifier getAlgorithmIdentifier() {
            return contentAlgorithm;
          }

          @Override
          public InputStream getInputStream(InputStream ciphertext) {
            return ciphertext;
          }
        });
  }
}
