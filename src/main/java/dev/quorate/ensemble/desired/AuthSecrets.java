package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.pod.AuthTemplate;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Topology;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the Secrets for the ZookeeperUsers of an ensemble, and for the credentials that the user
 * provides for its members.
 */
public final class AuthSecrets {
  private AuthSecrets() {}

  /**
   * Builds the Secret with the checked copies of the user's credentials.
   *
   * @param data the entries as Base64
   */
  public static Secret credentials(Ensemble ensemble, Map<String, String> data) {
    var secret =
        TextSecret.of(ensemble, ensemble.names().credentialsSecret(), TextSecret.OPAQUE, Map.of());
    secret.setData(new TreeMap<>(data));
    return secret;
  }

  /**
   * Builds the Secret for the SASL logins, without any. The controller of the ZookeeperUsers writes
   * them.
   */
  public static Secret emptyUsers(Ensemble ensemble) {
    return TextSecret.of(ensemble, ensemble.names().saslUsersSecret(), TextSecret.OPAQUE, Map.of());
  }

  /**
   * Builds the Secret with the names of the revoked ZookeeperUsers, without any. Their controller
   * creates and writes it.
   */
  public static Secret emptyRevokedUsers(Ensemble ensemble) {
    return TextSecret.of(
        ensemble, ensemble.names().cluster() + "-revoked-users", TextSecret.OPAQUE, Map.of());
  }

  /** Returns the Secrets that new pods mount, without data. */
  public static List<Secret> mounted(Ensemble ensemble, Topology topology) {
    var secrets = new ArrayList<Secret>();
    if (topology.auth().servesSasl()) {
      secrets.add(emptyUsers(ensemble));
    }
    if (AuthTemplate.mountsCredentials(ensemble, topology)) {
      secrets.add(credentials(ensemble, Map.of()));
    }
    return secrets;
  }
}
