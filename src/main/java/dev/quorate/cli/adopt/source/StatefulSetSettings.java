package dev.quorate.cli.adopt.source;

import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerPort;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the settings of a source server from its pod template. This is an estimate for the cases
 * in which {@link ServerProcess} cannot be read, or no server runs with the template yet.
 *
 * @param configMaps returns the data of a ConfigMap by its name
 */
public record StatefulSetSettings(
    StatefulSet statefulSet, Function<String, Map<String, String>> configMaps) {
  /** The variables of the official image, of Bitnami's image and of Confluent's image. */
  private static final Map<String, String> SETTINGS_BY_VARIABLE =
      Map.ofEntries(
          Map.entry("ZOO_DATA_DIR", "dataDir"),
          Map.entry("ZOO_DATA_LOG_DIR", "dataLogDir"),
          Map.entry("ZOO_TICK_TIME", "tickTime"),
          Map.entry("ZOO_INIT_LIMIT", "initLimit"),
          Map.entry("ZOO_SYNC_LIMIT", "syncLimit"),
          Map.entry("ZOO_MAX_CLIENT_CNXNS", "maxClientCnxns"),
          Map.entry("ZOO_MAX_CNXNS", "maxCnxns"),
          Map.entry("ZOO_MAX_SESSION_TIMEOUT", "maxSessionTimeout"),
          Map.entry("ZOO_PORT_NUMBER", "clientPort"),
          Map.entry("ZOO_SNAPCOUNT", "snapCount"),
          Map.entry("ZOO_PRE_ALLOC_SIZE", "preAllocSize"),
          Map.entry("ZOO_AUTOPURGE_INTERVAL", "autopurge.purgeInterval"),
          Map.entry("ZOO_AUTOPURGE_PURGEINTERVAL", "autopurge.purgeInterval"),
          Map.entry("ZOO_AUTOPURGE_RETAIN_COUNT", "autopurge.snapRetainCount"),
          Map.entry("ZOO_AUTOPURGE_SNAPRETAINCOUNT", "autopurge.snapRetainCount"),
          Map.entry("ZOO_4LW_COMMANDS_WHITELIST", ServerSettings.WHITELIST),
          Map.entry("ZOO_RECONFIG_ENABLED", "reconfigEnabled"),
          Map.entry("ZOO_ENABLE_AUTH", "requireClientAuthScheme"),
          Map.entry("ZOO_ENABLE_QUORUM_AUTH", "quorum.auth.enableSasl"),
          Map.entry("ZOO_TLS_CLIENT_ENABLE", "secureClientPort"),
          Map.entry("ZOO_TLS_QUORUM_ENABLE", "sslQuorum"),
          Map.entry("ZOOKEEPER_CLIENT_PORT", "clientPort"),
          Map.entry("ZOOKEEPER_SECURE_CLIENT_PORT", "secureClientPort"));

  private static final Pattern SETTING_VARIABLE =
      Pattern.compile("(?:PULSAR_PREFIX|ZOO_CFG)_(?!EXTRA$)(.+)");

  /** A quoted line of zoo.cfg in a start script. */
  private static final Pattern QUOTED_SETTING =
      Pattern.compile("['\"]([a-z0-9][\\w.]*)=([^'\"$]+)['\"]");

  /**
   * A zoo.cfg that comes from a ConfigMap.
   *
   * @param directory where the file appears in the container
   */
  record MountedConfig(String directory, String text) {}

  /** Reads the ConfigMaps from the namespace of the StatefulSet. */
  public static StatefulSetSettings of(KubernetesClient client, StatefulSet statefulSet) {
    var configMaps = client.configMaps().inNamespace(statefulSet.getMetadata().getNamespace());
    return new StatefulSetSettings(
        statefulSet,
        name ->
            Optional.ofNullable(configMaps.withName(name).get())
                .map(map -> map.getData())
                .orElse(Map.of()));
  }

  /** Returns the container with the client port, or else the one with the usual name. */
  public static Container serverContainer(StatefulSet statefulSet) {
    return serverContainer(statefulSet.getSpec().getTemplate().getSpec().getContainers());
  }

  static Container serverContainer(List<Container> containers) {
    return Stream.concat(
            containers.stream().filter(StatefulSetSettings::hasClientPort),
            containers.stream().filter(c -> ResourceKeys.SERVER_CONTAINER.equals(c.getName())))
        .findFirst()
        .orElse(containers.getFirst());
  }

  private static boolean hasClientPort(Container container) {
    return container.getPorts().stream()
        .anyMatch(port ->
            port.getContainerPort() == ServerLine.CLIENT_PORT
                || ServerPort.CLIENT.name().equals(port.getName()));
  }

  /** Returns the command and the arguments of a container as one text. */
  static String script(Container container) {
    return Stream.concat(container.getCommand().stream(), container.getArgs().stream())
        .collect(Collectors.joining(" "));
  }

  public ServerSettings read() {
    var installer = SourceInstaller.of(statefulSet);
    var environment = environment();
    var script = script(serverContainer(statefulSet));
    Map<String, String> zooCfg = new TreeMap<>(installer.defaultSettings());
    var mounted = findMountedConfig();
    if (mounted.isPresent()) {
      // The images then generate no zoo.cfg, so they ignore the variables.
      zooCfg.remove("dataLogDir");
      zooCfg.putAll(ServerSettings.parseZooCfg(mounted.get().text()));
    } else {
      zooCfg.putAll(settingsInVariables(environment));
      QUOTED_SETTING.matcher(script).results().forEach(s -> zooCfg.put(s.group(1), s.group(2)));
    }
    return ServerSettings.of(zooCfg, ServerSettings.findJvmOptions(environment, script));
  }

  private static Map<String, String> settingsInVariables(Map<String, String> environment) {
    Map<String, String> settings = new TreeMap<>();
    environment.forEach((name, value) -> {
      var generic = SETTING_VARIABLE.matcher(name);
      if (SETTINGS_BY_VARIABLE.containsKey(name) && !value.isBlank()) {
        settings.put(SETTINGS_BY_VARIABLE.get(name), value.strip());
      } else if (generic.matches()) {
        settings.put(
            name.startsWith("ZOO") ? generic.group(1).replace('_', '.') : generic.group(1),
            value.strip());
      }
    });
    settings.putAll(
        ServerSettings.parseZooCfg(
            environment.getOrDefault("ZOO_CFG_EXTRA", "").replaceAll("\\s+", "\n")));
    return settings;
  }

  /** Returns the variables of the server container, except those that come from Secrets. */
  Map<String, String> environment() {
    var server = serverContainer(statefulSet);
    Map<String, String> environment = new TreeMap<>();
    server.getEnvFrom().stream()
        .filter(from -> from.getConfigMapRef() != null)
        .forEach(from -> environment.putAll(configMaps.apply(from.getConfigMapRef().getName())));
    server.getEnv().stream()
        .filter(variable -> variable.getValue() != null)
        .forEach(variable -> environment.put(variable.getName(), variable.getValue()));
    return environment;
  }

  Optional<MountedConfig> findMountedConfig() {
    return serverContainer(statefulSet).getVolumeMounts().stream()
        .flatMap(mount -> findConfig(mount).stream())
        .findFirst();
  }

  private Optional<MountedConfig> findConfig(VolumeMount mount) {
    boolean isFile = mount.getMountPath().endsWith("/zoo.cfg");
    String key = isFile && mount.getSubPath() != null ? mount.getSubPath() : "zoo.cfg";
    return statefulSet.getSpec().getTemplate().getSpec().getVolumes().stream()
        .filter(volume -> volume.getName().equals(mount.getName()) && volume.getConfigMap() != null)
        .filter(_ -> isFile || mount.getSubPath() == null)
        .flatMap(
            volume -> Stream.ofNullable(configMaps.apply(volume.getConfigMap().getName()).get(key)))
        .map(text ->
            new MountedConfig(mount.getMountPath().replaceFirst("/(zoo\\.cfg)?$", ""), text))
        .findFirst();
  }
}
