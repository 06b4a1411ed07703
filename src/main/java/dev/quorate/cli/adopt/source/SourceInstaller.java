package dev.quorate.cli.adopt.source;

import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.PravegaOperator;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;

/**
 * The operator, chart or method that installed an ensemble that Quorate is to take over. They
 * differ only in where they keep their settings.
 */
public enum SourceInstaller {
  PRAVEGA("Pravega or Adobe operator", Map.of("dataDir", "/data", "skipACL", "yes")),
  BITNAMI("Bitnami chart", Map.of("dataDir", "/bitnami/zookeeper/data")),
  CLOUD_PIRATES("CloudPirates chart", Map.of()),
  PULSAR(
      "Pulsar chart",
      Map.of(
          "dataDir",
          "/pulsar/data/zookeeper",
          "jute.maxbuffer",
          "10485760",
          ServerSettings.WHITELIST,
          "*")),
  OFFICIAL_IMAGE("custom manifests", Map.of("dataDir", "/data", "dataLogDir", "/datalog")),
  UNKNOWN_IMAGE("custom manifests with an unknown image", Map.of()),
  MACHINES("external servers", Map.of());

  private final String title;

  @SuppressWarnings("ImmutableEnumChecker") // Immutable: created by Map.of.
  private final Map<String, String> defaultSettings;

  SourceInstaller(String title, Map<String, String> defaultSettings) {
    this.title = title;
    this.defaultSettings = defaultSettings;
  }

  /** Detects the installer from features that are unique to its pod template. */
  public static SourceInstaller of(StatefulSet statefulSet) {
    var server = StatefulSetSettings.serverContainer(statefulSet);
    var mounts = server.getVolumeMounts().stream().map(VolumeMount::getMountPath).toList();
    if (statefulSet
        .getSpec()
        .getTemplate()
        .getMetadata()
        .getLabels()
        .entrySet()
        .contains(PravegaOperator.POD_LABEL)) {
      return PRAVEGA;
    }
    if (hasVariable(server, "SERVER_ID_OFFSET")) {
      return CLOUD_PIRATES;
    }
    if (mounts.contains("/bitnami/zookeeper")) {
      return BITNAMI;
    }
    if (mounts.contains("/pulsar/data")) {
      return PULSAR;
    }
    return hasVariable(server, "ZOO_SERVERS|ZOO_MY_ID")
            || server.getImage().matches("((.*/)?library/|docker\\.io/)?zookeeper([:@].*)?")
        ? OFFICIAL_IMAGE
        : UNKNOWN_IMAGE;
  }

  private static boolean hasVariable(Container container, String pattern) {
    return container.getEnv().stream().map(EnvVar::getName).anyMatch(name -> name.matches(pattern));
  }

  public String title() {
    return title;
  }

  /** Returns the settings that its servers have by default. */
  Map<String, String> defaultSettings() {
    return defaultSettings;
  }
}
