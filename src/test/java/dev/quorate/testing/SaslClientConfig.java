package dev.quorate.testing;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.URIParameter;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Gives ZooKeeper clients in this JVM different SASL logins. A JVM has one JAAS configuration, so
 * each client gets its own section in it.
 */
public final class SaslClientConfig {
  private static final Map<String, AppConfigurationEntry[]> SECTIONS = new ConcurrentHashMap<>();

  static {
    Configuration.setConfiguration(
        new Configuration() {
          @Override
          public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            return SECTIONS.get(name);
          }
        });
  }

  private SaslClientConfig() {}

  /**
   * Returns the settings of an application that uses {@code jaas.conf} and {@code
   * client.properties} from the Secret of its ZookeeperUser.
   *
   * @param secret the decoded data of that Secret
   */
  public static ZKClientConfig of(Map<String, String> secret) throws IOException {
    var config = ofJaas(secret.get("jaas.conf"));
    var properties = new Properties();
    properties.load(new StringReader(secret.get("client.properties")));
    properties
        .stringPropertyNames()
        .forEach(key -> config.setProperty(key, properties.getProperty(key)));
    return config;
  }

  /**
   * Returns settings that log in with the section {@code Client} of a JAAS file, which the JDK
   * parses.
   */
  public static ZKClientConfig ofJaas(String jaas) throws IOException {
    var file = Files.writeString(Files.createTempFile("jaas", ".conf"), jaas);
    var section = file.getFileName().toString();
    try {
      SECTIONS.put(
          section,
          Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()))
              .getAppConfigurationEntry("Client"));
    } catch (GeneralSecurityException e) {
      throw new IOException("the JAAS file cannot be parsed", e);
    } finally {
      Files.delete(file);
    }
    var config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
    config.setProperty("zookeeper.fips-mode", "false");
    return config;
  }
}
