package dev.quorate.ensemble.desired;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.desired.pod.AuthTemplate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.StorageSettings;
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
   * Builds one Secret of a record about the ZookeeperUsers, without entries. Their controller
   * creates and writes it. The record describes the data, so it is retained with the voters' PVCs.
   *
   * @param kind the end of the first Secret's name
   * @param number zero for the first Secret
   */
  public static Secret emptyRecord(Ensemble ensemble, String kind, int number) {
    var name = ensemble.names().cluster() + "-" + kind + (number == 0 ? "" : "-" + number);
    var secret = TextSecret.of(ensemble, name, TextSecret.OPAQUE, Map.of()).edit().editMetadata();
    if (number > 0) {
      secret.addToLabels(recordSelector(ensemble, kind));
    }
    if (ensemble.storage() instanceof StorageSettings.Persistent persistent
        && persistent.retention().whenDeleted() == RetentionPolicy.RETAIN) {
      secret.withOwnerReferences(List.of());
    }
    return secret.endMetadata().build();
  }

  /** Returns the labels of the Secrets that continue a record. */
  public static Map<String, String> recordSelector(Ensemble ensemble, String kind) {
    var labels = new TreeMap<>(Labels.clusterSelector(ensemble.names().cluster()));
    labels.put(Labels.CONTINUES, kind);
    return labels;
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
