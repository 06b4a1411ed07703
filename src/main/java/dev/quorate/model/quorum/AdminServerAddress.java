package dev.quorate.model.quorum;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the bind address of ZooKeeper's AdminServer. The AdminServer shows the connected clients
 * to anyone who reaches it, and its HTTP server has had vulnerabilities. It therefore binds to
 * loopback, unless the ensemble has exposed it from the start or the spec sets a different address.
 */
public final class AdminServerAddress {
  /** The key in {@code spec.config} that sets the address. */
  public static final String CONFIG_KEY = "admin.serverAddress";

  /** The address that is reachable only from inside the pod. */
  public static final String LOOPBACK = "127.0.0.1";

  /**
   * The environment variable that passes the address to the pod's scripts. It is absent if the
   * AdminServer is reachable from outside the pod.
   */
  public static final String ENV_VAR = "QUORATE_ADMIN_ADDRESS";

  private AdminServerAddress() {}

  /** Returns whether new pods bind the AdminServer to loopback. */
  public static boolean isLoopback(Ensemble ensemble, Topology topology) {
    return configuredAddress(ensemble)
        .map(LOOPBACK::equals)
        .orElse(topology.security().has(Security.Flag.ADMIN_ON_LOOPBACK));
  }

  /**
   * Returns the address from the spec if it changes whether the AdminServer binds to loopback,
   * compared with the ensemble's default.
   */
  public static Optional<String> findOverride(Ensemble ensemble, Topology topology) {
    return configuredAddress(ensemble)
        .filter(_ ->
            isLoopback(ensemble, topology)
                != topology.security().has(Security.Flag.ADMIN_ON_LOOPBACK));
  }

  private static Optional<String> configuredAddress(Ensemble ensemble) {
    return Optional.ofNullable(ensemble.config().get(CONFIG_KEY));
  }

  /** Returns whether an existing pod or pod template binds the AdminServer to loopback. */
  public static boolean isLoopback(PodSpec pod) {
    return Stream.ofNullable(pod)
        .flatMap(spec -> spec.getContainers().stream())
        .filter(container -> ResourceKeys.SERVER_CONTAINER.equals(container.getName()))
        .flatMap(container -> container.getEnv().stream())
        .anyMatch(AdminServerAddress::isLoopbackVariable);
  }

  /** Returns whether an environment variable of the ZooKeeper container is {@link #ENV_VAR}. */
  public static boolean isLoopbackVariable(EnvVar variable) {
    return ENV_VAR.equals(variable.getName());
  }
}
