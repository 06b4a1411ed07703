package dev.quorate.cli.adopt.source;

import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the pod template of a source so that its servers can share an ensemble with Quorate's
 * members: they allow dynamic reconfiguration and the commands {@code conf} and {@code mntr}, and
 * use a majority quorum. They also get shorter election timeouts, and the protection from
 * ZOOKEEPER-2846. All other settings stay as they are.
 */
public final class SourcePreparation {
  /** What to do for a source whose pod template cannot be changed automatically. */
  public static final String MANUAL_STEPS =
      "add reconfigEnabled=true and snapshotSizeFactor=-1 to each zoo.cfg, add srvr, conf and mntr to 4lw.commands.whitelist, make the directory of"
          + " zoo.cfg writable for the server, and restart the servers one at a time, the leader last";

  /** What to do so that such a source's servers can join the members in a rollback. */
  public static final String ROLLBACK_STEPS =
      "make the start script in the container's command or in its ConfigMap add reconfigEnabled=true to zoo.cfg, in a directory that"
          + " the server may write to";

  /** With the value -1, a server never sends its log files, which may have a gap. */
  public static final String LOG_SYNC_KEY = "snapshotSizeFactor";

  static final String EXTRA_VARIABLE = "ZOO_CFG_EXTRA";
  static final String RECONFIG = "reconfigEnabled=true";

  /**
   * By default, a follower gives up on a new leader after half a second. A slower leader then waits
   * for it for all of initLimit, and no client can write. Members with a low CPU limit have the
   * same two settings.
   */
  public static final List<String> FAST_ELECTION =
      List.of("leaderConnectDelayDuringRetryMs=200", "leader.maxTimeToWaitForEpoch=2000");

  /** What the servers get in addition to the settings that a migration requires. */
  static final List<String> SAFEGUARDS =
      Stream.concat(FAST_ELECTION.stream(), Stream.of(LOG_SYNC_KEY + "=-1")).toList();

  private static final String WRITABLE_CONFIG = "writable-config";
  private static final String WHITELIST_VARIABLE = "ZOO_4LW_COMMANDS_WHITELIST";
  private static final Pattern WRITTEN_CONFIG = Pattern.compile(">\\s*\"?(/[\\w/.-]*zoo\\.cfg)");
  private static final Pattern SERVER_START =
      Pattern.compile("(exec\\s+)?[\\w/.-]*zkServer\\.sh\\s+start-foreground");

  private final StatefulSetSettings source;
  private final ServerSettings settings;
  private final StartScript script;
  private final StatefulSet changed;
  private final Container server;

  private SourcePreparation(StatefulSetSettings source) {
    this.source = source;
    settings = source.read();
    script = StartScript.of(source);
    changed = new StatefulSetBuilder(source.statefulSet()).build();
    server = StatefulSetSettings.serverContainer(changed);
  }

  /**
   * Returns the prepared template, which is the current one if it is prepared already. Returns
   * empty if it is unknown how the image is configured, or if the start script would ignore the
   * change.
   */
  public static Optional<PodTemplateSpec> prepare(StatefulSetSettings source) {
    var preparation = new SourcePreparation(source);
    return preparation.isPrepared() || preparation.change()
        ? Optional.of(preparation.changed.getSpec().getTemplate())
        : Optional.empty();
  }

  /** Returns whether the preparation removes the group.N and weight.N lines from zoo.cfg. */
  public static boolean removesHierarchy(StatefulSetSettings source) {
    return source.findMountedConfig().isEmpty() && new SourcePreparation(source).extendScript();
  }

  /** Returns whether a command has changed the template, and has not restarted all pods yet. */
  public static boolean isInProgress(StatefulSet statefulSet) {
    return statefulSet.getMetadata().getAnnotations().containsKey(Labels.UPDATE_STRATEGY);
  }

  /** Returns whether servers with these settings are safe from ZOOKEEPER-2846. */
  public static boolean disablesLogSync(ServerSettings settings) {
    return settings.find(LOG_SYNC_KEY).filter(factor -> factor.startsWith("-")).isPresent();
  }

  /** Returns whether these settings allow dynamic reconfiguration and the required commands. */
  static boolean isPrepared(ServerSettings settings) {
    return settings.isEnabled("reconfigEnabled")
        && (settings.whitelist().contains("*")
            || settings.whitelist().containsAll(List.of("conf", "mntr")));
  }

  private boolean isPrepared() {
    return SourceInstaller.of(changed) == SourceInstaller.PRAVEGA
        || server.getVolumeMounts().stream()
            .anyMatch(mount -> mount.getName().equals(WRITABLE_CONFIG))
        || (isPrepared(settings)
            && (!script.replaces(EXTRA_VARIABLE) || script.contains(RECONFIG)));
  }

  /** The probes of a chart may need any of the commands that it allows. */
  private String whitelist() {
    var current = settings.whitelist();
    return Stream.concat(
            current.stream(), Stream.of("srvr", "conf", "mntr").filter(_ -> !current.contains("*")))
        .distinct()
        .collect(Collectors.joining(","));
  }

