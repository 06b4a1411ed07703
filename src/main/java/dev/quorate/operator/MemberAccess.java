package dev.quorate.operator;

import dev.quorate.ensemble.observe.KubernetesMemberLogs;
import dev.quorate.ensemble.observe.MemberLogs;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.Timeouts;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The timeouts, credentials and logs with which all controllers access the members. */
final class MemberAccess {
  /**
   * A member that is being removed may be the leader. An election then takes place between the
   * request and its response.
   */
  static final Timeouts ADMIN_TIMEOUTS =
      new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofSeconds(10));

  private static final int PASSWORD_BYTES = 24;

  private MemberAccess() {}

  /**
   * Short timeouts for requests that block a reconciliation. A request that times out is repeated
   * in the next reconciliation.
   */
  static Timeouts timeouts(Duration timeout) {
    return new Timeouts(timeout, ADMIN_TIMEOUTS.session(), timeout);
  }

  static Optional<Login> superuser(KubernetesClient client, ResourceNames resourceNames) {
    return Login.Superuser.of(
            secret(client, resourceNames, resourceNames.superuserSecret()),
            secret(client, resourceNames, resourceNames.tlsSecret()))
        .map(login -> login);
  }

  private static Map<String, String> secret(
      KubernetesClient client, ResourceNames resourceNames, String name) {
    return Optional.ofNullable(
            client.secrets().inNamespace(resourceNames.namespace()).withName(name).get())
        .map(Secret::getData)
        .orElse(Map.of());
  }

  static MemberLogs logs(OperatorConfig config, KubernetesClient client) {
    return config.diagnosis().readMemberLogs()
        ? new KubernetesMemberLogs(client)
        : MemberLogs.none();
  }

  static Supplier<String> passwordGenerator() {
    var random = new SecureRandom();
    return () -> {
      byte[] bytes = new byte[PASSWORD_BYTES];
      random.nextBytes(bytes);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    };
  }
}
