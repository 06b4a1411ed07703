package dev.quorate.cli.adopt.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.ensemble.certificate.KeyStoreFile;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the key stores and trust stores of one source server to the data of Secrets. The message
 * of each exception has the setting, the cause and the remedy.
 */
record ServerStores(ServerSettings settings, ServerFiles files) {
  private static final String CLIENTS = "ssl.";
  private static final String SERVERS = "ssl.quorum.";

  private interface Parser {
    KeyStoreFile parse(byte[] content, String password) throws GeneralSecurityException;
  }

  Optional<Map<String, String>> serverCertificate() throws GeneralSecurityException {
    if (!settings.acceptsTlsClients()) {
      return Optional.empty();
    }
    var keyStore = keyStore(CLIENTS);
    return Optional.of(
        SecretData.encode(keyStore.toSecretData(trustStore(CLIENTS).issuersOf(keyStore))));
  }

  Optional<Map<String, String>> clientCas() throws GeneralSecurityException {
    return Optional.of(settings.acceptsTlsClients() ? trustStore(CLIENTS).trustedPem() : "")
        .filter(pem -> !pem.isEmpty())
        .map(pem -> SecretData.encode(Map.of(ResourceKeys.TLS_CA, pem)));
  }

  Optional<Map<String, String>> memberCertificate() throws GeneralSecurityException {
    if (!settings.isEnabled("sslQuorum")) {
      return Optional.empty();
    }
    var keyStore = keyStore(SERVERS);
    if (!keyStore.allowsClientAuthentication()) {
      throw new GeneralSecurityException(
          "The certificate in ssl.quorum.keyStore.location lacks the extended key usage clientAuth, which members require of"
              + " each other. Give the source a certificate with serverAuth and clientAuth first.");
    }
    return Optional.of(SecretData.encode(keyStore.toSecretData(trustStore(SERVERS))));
  }

  private KeyStoreFile keyStore(String prefix) throws GeneralSecurityException {
    return read(prefix + "keyStore", KeyStoreFile::readKeyStore);
  }

  private KeyStoreFile trustStore(String prefix) throws GeneralSecurityException {
    return settings.find(prefix + "trustStore.location").isPresent()
        ? read(prefix + "trustStore", KeyStoreFile::readTrustStore)
        : KeyStoreFile.empty();
  }

  private KeyStoreFile read(String store, Parser parser) throws GeneralSecurityException {
    try {
      String path =
          settings.find(store + ".location").orElseThrow(() -> new IOException("it is not set"));
      return parser.parse(files.read(path), password(store));
    } catch (IOException | GeneralSecurityException e) {
      throw new GeneralSecurityException(
          "The store in %s.location cannot be taken over: %s. Correct that on the source, and restart its servers."
              .formatted(store, e.getMessage()),
          e);
    }
  }

  /** As in ZooKeeper, the file takes precedence, and its last line break does not count. */
  private String password(String store) throws IOException {
    var file = settings.find(store + ".passwordPath");
    return file.isPresent()
        ? new String(files.read(file.get()), UTF_8).replaceFirst("\n\\z", "")
        : settings.find(store + ".password").orElse("");
  }
}
