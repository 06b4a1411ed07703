package dev.quorate.application;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.application.connection.UserConnectionDetails;
import dev.quorate.application.tree.UserIdentity;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.LockoutCheck;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.Reason;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.SecretData;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds the connection details and the trusted CAs to the credentials in a ZookeeperUser's Secret.
 */
record UserSecretContent(KubernetesClient client, UserZnodeIndex index) {
  private static final String NO_CHROOT_MESSAGE =
      "the Secret contains the credentials and ZOOKEEPER_HOSTS; connectString, ZOOKEEPER"
          + " and client.properties need a chroot path, so create a ZookeeperZnode with this user"
          + " as spec.owner to get them";

  /**
   * Returns the data of the Secret.
   *
   * @param existing the data that the Secret has now
   */
  SortedMap<String, String> data(
      ZookeeperUser user,
      Map<String, String> existing,
      CachedEnsemble ensemble,
      IssuedCredentials credentials) {
    var data = new TreeMap<>(credentials.data());
    var login = credentials.userIdentity().currentLogin();
    var current = SecretData.decode(existing, ConnectionDetails.CHROOT);
    var owned = index.chrootCandidates(user, current);
    // An application that lost its chroot would continue at the root, so the current path stays
    // until the user owns a different one.
    data.putAll(
        current
            .filter(owned::contains)
            .or(() -> owned.stream().findFirst())
            .or(() -> current)
            .map(chroot -> UserConnectionDetails.of(login, ensemble, chroot))
            .orElseGet(() -> UserConnectionDetails.withoutChroot(login, ensemble)));
    if (ensemble.acceptsTlsClients() && !UserIdentity.isCertificate(login)) {
      data.putAll(trustData(ensemble, existing));
    }
    return data;
  }

  /**
   * Returns the trusted CAs for a password user over TLS. Keeps the existing entries if the CA
   * Secret cannot be read.
   */
  private Map<String, String> trustData(CachedEnsemble ensemble, Map<String, String> existing) {
    try {
      var entries = readCaMaterial(ensemble).trustData();
      if (!needsTrustStore(entries, existing)) {
        entries.remove(ResourceKeys.TRUST_STORE);
      }
      return entries;
    } catch (GeneralSecurityException _) {
      var keys = Set.of(ResourceKeys.TLS_CA, ResourceKeys.MEMBERS_CA, ResourceKeys.TRUST_STORE);
      return ClientCertificateIssuer.select(existing, keys);
    }
  }

  /**
   * A container cannot start if {@code envFrom} names a Secret with binary data. A user without a
   * certificate therefore gets the trust store only when two CAs share a name, and then keeps it.
   */
  private static boolean needsTrustStore(Map<String, String> trust, Map<String, String> current) {
    var cas = SecretData.decode(trust, ResourceKeys.MEMBERS_CA).orElseThrow();
    return CertificateReader.hasDuplicateSubjects(cas)
        || (current.containsKey(ResourceKeys.TRUST_STORE)
            && !current.containsKey(ResourceKeys.CLIENT_PEM));
  }

  ClientCertificateIssuer.CaMaterial readCaMaterial(CachedEnsemble ensemble)
      throws GeneralSecurityException {
    var names = ensemble.ensemble().names();
    var members = SecretData.decodeAll(read(names.namespace(), names.tlsSecret()));
    var cas = SecretData.decodeAll(read(names.namespace(), names.caSecret()));
    var clients = SecretData.decodeAll(read(names.namespace(), names.clientTlsSecret()));
    return new ClientCertificateIssuer.CaMaterial(
        LockoutCheck.readCas(cas, members, clients).toSecretData(),
        members.getOrDefault(ResourceKeys.SERVER_CA, ""));
  }

  /** Adds to the condition of valid credentials which chroot path the data has. */
  ConditionValue readyCondition(
      IssuedCredentials credentials, ZookeeperUser user, SortedMap<String, String> data) {
    if (!credentials.condition().isTrue()) {
      return credentials.condition();
    }
    var path = SecretData.decode(data, ConnectionDetails.CHROOT);
    var otherPaths = new ArrayList<>(index.chrootCandidates(user, path));
    otherPaths.remove(path.orElse(""));
    var text =
        path.isEmpty()
            ? NO_CHROOT_MESSAGE
            : otherPaths.isEmpty()
                ? credentials.condition().message()
                : "the Secret uses one of this user's paths as chroot; use the ConfigMaps of the"
                    + " ZookeeperZnodes for the other paths: "
                    + String.join(", ", otherPaths);
    var validUntil =
        credentials.previousValidUntil().map(end -> end.truncatedTo(ChronoUnit.SECONDS));
    var note = validUntil.map(end -> "; the previous credentials stay valid until " + end);
    return ConditionValue.ofTrue(Reason.USER_READY, text + note.orElse(""));
  }

  private Map<String, String> read(String namespace, String name) {
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
        .map(Secret::getData)
        .orElseGet(Map::of);
  }
}
