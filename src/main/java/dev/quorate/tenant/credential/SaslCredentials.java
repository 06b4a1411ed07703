package dev.quorate.tenant.credential;

import dev.quorate.model.Jaas;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The SASL login that the Secret of a ZookeeperUser gets.
 *
 * @param aclName the name in ACLs
 * @param login the DIGEST-MD5 login, or the Kerberos principal
 * @param password empty with Kerberos, where the application has its own keytab
 * @param needsCertificate whether the ensemble has TLS, so that it may require a client certificate
 * @param condition the Ready condition while the members do not have the newest password yet
 * @param previousValidUntil when the last replaced password expires
 */
public record SaslCredentials(
    String aclName,
    String login,
    Optional<String> password,
    boolean needsCertificate,
    Optional<ConditionValue> condition,
    Optional<Instant> previousValidUntil) {
  public static final String JAAS_KEY = "jaas.conf";
  static final Set<String> SECRET_KEYS =
      Set.of(JAAS_KEY, ResourceKeys.USERNAME, ResourceKeys.PASSWORD);

  /** The path at which an application is expected to mount its keytab. */
  private static final String KEYTAB_PATH = "/zookeeper-kerberos/keytab";

  String aclLogin() {
    return UserIdentity.saslLogin(aclName);
  }

  /**
   * Returns whether the data of a user's Secret has this login and password. The JAAS file counts,
   * because a user may have edited only the password key.
   */
  public static boolean isPublished(String login, String password, Map<String, String> data) {
    return secretData(login, Optional.of(password)).get(JAAS_KEY).equals(data.get(JAAS_KEY));
  }

  /** Like {@link #isPublished}, also for a Kerberos principal. */
  public boolean isPublishedIn(Map<String, String> data) {
    return toSecretData().get(JAAS_KEY).equals(data.get(JAAS_KEY));
  }

  Map<String, String> toSecretData() {
    return secretData(login, password);
  }

  private static Map<String, String> secretData(String login, Optional<String> password) {
    var entries = new TreeMap<>(Map.of(ResourceKeys.USERNAME, login));
    if (password.isPresent()) {
      entries.put(ResourceKeys.PASSWORD, password.get());
      entries.put(JAAS_KEY, Jaas.section("Client", Jaas.DIGEST_MODULE, entries));
    } else {
      var options =
          Map.of(
              "principal", login,
              "keyTab", KEYTAB_PATH,
              "useKeyTab", "true",
              "storeKey", "true",
              "doNotPrompt", "true");
      entries.put(JAAS_KEY, Jaas.section("Client", Jaas.KERBEROS_MODULE, options));
    }
    return SecretData.encode(entries);
  }

  @Override
  public String toString() {
    return "SaslCredentials[" + login + "]";
  }
}
