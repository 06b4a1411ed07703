package dev.quorate.cli.cluster;

import dev.quorate.api.SaslClients;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.session.ClientCertificate;
import dev.quorate.zookeeper.session.Login;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import java.util.Optional;

/**
 * The port and credentials with which the CLI opens a session with an ensemble: plaintext, or TLS
 * with the client certificate for applications if the ensemble requires TLS.
 */
public record SessionAccess(int port, Login login) {

  public static SessionAccess of(ApiConnection apiConnection, ClusterFacts facts) {
    boolean encrypted =
        facts
            .status()
            .map(ZookeeperClusterStatus::endpoint)
            .filter(endpoint -> endpoint.endsWith(":" + ServerLine.TLS_CLIENT_PORT))
            .isPresent();
    if (!encrypted) {
      return new SessionAccess(
          ServerLine.CLIENT_PORT,
          new Login.Anonymous(Optional.empty(), admission(apiConnection, facts)));
    }
    var secretName =
        new ResourceNames(apiConnection.namespace(), facts.name(), "").clientTlsSecret();
    var certificate =
        ClientCertificate.ofClients(readSecretData(apiConnection, secretName))
            .orElseThrow(() ->
                new CommandException(
                    ("%s requires TLS, but the Secret %s is missing or has no client"
                            + " certificate. See docs/how-to/certificates.md.")
                        .formatted(facts.name(), secretName)));
    return new SessionAccess(
        ServerLine.TLS_CLIENT_PORT, new Login.Anonymous(Optional.of(certificate)));
  }

  /**
   * During a rolling restart, single members require SASL while the status shows a different stage.
   * The status and the spec count too, because the pods may be unreadable or restart soon.
   */
  private static Optional<String> admission(ApiConnection apiConnection, ClusterFacts facts) {
    boolean requiresSasl =
        facts.pods().ifKnown().stream()
                .flatMap(pods -> pods.values().stream())
                .anyMatch(PodSummary::requiresSasl)
            || facts
                .status()
                .map(ZookeeperClusterStatus::sasl)
                .filter(sasl -> AuthStage.Sasl.REQUIRED.text().equals(sasl.stage()))
                .isPresent()
            || Optional.ofNullable(facts.resource().getSpec())
                .map(ZookeeperClusterSpec::sasl)
                .filter(sasl -> sasl.clients() == SaslClients.REQUIRED)
                .isPresent();
    return requiresSasl
        ? Optional.of(superuser(apiConnection, facts.name()).password())
        : Optional.empty();
  }

  /** Returns the same access with the superuser's password, which bypasses ACLs. */
  public SessionAccess asSuperuser(ApiConnection apiConnection, String name) {
    return new SessionAccess(
        port, new Login.Superuser(superuser(apiConnection, name).password(), login.certificate()));
  }

  private static Login.Superuser superuser(ApiConnection apiConnection, String name) {
    var secretName = new ResourceNames(apiConnection.namespace(), name, "").superuserSecret();
    return Login.Superuser.of(readSecretData(apiConnection, secretName))
        .orElseThrow(() ->
            new CommandException(
                ("Cannot authenticate as the superuser: the Secret %s is missing or"
                        + " has no password. See docs/how-to/users-and-acls.md.")
                    .formatted(secretName)));
  }

  private static Map<String, String> readSecretData(
      ApiConnection apiConnection, String secretName) {
    return Optional.ofNullable(apiConnection.resources(Secret.class).withName(secretName).get())
        .map(Secret::getData)
        .orElse(Map.of());
  }
}
