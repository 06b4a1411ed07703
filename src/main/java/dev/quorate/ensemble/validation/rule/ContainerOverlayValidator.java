package dev.quorate.ensemble.validation.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates the containers in the user's pod template overlay. The overlay may change only a few
 * fields of the ZooKeeper container, and other containers must not use ZooKeeper's ports.
 */
record ContainerOverlayValidator(String podPath, ValidationReport report, ConfigKeys keys) {
  private static final Set<String> ALLOWED_FIELDS =
      Set.of(
          "name",
          "env",
          "volumeMounts",
          "lifecycle",
          "imagePullPolicy",
          "terminationMessagePath",
          "terminationMessagePolicy");
  private static final Pattern RESERVED_ENV_VAR =
      Pattern.compile(ReservedPodSettings.ENV_VAR_PATTERN);

  void checkContainer(String field, JsonNode container) {
    if (ResourceKeys.SERVER_CONTAINER.equals(container.path("name").asText())) {
      checkServerContainer(field, container);
    } else {
      checkPorts(field, container);
    }
  }

  void checkInitContainer(String field, JsonNode container) {
    if (ResourceKeys.SERVER_CONTAINER.equals(container.path("name").asText())) {
      report.reject(
          field + ".name",
          "\"zookeeper\" is reserved for the ZooKeeper container",
          "use a different name");
    } else {
      checkPorts(field, container);
    }
  }

  private void checkServerContainer(String field, JsonNode container) {
    container.forEachEntry((key, _) -> checkServerField(field, key));
    checkTerminationMessagePolicy(field, container.path("terminationMessagePolicy"));
    for (JsonNode variable : container.path("env")) {
      String name = variable.path("name").asText();
      if (name.isEmpty() || RESERVED_ENV_VAR.matcher(name).matches()) {
        report.reject(
            field + ".env",
            MessageValues.quote(name)
                + (name.isEmpty()
                    ? " is not a valid variable name"
                    : " is reserved for the operator and ZooKeeper's start script"),
            OfficialImageRules.remedyForEnvVar(name, keys));
      }
    }
    for (JsonNode mount : container.path("volumeMounts")) {
      String path = mount.path("mountPath").asText();
      if (!isAllowedMountPath(path)) {
        report.reject(
            field + ".volumeMounts",
            MessageValues.quote(path)
                + (path.startsWith("/")
                    ? " would hide files that ZooKeeper needs"
                    : " is not an absolute path"),
            "use a different mountPath, for example under /mnt");
      }
    }
  }

  private void checkTerminationMessagePolicy(String field, JsonNode policy) {
    if (policy.isTextual() && !policy.asText().equals("FallbackToLogsOnError")) {
      report.warn(
          field + ".terminationMessagePolicy",
          "hides the log of a crashed member from the operator, which then cannot recognize damaged"
              + " data, a full disk or an empty volume; remove it, or use FallbackToLogsOnError");
    }
  }

  private void checkServerField(String field, String key) {
    if (key.equals("envFrom")) {
      report.reject(
          field + ".envFrom",
          "could set variables that are reserved for the operator and ZooKeeper's start script",
          "list each variable in env, with valueFrom");
    } else if (!ALLOWED_FIELDS.contains(key)) {
      report.reject(
          field + "." + MessageValues.pathSegment(key),
          "cannot be set for the zookeeper container, because the operator manages this field",
          "resources".equals(key) ? "remove it and set " + podPath + ".resources" : "remove it");
    }
  }

  private static boolean isAllowedMountPath(String path) {
    String normalized = path.replaceAll("/+", "/").replaceAll("(?<=.)/$", "");
    return normalized.startsWith("/")
        && normalized.length() > 1
        && !List.of(normalized.split("/")).contains("..")
        && ReservedPodSettings.PATHS.stream()
            .noneMatch(
                reserved -> normalized.equals(reserved) || normalized.startsWith(reserved + "/"));
  }

  private void checkPorts(String field, JsonNode container) {
    for (JsonNode port : container.path("ports")) {
      int number = port.path("containerPort").asInt();
      if (ReservedPodSettings.PORTS.contains(number)) {
        report.reject(
            field + ".ports", number + " is a port that ZooKeeper uses", "use a different port");
      }
    }
  }
}
