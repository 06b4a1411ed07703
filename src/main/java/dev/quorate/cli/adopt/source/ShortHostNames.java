package dev.quorate.cli.adopt.source;

import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds and qualifies the host names in a source's server list that the operator and the new
 * members cannot resolve.
 */
public record ShortHostNames(SourceEnsemble source) {
  /**
   * How to change a server list that has a version, which a restarted server gets from its peers.
   */
  public static final String RESET_STEPS =
      "The servers use dynamic reconfiguration, so they ignore a changed server list. In the same restart, disable reconfigEnabled"
          + " and remove any dynamicConfigFile from zoo.cfg, and enable reconfigEnabled again afterwards.";

  private static final String SERVERS_VARIABLE = "ZOO_SERVERS";
  private static final Pattern HOST = Pattern.compile("server\\.\\d+=([^:\\s]+)");

  /** Returns whether the server has such a name. */
  public boolean contains(ServerLine server) {
    return isShort(server.host());
  }

  /** The operator runs in a different namespace, where the name POD.SERVICE does not resolve. */
  private boolean isShort(String host) {
    return host.matches("[^.:]*|0\\.0\\.0\\.0")
        || (source.objects().isPresent() && host.matches("[^.]+\\.[^.]+"));
  }

  /** Returns whether the leader's server list has such names. */
  public boolean exist() {
    return source.servers().stream().anyMatch(this::contains);
  }

  /** Returns whether any server would hand such names to a peer with dynamic reconfiguration. */
  public boolean areInDynamicConfig() {
    return source
        .servingMembers()
        .flatMap(server -> server.membership().ifKnown().stream())
        .map(SourceMembership::config)
        .filter(config -> config.version() != 0)
        .map(QuorumConfig::servers)
        .anyMatch(servers -> servers.stream().anyMatch(this::contains));
  }

  /** Names the problem, and the remedy that works for this source. */
  public String describe() {
    var hosts = source.servers().stream().filter(this::contains).map(ServerLine::host).toList();
    String problem =
        "The new members cannot resolve these host names in the server list: %s. "
            .formatted(String.join(", ", hosts));
    if (qualify().isEmpty()) {
      return problem
          + "Configure every source server with its fully qualified domain name (FQDN), and restart the servers."
          + (areInDynamicConfig() ? " " + RESET_STEPS : "")
          + source.adviceOnOutdatedServerList();
    }
    return problem
        + "This command adds the namespace to the names in %s%s: %s"
            .formatted(
                SERVERS_VARIABLE,
                areInDynamicConfig() ? ", in two rolling restarts" : "",
                ShellLine.format(
                    "kubectl zk adopt prepare %s -n %s", source.name(), source.namespace()));
  }

  /**
   * Returns the StatefulSet with qualified names, and without the dynamic reconfiguration that
   * would keep the old ones. Returns empty unless the official image takes both from its variables.
   */
  public Optional<StatefulSet> qualify() {
    return source
        .objects()
        .map(SourceObjects::template)
        .filter(ShortHostNames::isConfiguredByVariables)
        .flatMap(this::qualify);
  }

  private Optional<StatefulSet> qualify(StatefulSetSettings template) {
    var changed = new StatefulSetBuilder(template.statefulSet()).build();
    String service = "." + changed.getSpec().getServiceName();
    String servers =
        template
            .environment()
            .get(SERVERS_VARIABLE)
            .replace(service + ":", service + "." + source.namespace() + ":");
    if (HOST.matcher(servers).results().anyMatch(host -> isShort(host.group(1)))) {
      return Optional.empty();
    }
    var server = StatefulSetSettings.serverContainer(changed);
    if (!servers.equals(template.environment().get(SERVERS_VARIABLE))) {
      SourcePreparation.setVariable(server, SERVERS_VARIABLE, servers);
    }
    String extra = template.environment().getOrDefault(SourcePreparation.EXTRA_VARIABLE, "");
    if (areInDynamicConfig() && extra.contains(SourcePreparation.RECONFIG)) {
      SourcePreparation.setVariable(server, SourcePreparation.EXTRA_VARIABLE, unprepared(extra));
    }
    return Optional.of(changed);
  }

  private static boolean isConfiguredByVariables(StatefulSetSettings template) {
    var script = StartScript.of(template);
    return SourceInstaller.of(template.statefulSet()) == SourceInstaller.OFFICIAL_IMAGE
        && template.environment().containsKey(SERVERS_VARIABLE)
        && template.findMountedConfig().isEmpty()
        && script.runsEntrypoint()
        && Stream.of(SERVERS_VARIABLE + "=", "reconfigEnabled", "zoo.cfg")
            .noneMatch(script::contains);
  }

  /** The next preparation adds all of these settings again. */
  private static String unprepared(String extraConfig) {
    return Stream.of(extraConfig.split("\\s+"))
        .filter(setting -> !setting.equals(SourcePreparation.RECONFIG))
        .filter(setting -> !SourcePreparation.SAFEGUARDS.contains(setting))
        .collect(Collectors.joining(" "));
  }
}
