package dev.quorate.model.spec;

import java.util.Optional;

/**
 * The source of the server certificate that members present to clients, if the operator does not
 * issue it. The certificate comes from cert-manager or from a Secret that the user provides.
 *
 * @param secret the name of the Secret that contains the certificate
 * @param issuer the cert-manager issuer; empty if the user provides the Secret
 */
public record CertificateSource(String secret, Optional<Issuer> issuer) {
  /** The API group of cert-manager's resources and built-in issuers. */
  public static final String CERT_MANAGER_GROUP = "cert-manager.io";

  /** A reference to a built-in or external cert-manager issuer. */
  public record Issuer(String name, String kind, String group, RequestOptions request) {}

  /**
   * The options of the certificate that is requested from the issuer.
   *
   * @param commonName empty for no common name
   * @param keyAlgorithm the algorithm name as cert-manager spells it
   * @param shortNames whether to include DNS names that resolve only through the search domains of
   *     the Kubernetes cluster
   */
  public record RequestOptions(
      Optional<String> commonName, String keyAlgorithm, boolean shortNames) {
    /** Options that most issuers accept. */
    public static final RequestOptions DEFAULT =
        new RequestOptions(Optional.empty(), "ECDSA", true);
  }
}
