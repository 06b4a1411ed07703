package dev.quorate.ensemble.validation.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.PodSettingsSpec;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects environment variables and configuration files that only the entrypoint of the official
 * ZooKeeper image reads. Members do not use that entrypoint, so the messages point to the
 * equivalent spec field.
 */
public final class OfficialImageRules {
  private static final String CONF = "/conf";

  /**
   * Maps the name of a configuration file, in any directory, to the spec field that replaces it.
   */
  private static final Map<String, String> FIELD_BY_FILE =
      Map.of(
          "zoo.cfg", "spec.config",
          "zoo.cfg.dynamic", "spec.replicas",
          "logback.xml", "spec.logging",
          "log4j.properties", "spec.logging",
          "java.env", "spec.jvm",
          "zookeeper-env.sh", "spec.jvm");

  /**
   * Maps the environment variables that are not named after a zoo.cfg key to the spec field that
   * replaces them.
   */
  private static final Map<String, String> FIELD_BY_ENV_VAR =
      Map.ofEntries(
          Map.entry("CFG_EXTRA", "spec.config"),
          Map.entry("SERVERS", "spec.replicas"),
          Map.entry("LOG4J_PROP", "spec.logging"),
          Map.entry("LOG4J_ROOT_LOGLEVEL", "spec.logging"),
          Map.entry("LOG_LEVEL", "spec.logging"),
          Map.entry("HEAP_SIZE", "spec.jvm.heap"),
          Map.entry("ZK_SERVER_HEAP", "spec.jvm.heap"),
          Map.entry("JVMFLAGS", "spec.jvm.options"),
          Map.entry("SERVER_JVMFLAGS", "spec.jvm.options"),
          Map.entry("JAVA_OPTS", "spec.jvm.options"),
          Map.entry("JAVA_TOOL_OPTIONS", "spec.jvm.options"),
          Map.entry("JDK_JAVA_OPTIONS", "spec.jvm.options"),
          Map.entry("_JAVA_OPTIONS", "spec.jvm.options"));

  private OfficialImageRules() {}

  /**
   * Returns what the user should do instead of setting an environment variable in the ZooKeeper
   * container.
   */
  public static String remedyForEnvVar(String variable, ConfigKeys keys) {
    String name = variable.replaceFirst("^ZOO(KEEPER)?_", "");
    String field = FIELD_BY_ENV_VAR.get(name);
    return field != null
        ? "remove it and set " + field
        : keys.knownKeys().stream()
            .filter(key -> isNamedAfter(key, name))
            .findFirst()
            .map(key -> "remove it and set " + ConfigKeyRules.fieldPath(key))
            .or(() -> remedyForForbiddenKey(name, keys))
            .orElse("remove it");
  }

  private static Optional<String> remedyForForbiddenKey(String name, ConfigKeys keys) {
    return keys.refused().stream()
        .filter(forbidden ->
            Stream.concat(forbidden.keys().stream(), forbidden.often().stream())
                .anyMatch(key -> isNamedAfter(key, name)))
        .map(ConfigKeys.ForbiddenKeys::remedy)
        .findFirst();
  }

  /**
   * For example, {@code INIT_LIMIT} matches {@code initLimit}, and {@code AUTOPURGE_PURGEINTERVAL}
   * matches {@code autopurge.purgeInterval}.
   */
  private static boolean isNamedAfter(String key, String name) {
    return normalize(key).equals(normalize(name));
  }

  private static String normalize(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /**
   * Warns about mounted configuration files that no member reads. The first release accepted them,
   * and rejecting them would stop the operator from managing existing ensembles.
   */
  public static void checkConfigFileMounts(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) ->
        serverContainers(pod).forEach(server -> checkMounts(field, server, input, report)));
  }

  private static Stream<JsonNode> serverContainers(PodSettingsSpec pod) {
    return pod.template() == null
        ? Stream.empty()
        : pod.template()
            .path("spec")
            .path("containers")
            .valueStream()
            .filter(c -> ResourceKeys.SERVER_CONTAINER.equals(c.path("name").asText()));
  }

  private static void checkMounts(
      String pod, JsonNode server, ValidationInput input, ValidationReport report) {
    for (JsonNode mount : server.path("volumeMounts")) {
      String path = mount.path("mountPath").asText().replaceAll("(?<=.)/+$", "");
      String file = path.substring(path.lastIndexOf('/') + 1);
      String field =
          path.equals(CONF) ? "spec.config, spec.logging or spec.jvm" : FIELD_BY_FILE.get(file);
      if (field != null && !isReferenced(path, input)) {
        report.warn(
            pod + ".template.spec.containers",
            "no member reads its configuration from %s; remove this mount and set %s"
                .formatted(MessageValues.quote(path), field));
      }
    }
  }

  /** A JVM option or a setting may point the server to a file, for example to /conf/jaas.conf. */
  private static boolean isReferenced(String path, ValidationInput input) {
    return Stream.concat(
            input.spec().jvm().options().stream(), input.spec().config().values().stream())
        .anyMatch(value -> value != null && value.contains(path));
  }
}
