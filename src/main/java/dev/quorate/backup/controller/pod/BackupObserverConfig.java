package dev.quorate.backup.controller.pod;

import dev.quorate.backup.task.BackupTask;
import dev.quorate.ensemble.desired.config.AuthConfig;
import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Selects the {@code zoo.cfg} settings that a backup pod needs to follow the leader like an
 * observer, without serving clients: the timeouts, the transaction format and quorum TLS.
 */
public final class BackupObserverConfig {
  private static final Set<String> SHARED_KEYS =
      Set.of("tickTime", "initLimit", "syncLimit", "closeSessionTxn.enabled");
  private static final Set<String> QUORUM_TLS_KEYS =
      Set.of("sslQuorum", "portUnification", "fips-mode");
  private static final String QUORUM_SSL_PREFIX = "ssl.quorum.";

  private BackupObserverConfig() {}

  /**
   * Returns the settings.
   *
   * @param certificateDirectory the directory that contains the members' certificates
   */
  public static Map<String, String> of(
      Ensemble ensemble, Security security, String certificateDirectory) {
    var keys = new TreeMap<>(ZooCfg.userSettingsWithDefaults(ensemble));
    keys.keySet().retainAll(SHARED_KEYS);
    TlsConfig.of(ensemble, security)
        .forEach((key, value) -> {
          if (key.startsWith(QUORUM_SSL_PREFIX) || QUORUM_TLS_KEYS.contains(key)) {
            keys.put(key, value);
          }
        });
    if (security.tls().usesTls()) {
      keys.put(
          QUORUM_SSL_PREFIX + "keyStore.location",
          certificateDirectory + "/" + ResourceKeys.MEMBER_PEM);
      keys.put(
          QUORUM_SSL_PREFIX + "trustStore.location",
          certificateDirectory + "/" + ResourceKeys.MEMBERS_CA);
    }
    return keys;
  }

  /**
   * Returns the settings that override those of {@link #of} while members use the credentials of an
   * adopted ensemble.
   *
   * @param credentialsDirectory the directory that contains these credentials
   */
  public static Map<String, String> forPreviousServers(
      AuthStage stage, String credentialsDirectory) {
    var keys = AuthConfig.betweenServers(stage);
    if (stage.trustsPreviousCa()) {
      keys.put(
          QUORUM_SSL_PREFIX + "trustStore.location",
          credentialsDirectory + "/" + ResourceKeys.ALL_MEMBER_CAS);
    }
    if (stage.acceptsPreviousLogin()) {
      keys.put(
          BackupTask.JAAS_FILE_SETTING, credentialsDirectory + "/" + ResourceKeys.PREVIOUS_LOGIN);
    }
    return keys;
  }
}
