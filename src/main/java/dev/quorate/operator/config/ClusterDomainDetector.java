package dev.quorate.operator.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects the DNS domain of the Kubernetes cluster from the search list that the kubelet writes
 * into this pod's {@code resolv.conf}: {@code search ns.svc.cluster.local svc.cluster.local
 * cluster.local}.
 */
public final class ClusterDomainDetector {
  private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");
  private static final String SEARCH = "search";
  private static final String SERVICE_DOMAIN_PREFIX = "svc.";

  private ClusterDomainDetector() {}

  /**
   * Whether the detected domain equals the configured one, so that member pods know themselves by
   * their host names in the dynamic configuration. Returns false outside of a Kubernetes cluster.
   */
  public static boolean matchesConfigured(String domain) {
    return read(RESOLV_CONF).equals(Optional.of(domain));
  }

  /**
   * Returns an error if the configured domain is neither the detected one nor an alias of it. The
   * operator would write such a domain into the connect strings and certificates of every running
   * ensemble.
   */
  public static Optional<String> findError(String domain) {
    return findError(domain, RESOLV_CONF, ClusterDomainDetector::resolves);
  }

  static Optional<String> findError(String domain, Path resolvConf, Predicate<String> resolves) {
    var apiService = "kubernetes.default.svc." + domain;
    return read(resolvConf)
        .filter(detected -> !detected.equals(domain) && !resolves.test(apiService + "."))
        .map(detected ->
            "%s='%s' is invalid: %s does not resolve. Set it to %s (Helm value operator.clusterDomain)."
                .formatted(Setting.CLUSTER_DOMAIN.variable(), domain, apiService, detected));
  }

  private static boolean resolves(String host) {
    try {
      return InetAddress.getAllByName(host).length > 0;
    } catch (UnknownHostException _) {
      return false;
    }
  }

  static Optional<String> read(Path resolvConf) {
    try (var lines = Files.lines(resolvConf)) {
      return lines
          .map(line -> line.strip().split("\\s+"))
          .filter(fields -> fields[0].equals(SEARCH))
          .flatMap(Arrays::stream)
          .filter(domain -> domain.startsWith(SERVICE_DOMAIN_PREFIX))
          .map(domain -> domain.substring(SERVICE_DOMAIN_PREFIX.length()))
          .findFirst();
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
