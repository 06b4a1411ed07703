package dev.quorate.tenant.user.plan;

import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.credential.UserIdentity;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the keys of a user's Secret that tell its applications where and how to connect. */
public final class UserConnectionDetails {
  /** The Secret keys that are correct only if they include the application's chroot path. */
  private static final List<String> CHROOT_DEPENDENT_KEYS =
      List.of("client.properties", "connectString", "ZOOKEEPER", ConnectionDetails.CHROOT);

  /** The keys whose values differ between plaintext and TLS. */
  private static final List<String> TLS_KEYS =
      List.of("client.properties", "connectString", "endpoint", "outsideHosts");

  private UserConnectionDetails() {}

  /** A user without any path gets no keys that depend on the chroot. */
  static SortedMap<String, String> withoutChroot(String login, CachedEnsemble ensemble) {
    var details = of(login, ensemble, "");
    details.keySet().removeIf(key -> CHROOT_DEPENDENT_KEYS.stream().anyMatch(key::endsWith));
    return details;
  }

  static SortedMap<String, String> of(String login, CachedEnsemble ensemble, String chroot) {
    var entries = connectionEntries(login, ensemble, chroot);
    var details =
        UserIdentity.isSasl(login)
            ? ConnectionDetails.withSaslLogin(entries, ensemble.ensemble().auth())
            : entries;
    // The Service Binding specification defines these four keys.
    details.put("type", "zookeeper");
    details.put("provider", Labels.MANAGER);
    details.put("host", details.get("ZOOKEEPER_HOST"));
    details.put("port", details.get("ZOOKEEPER_CLIENT_PORT"));
    return new TreeMap<>(SecretData.encode(details));
  }

  /**
   * Returns the TLS settings for a certificate, and those without a client certificate for a
   * password. A Sasl user gets the ensemble's general settings until a certificate is required, and
   * then the TLS settings. It keeps their copies with the prefix {@code tls.}, to which its
   * applications could switch in advance.
   */
  private static SortedMap<String, String> connectionEntries(
      String login, CachedEnsemble cached, String chroot) {
    var tls = ConnectionDetails.tlsEntries(cached.ensemble(), cached.topology(), chroot);
    return switch (UserIdentity.typeOf(login)) {
      case CERTIFICATE -> tls;
      case PASSWORD ->
          ConnectionDetails.entriesWithoutCertificate(cached.ensemble(), cached.topology(), chroot);
      case SASL -> {
        if (!cached.requiresClientCertificate()) {
          yield ConnectionDetails.entries(cached.ensemble(), cached.topology(), chroot);
        }
        TLS_KEYS.stream()
            .filter(tls::containsKey)
            .forEach(key -> tls.put("tls." + key, tls.get(key)));
        yield tls;
      }
    };
  }
}
