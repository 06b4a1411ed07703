package dev.quorate.operator;

import dev.quorate.operator.config.OperatorConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Derives the name that identifies this operator installation to other installations that watch the
 * same ensembles.
 */
final class InstallationName {
  /**
   * Matches a pod name that consists of a Deployment name, a ReplicaSet hash and a random suffix.
   */
  private static final Pattern DEPLOYMENT_POD_NAME =
      Pattern.compile(
          "^(.+)-[bcdfghjklmnpqrstvwxz2456789]{6,10}-[bcdfghjklmnpqrstvwxz2456789]{5}$");

  private InstallationName() {}

  /** The namespace of the Lease, which defaults to the operator's own namespace. */
  static String namespace(OperatorConfig config, Optional<String> ownNamespace) {
    return config.lease().namespace().or(() -> ownNamespace).orElse("default");
  }

  /**
   * Returns a name that is the same for all replicas and stays the same after a restart.
   *
   * @param namespace the result of {@link #namespace}
   */
  static String name(OperatorConfig config, String namespace) {
    var lease = config.lease();
    return namespace
        + "/"
        + (lease.enabled()
            ? lease.name()
            : lease
                .identity()
                .map(InstallationName::deploymentName)
                .orElseGet(() -> hostAndPort(config)));
  }

  private static String deploymentName(String pod) {
    return DEPLOYMENT_POD_NAME.matcher(pod).replaceFirst("$1");
  }

  /** Two processes on one machine have different ports, unless both are configured with port 0. */
  private static String hostAndPort(OperatorConfig config) {
    return host() + ":" + config.http().port();
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return "localhost";
    }
  }
}