  private boolean change() {
    var mounted = source.findMountedConfig();
    if (mounted.isPresent()) {
      String directory = mounted.get().directory();
      copyConfigDirectory(directory);
      // The copy is ephemeral, and replaces all volumes in the directory.
      return Stream.of(settings.dataDir(), settings.dataLogDir())
          .noneMatch(data -> (data + "/").startsWith(directory + "/"));
    }
    return switch (SourceInstaller.of(changed)) {
      case BITNAMI -> {
        addSafeguardOptions("SERVER_JVMFLAGS");
        yield setVariables("ZOO_RECONFIG_ENABLED", "yes", WHITELIST_VARIABLE);
      }
      case PULSAR -> {
        addSafeguardOptions("OPTS");
        yield setVariables(
            "PULSAR_PREFIX_reconfigEnabled", "true", "PULSAR_PREFIX_" + ServerSettings.WHITELIST);
      }
      case OFFICIAL_IMAGE -> extendScript() || setEntrypointVariables();
      default -> extendScript() || script.contains(RECONFIG);
    };
  }

  /** A script that ignores the variables must enable dynamic reconfiguration itself. */
  private boolean setEntrypointVariables() {
    return (script.runsEntrypoint() && !script.replaces(EXTRA_VARIABLE))
        ? (isReadable(EXTRA_VARIABLE)
            && setVariables(EXTRA_VARIABLE, extraConfig(), WHITELIST_VARIABLE))
        : script.contains(RECONFIG);
  }

  /** A migration also works without the options, so a variable that cannot be read stays. */
  private void addSafeguardOptions(String variable) {
    if (isReadable(variable)) {
      String options =
          SAFEGUARDS.stream()
              .map(setting -> " -Dzookeeper." + setting)
              .collect(Collectors.joining());
      setVariable(
          server, variable, (source.environment().getOrDefault(variable, "") + options).strip());
    }
  }

  /** The image writes these lines last, so they override a whitelist that they already contain. */
  private String extraConfig() {
    String current = source.environment().getOrDefault(EXTRA_VARIABLE, "");
    String override = current.contains(ServerSettings.WHITELIST) ? " " + whitelistLine() : "";
    return (current + " " + RECONFIG + " " + String.join(" ", SAFEGUARDS) + override).strip();
  }

  private String whitelistLine() {
    return ServerSettings.WHITELIST + "=" + whitelist();
  }

  private boolean setVariables(String name, String value, String whitelistVariable) {
    setVariable(server, name, value);
    if (!settings.whitelist().contains("*")) {
      setVariable(server, whitelistVariable, whitelist());
    }
    return settings.whitelist().contains("*") || isReadable(whitelistVariable);
  }

  /** A value that may come from a Secret or a reference cannot be extended, only replaced. */
  private boolean isReadable(String name) {
    var original = StatefulSetSettings.serverContainer(source.statefulSet());
    return original.getEnv().stream()
        .filter(variable -> variable.getName().equals(name))
        .findFirst()
        .map(variable -> variable.getValueFrom() == null)
        .orElseGet(
            () -> original.getEnvFrom().stream().allMatch(from -> from.getSecretRef() == null));
  }

  static void setVariable(Container server, String name, String value) {
    server.getEnv().removeIf(variable -> variable.getName().equals(name));
    server.getEnv().add(new EnvVar(name, value, null));
  }

  /** Handles a start script that writes zoo.cfg itself, as in Altinity's manifests. */
  private boolean extendScript() {
    var file = WRITTEN_CONFIG.matcher(StatefulSetSettings.script(server));
    if (!file.find()
        || SERVER_START.matcher(StatefulSetSettings.script(server)).results().count() != 1) {
      return false;
    }
    String commands =
        "sed -i '/^group\\./d; /^weight\\./d' %s && %s && "
            .formatted(file.group(1), appendSettings(file.group(1)));
    for (var words : List.of(server.getCommand(), server.getArgs())) {
      words.replaceAll(word ->
          SERVER_START.matcher(word).replaceFirst(Matcher.quoteReplacement(commands) + "$0"));
    }
    return !changed.equals(source.statefulSet());
  }

  private String appendSettings(String file) {
    return "printf '\\n%%s\\n' '%s' '%s' %s >>%s"
        .formatted(RECONFIG, whitelistLine().replace("'", ""), String.join(" ", SAFEGUARDS), file);
  }

  /**
   * With dynamic reconfiguration, a server writes files next to zoo.cfg, and exits if it cannot. An
   * init container therefore copies the directory to a writable volume.
   */
  private void copyConfigDirectory(String directory) {
    String copy = "/" + WRITABLE_CONFIG;
    var pod = changed.getSpec().getTemplate().getSpec();
    pod.getVolumes()
        .add(new VolumeBuilder().withName(WRITABLE_CONFIG).withNewEmptyDir().endEmptyDir().build());
    pod.getInitContainers()
        .add(
            new ContainerBuilder()
                .withName(WRITABLE_CONFIG)
                .withImage(server.getImage())
                .withImagePullPolicy(server.getImagePullPolicy())
                .withSecurityContext(server.getSecurityContext())
                .withResources(server.getResources())
                .withCommand(
                    "/bin/sh",
                    "-c",
                    "cp -RL \"$0\"/* %1$s && chmod -R a+rwX %1$s/* && %2$s"
                        .formatted(copy, appendSettings(copy + "/zoo.cfg")),
                    directory)
                .withVolumeMounts(server.getVolumeMounts())
                .addNewVolumeMount()
                .withName(WRITABLE_CONFIG)
                .withMountPath(copy)
                .endVolumeMount()
                .build());
    server
        .getVolumeMounts()
        .removeIf(mount -> (mount.getMountPath() + "/").startsWith(directory + "/"));
    server
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName(WRITABLE_CONFIG).withMountPath(directory).build());
  }
}
