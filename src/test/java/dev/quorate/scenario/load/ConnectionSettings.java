package dev.quorate.scenario.load;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * How clients connect to the members of an ensemble.
 *
 * @param addresses supplies the members' current addresses
 * @param config the configuration of the client library
 */
record ConnectionSettings(
    Supplier<? extends Collection<String>> addresses, int port, ZKClientConfig config) {
  private static final int PLAINTEXT_PORT = 2181;
  private static final int TLS_PORT = 2281;

  /** Returns settings for plaintext connections. */
  static ConnectionSettings plain(Supplier<? extends Collection<String>> addresses) {
    return new ConnectionSettings(addresses, PLAINTEXT_PORT, new ZKClientConfig());
  }

  /**
   * Returns settings for TLS. Host name verification is off, because tests connect by IP address
   * and the certificates contain only host names.
   */
  static ConnectionSettings encrypted(Supplier<? extends Collection<String>> addresses, Secret keys)
      throws IOException {
    var config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty(
        "zookeeper.ssl.keyStore.location", writeTempFile(keys, ResourceKeys.CLIENT_PEM));
    config.setProperty(
        "zookeeper.ssl.trustStore.location", writeTempFile(keys, ResourceKeys.MEMBERS_CA));
    config.setProperty("zookeeper.ssl.hostnameVerification", "false");
    return new ConnectionSettings(addresses, TLS_PORT, config);
  }

  private static String writeTempFile(Secret secret, String key) throws IOException {
    var file = Files.createTempFile("client", ".pem");
    file.toFile().deleteOnExit();
    return Files.writeString(file, SecretData.decodeAll(secret.getData()).get(key)).toString();
  }

  /** Returns the same settings for a single member. */
  ConnectionSettings onlyTo(String address) {
    return new ConnectionSettings(() -> List.of(address), port, config);
  }
}
