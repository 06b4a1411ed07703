package dev.quorate.ensemble.desired;

import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;

/**
 * Builds the three TLS Secrets of an ensemble: for the CAs, the members and the clients. The CA
 * keys are in a separate Secret, so that either the CA Secret or the members' Secret can be lost
 * without harm while the other one exists.
 */
public final class CertificateSecrets {
  private static final String TLS_SECRET_TYPE = "kubernetes.io/tls";

  private CertificateSecrets() {}

  /** Builds the Secret with the CA keys. No pod mounts it. */
  public static Secret caSecret(Ensemble ensemble, Map<String, String> entries) {
    return TextSecret.of(ensemble, ensemble.names().caSecret(), TextSecret.OPAQUE, entries);
  }

  /**
   * Builds the Secret with the certificates that members present and trust, and the operator's
   * client certificate.
   */
  public static Secret membersSecret(Ensemble ensemble, Map<String, String> entries) {
    return TextSecret.of(ensemble, ensemble.names().tlsSecret(), TextSecret.OPAQUE, entries);
  }

  /** Builds the Secret with the certificates that applications present and trust. */
  public static Secret clientSecret(Ensemble ensemble, Map<String, String> entries) {
    return TextSecret.of(ensemble, ensemble.names().clientTlsSecret(), TLS_SECRET_TYPE, entries);
  }

  /**
   * Returns the Secrets that the ensemble needs without data, to check whether unmanaged Secrets
   * already have these names.
   */
  public static List<HasMetadata> emptySecrets(Ensemble ensemble) {
    var cas = caSecret(ensemble, Map.of());
    var members = membersSecret(ensemble, Map.of());
    return ensemble.tls().isPresent()
        ? List.of(cas, members, clientSecret(ensemble, Map.of()))
        : List.of(cas, members);
  }
}
