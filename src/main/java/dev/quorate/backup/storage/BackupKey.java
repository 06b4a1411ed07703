package dev.quorate.backup.storage;

import dev.quorate.model.Sha256;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.cms.CMSAlgorithm;
import org.bouncycastle.cms.CMSAuthEnvelopedDataParser;
import org.bouncycastle.cms.CMSAuthEnvelopedDataStreamGenerator;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.KEKRecipientId;
import org.bouncycastle.cms.RecipientId;
import org.bouncycastle.cms.jcajce.JceCMSContentEncryptorBuilder;
import org.bouncycastle.cms.jcajce.JceKEKAuthEnvelopedRecipient;
import org.bouncycastle.cms.jcajce.JceKEKRecipientInfoGenerator;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OutputAEADEncryptor;

/**
 * Encrypts and decrypts backups with AES-256-GCM in the standard CMS format, so that they can be
 * read without Quorate: {@code openssl cms -decrypt -inform DER -secretkey <key> -secretkeyid
 * <fingerprint>}. It also holds previous keys, which are used only to decrypt.
 */
public final class BackupKey {
  private static final int KEY_BYTES = 32;
  private static final int FINGERPRINT_BYTES = 8;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int PIECE_BYTES = 512;
  private static final Pattern HEXADECIMAL = Pattern.compile("[0-9A-Fa-f]{64}");

  /** The JDK's AES-GCM cannot process 2 GiB or more. Bouncy Castle's can, but is much slower. */
  private static final long MAX_BYTES_FOR_JDK = 2_000_000_000;

  /** A file is encrypted with a key that this one does not include. */
  static final class UnknownKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    private UnknownKeyException(String message) {
      super(message);
    }
  }

  /** The keys by fingerprint, the current key first. */
  private final SequencedMap<String, SecretKey> keys;

  private BackupKey(SequencedMap<String, SecretKey> keys) {
    this.keys = keys;
  }

  /**
   * Parses one key per line, the current key first. Each key is 32 bytes in hexadecimal or Base64.
   *
   * @throws IOException if the text has a different format
   */
  public static BackupKey parse(String text) throws IOException {
    var keys = new LinkedHashMap<String, SecretKey>();
    for (var line : text.strip().lines().map(String::strip).toList()) {
      byte[] key = decode(line);
      var fingerprint = HexFormat.of().formatHex(Sha256.of(key), 0, FINGERPRINT_BYTES);
      keys.putIfAbsent(fingerprint, new SecretKeySpec(key, "AES"));
    }
    if (keys.isEmpty()) {
      throw invalidKey();
    }
    return new BackupKey(keys);
  }

  private static byte[] decode(String text) throws IOException {
    try {
      byte[] key =
          HEXADECIMAL.matcher(text).matches()
              ? HexFormat.of().parseHex(text)
              : Base64.getDecoder().decode(text);
      if (key.length == KEY_BYTES) {
        return key;
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw invalidKey();
  }

  private static IOException invalidKey() {
    return new IOException(
        "the backup encryption key must be 32 bytes in hexadecimal or Base64; generate one"
            + " with: openssl rand -hex 32");
  }

  /** Returns an identifier of the current key that reveals nothing about the key. */
  public String fingerprint() {
    return keys.firstEntry().getKey();
  }

  /** Returns whether the current key or a previous key has this fingerprint. */
  public boolean canDecrypt(String fingerprint) {
    return keys.containsKey(fingerprint);
  }

  /** Encrypts a file into another one. */
  public void encrypt(Path plain, Path encrypted) throws IOException {
    encrypt(plain, encrypted, Files.size(plain) <= MAX_BYTES_FOR_JDK);
  }

  /** Both providers write the same format. */
  void encrypt(Path plain, Path encrypted, boolean usesJdk) throws IOException {
    var message = new CMSAuthEnvelopedDataStreamGenerator();
    message.setBufferSize(BUFFER_BYTES);
    message.addRecipientInfoGenerator(
        new JceKEKRecipientInfoGenerator(
            HexFormat.of().parseHex(fingerprint()), keys.firstEntry().getValue()));
    var encryptor = new JceCMSContentEncryptorBuilder(CMSAlgorithm.AES256_GCM);
    if (!usesJdk) {
      encryptor.setProvider(new BouncyCastleProvider());
    }
    try (var file = new BufferedOutputStream(Files.newOutputStream(encrypted), BUFFER_BYTES);
        var out = message.open(file, (OutputAEADEncryptor) encryptor.build())) {
      copyInSmallPieces(plain, out);
    } catch (CMSException e) {
      throw new IOException("the backup cannot be encrypted: " + e.getMessage(), e);
    }
  }

  /** The JVM uses the CPU's AES instructions only after thousands of calls. */
  private static void copyInSmallPieces(Path file, OutputStream out) throws IOException {
    try (var in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      var piece = new byte[PIECE_BYTES];
      for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
        out.write(piece, 0, length);
      }
    }
  }

  /**
   * Decrypts a file into a new one, which exists afterward only if the data is authentic.
   *
   * @throws IOException also if the file was encrypted with a different key or has been modified
   */
  public void decrypt(Path encrypted, Path plain) throws IOException {
    decrypt(encrypted, plain, Files.size(encrypted) <= MAX_BYTES_FOR_JDK);
  }

  void decrypt(Path encrypted, Path plain, boolean usesJdk) throws IOException {
    try (var file = new BufferedInputStream(Files.newInputStream(encrypted), BUFFER_BYTES)) {
      var message = new CMSAuthEnvelopedDataParser(file);
      var recipient = message.getRecipientInfos().getRecipients().iterator().next();
      var key = findKey(recipient.getRID());
      if (usesJdk) {
        new InPlaceDecryption(key).decrypt(recipient, plain);
      } else {
        var decryption =
            new JceKEKAuthEnvelopedRecipient(key).setProvider(new BouncyCastleProvider());
        Files.copy(recipient.getContentStream(decryption).getContentStream(), plain);
      }
    } catch (UnknownKeyException e) {
      throw e;
    } catch (CMSException | GeneralSecurityException | IOException | RuntimeException e) {
      // The parser reports some damaged headers with unchecked exceptions.
      Files.deleteIfExists(plain);
      throw new IOException(
          "the file cannot be decrypted with this encryption key: " + e.getMessage(), e);
    }
  }

  private SecretKey findKey(RecipientId recipient) throws IOException {
    var fingerprint =
        recipient instanceof KEKRecipientId id
            ? HexFormat.of().formatHex(id.getKeyIdentifier())
            : "";
    var key = keys.get(fingerprint);
    if (key == null) {
      throw new UnknownKeyException(
          ("the file is encrypted with the key %s, but the provided key is %s; add the matching"
                  + " key to the Secret in keySecretName")
              .formatted(fingerprint, String.join(", ", keys.keySet())));
    }
    return key;
  }
}
