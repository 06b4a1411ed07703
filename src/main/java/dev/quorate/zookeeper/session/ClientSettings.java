package dev.quorate.zookeeper.session;

import dev.quorate.model.quorum.ServerLine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/**
 * Builds the configuration of the ZooKeeper client for a session. For TLS, the client reads keys
 * only from files. They are written to a directory that only this process's user can read, are
 * named after their content, and are deleted when the process exits.
 */
final class ClientSettings {
  /** The trust store holds no secrets, but the format requires a password. */
  private static final String TRUST_STORE_PASSWORD = "public";

  /**
   * The largest response that the client accepts. Servers limit the size of requests but not of
   * responses: the names of 25,000 children already exceed the client's default limit.
   */
  private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

  private ClientSettings() {}

  /**
   * Uses plaintext if the servers are addressed on the plaintext port, even if the login has a
   * certificate.
   *
   * @param servers as {@code host:port}
   * @param requestTimeout the timeout for each request
   */
  static ZKClientConfig of(List<String> servers, Login login, Duration requestTimeout) {
    var config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, Long.toString(requestTimeout.toMillis()));
    config.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(MAX_RESPONSE_BYTES));
    login
        .certificate()
        .filter(_ -> servers.stream().noneMatch(s -> s.endsWith(":" + ServerLine.CLIENT_PORT)))
        .ifPresent(certificate -> enableTls(config, certificate));
    return config;
  }

  /** Host names are not verified, because the CA signs only for the members of one ensemble. */
  private static void enableTls(ZKClientConfig config, ClientCertificate certificate) {
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty(
        "zookeeper.ssl.keyStore.location",
        writeOnce(certificate.keyAndCertificate(), ".pem", Files::writeString));
    config.setProperty(
        "zookeeper.ssl.trustStore.location",
        writeOnce(certificate.trusted(), ".p12", ClientSettings::writeTrustStore));
    config.setProperty("zookeeper.ssl.trustStore.password", TRUST_STORE_PASSWORD);
    config.setProperty("zookeeper.ssl.hostnameVerification", "false");
  }

  private interface PemWriter {
    void write(Path file, String text) throws IOException;
  }

  /**
   * Synchronized, because sessions with several members start at the same time and need the same
   * files.
   */
  private static synchronized String writeOnce(String text, String suffix, PemWriter writer) {
    var name = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    var file = KeyDirectory.PATH.resolve(name + suffix);
    if (Files.exists(file)) {
      return file.toString();
    }
    try {
      var partial = Files.createTempFile(KeyDirectory.PATH, "partial", "");
      writer.write(partial, text);
      Files.move(partial, file);
      file.toFile().deleteOnExit();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a TLS key file for the ZooKeeper client", e);
    }
    return file.toString();
  }

  /**
   * The directory is created for the first TLS session, so plaintext sessions need no writable file
   * system.
   */
  private static final class KeyDirectory {
    static final Path PATH = create();

    private static Path create() {
      try {
        var directory = Files.createTempDirectory("quorate-tls");
        directory.toFile().deleteOnExit();
        return directory;
      } catch (IOException e) {
        throw new UncheckedIOException(
            "cannot create a temporary directory for the TLS files of the ZooKeeper client", e);
      }
    }
  }

  /**
   * Writes the trusted certificates of a ZooKeeper client to a PKCS12 file. PEM is not used,
   * because ZooKeeper keeps only the last certificate of each subject from a PEM file
   * (ZOOKEEPER-4992).
   *
   * @param certificates PEM text
   */
  private static void writeTrustStore(Path file, String certificates) throws IOException {
    try (var out = Files.newOutputStream(file)) {
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      var text = new ByteArrayInputStream(certificates.getBytes(StandardCharsets.US_ASCII));
      int number = 0;
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(text)) {
        number++;
        store.setCertificateEntry(Integer.toString(number), certificate);
      }
      store.store(out, TRUST_STORE_PASSWORD.toCharArray());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the trusted CA certificates", e);
    }
  }
}
