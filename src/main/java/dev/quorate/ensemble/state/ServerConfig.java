package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings in a configuration ConfigMap that the operator must know about a running server.
 *
 * @param enforcesQuotas whether a server rejects writes that exceed a hard quota
 * @param kerberosPrincipal the principal for which clients need a ticket; empty without Kerberos
 * @param limitsConnections whether a server closes new connections beyond some number
 */
public record ServerConfig(
    boolean enforcesQuotas, Optional<String> kerberosPrincipal, boolean limitsConnections) {

  private static final Pattern PRINCIPAL = Pattern.compile("\\bprincipal=\"([^\"]+)\"");

  /** Returns empty if the files are not the configuration of a server. */
  public static Optional<ServerConfig> parse(Map<String, String> files) {
    var principal = PRINCIPAL.matcher(files.getOrDefault(ResourceKeys.JAAS_CONF, "")).results();
    return Optional.ofNullable(files.get(ResourceKeys.ZOO_CFG))
        .map(zooCfg ->
            new ServerConfig(
                zooCfg.lines().anyMatch("enforceQuota=true"::equals),
                principal.map(match -> match.group(1)).findFirst(),
                limitsConnections(zooCfg)));
  }

  /** Without the key, ZooKeeper limits each client, but not the total. */
  private static boolean limitsConnections(String zooCfg) {
    return zooCfg.lines().noneMatch("maxClientCnxns=0"::equals)
        || zooCfg
            .lines()
            .anyMatch(line -> line.startsWith("maxCnxns=") && !line.equals("maxCnxns=0"));
  }
}
