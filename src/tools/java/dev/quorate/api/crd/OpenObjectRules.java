package dev.quorate.api.crd;

import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.rule.ReservedPodSettings;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The CEL rules for the parts of the spec whose fields the CRD does not declare: the pod template,
 * the resources and {@code spec.config}. A CRD's rules see only declared fields, so these belong to
 * the {@link ConfigWarningPolicy}.
 */
final class OpenObjectRules {
  /** The fields that are rejected in the ZooKeeper container, but not in other containers. */
  private static final List<String> SERVER_FIELDS =
      List.of(
          "args",
          "command",
          "envFrom",
          "image",
          "livenessProbe",
          "ports",
          "readinessProbe",
          "resources",
          "securityContext",
          "startupProbe",
          "volumeDevices",
          "workingDir");

  private static final String UNLESS_SERVER_CONTAINER =
      "!has(c.name) || c.name != '" + ResourceKeys.SERVER_CONTAINER + "' || ";
  private static final String USES_NO_SERVER_PORT =
      "(!has(c.ports) || c.ports.all(p, !has(p.containerPort) || !(p.containerPort in %s)))"
          .formatted(ReservedPodSettings.PORTS);

  /**
   * One rule.
   *
   * @param path the field, such as {@code spec.pod.resources}; the rule applies if it is set
   * @param expression must be true for the field's value {@code self}
   */
  record Rule(String path, String expression, String message) {}

  private final List<Rule> rules = new ArrayList<>();

  private OpenObjectRules() {}

  static List<Rule> all(ConfigKeys keys) {
    var all = new OpenObjectRules();
    all.addConfigRules(keys);
    for (String pod : List.of("spec.pod", "spec.observers.pod")) {
      all.addMemoryRules(pod);
      all.addPodRules(pod);
      all.addContainerRules(pod);
    }
    return all.rules;
  }

  private void addConfigRules(ConfigKeys keys) {
    keys.wordLists()
        .forEach((key, words) ->
            add(
                "spec.config",
                "'%1$s' in variables.redundant || string(self[?'%1$s'].orValue('%2$s')).matches('^%3$s$')"
                    .formatted(key, words.getFirst(), ConfigKeys.wordListPattern(words)),
                "%s %s; use a comma-separated list of these commands"
                    .formatted(key, ConfigKeys.wordListViolation(words))));
    String tick = integer("tickTime", "2000");
    for (String key : List.of("initLimit", "syncLimit")) {
      add(
          "spec.config",
          "%s * %s <= %d".formatted(integer(key, "1"), tick, Integer.MAX_VALUE),
          key
              + " multiplied by tickTime overflows ZooKeeper's 32-bit timeout; use a number of ticks, not milliseconds");
    }
    add(
        "spec.config",
        integer("initLimit", "10") + " >= " + integer("syncLimit", "5"),
        "initLimit is less than syncLimit; raise initLimit or lower syncLimit (the defaults are 10 and 5)");
    add(
        "spec.config",
        integer("maxSessionTimeout", "20 * " + tick)
            + " >= "
            + integer("minSessionTimeout", "2 * " + tick),
        "maxSessionTimeout is less than minSessionTimeout; raise maxSessionTimeout"
            + " or lower minSessionTimeout (the defaults are 20 and 2 times tickTime)");
  }

  /** A value that is not a decimal number makes the rule fail, which the policy ignores. */
  private static String integer(String key, String fallback) {
    return "('%1$s' in variables.keys ? int(self.%1$s) : %2$s)".formatted(key, fallback);
  }

  private void addMemoryRules(String pod) {
    String limit = "quantity(string(object.%s.resources.limits.memory))".formatted(pod);
    String withoutLimit =
        "!object.%s.?resources.?limits.?memory.hasValue() || ".formatted(pod.replace(".", ".?"));
    for (String list : List.of(".resources.limits", ".resources.requests")) {
      add(
          pod + list,
          "self.all(k, isQuantity(string(self[k])))",
          "a value is not a quantity; use a value such as 500m for cpu or 1Gi for memory");
    }
    add(
        pod + ".resources.limits.memory",
        "!%s.isLessThan(quantity('128Mi'))".formatted(limit),
        "is less than 128Mi, which is too little for ZooKeeper to start; use a value such as 1Gi");
    add(
        pod + ".resources.requests.memory",
        withoutLimit + "!%s.isLessThan(quantity(string(self)))".formatted(limit),
        "exceeds the limit; lower the request or raise the limit");
    add(
        "spec.jvm.heap",
        withoutLimit + "%s.isGreaterThan(quantity(string(self)))".formatted(limit),
        "does not fit into the memory limit in %s.resources; use at most 60%% of the limit, or raise the limit"
            .formatted(pod));
  }

  private void addPodRules(String pod) {
    String template = pod + ".template";
    add(
        template + ".spec",
        "!(%s || has(self.serviceAccount))"
            .formatted(hasAny("self", ReservedPodSettings.FIELDS_IN_SPEC_POD)),
        "set these fields in %s, not in the pod template: %s"
            .formatted(pod, String.join(", ", ReservedPodSettings.FIELDS_IN_SPEC_POD)));
    add(
        template + ".spec",
        "!(%s)".formatted(hasAny("self", ReservedPodSettings.FORBIDDEN_FIELDS)),
        "the operator manages these fields; remove them from the pod template: "
            + String.join(", ", ReservedPodSettings.FORBIDDEN_FIELDS));
    add(
        template + ".metadata.labels",
        "self.all(k, !k.startsWith('zookeeper.quorate.dev/'))",
        "a key is reserved for the operator; remove it or use a different key");
    add(
        template + ".spec.volumes",
        "self.all(v, has(v.name) && !v.name.matches('^(%s)$'))"
            .formatted(
                ReservedPodSettings.VOLUMES.stream().sorted().collect(Collectors.joining("|"))),
        "a volume has no name, or a name that the operator uses; use a different name");
    add(
        template + ".spec.initContainers",
        "self.all(c, has(c.name) && c.name != '%s' && %s)"
            .formatted(ResourceKeys.SERVER_CONTAINER, USES_NO_SERVER_PORT),
        "each init container needs a name other than zookeeper, and must not use ZooKeeper's ports "
            + ReservedPodSettings.PORTS);
  }

  private void addContainerRules(String pod) {
    String containers = pod + ".template.spec.containers";
    add(
        containers,
        "type(self) == list",
        "is not a list; use a list of items that each have a name");
    add(
        containers,
        "self.all(c, %s!(%s))".formatted(UNLESS_SERVER_CONTAINER, hasAny("c", SERVER_FIELDS)),
        "the zookeeper container accepts only env, volumeMounts, lifecycle, imagePullPolicy and terminationMessage*;"
            + " remove other fields, and set resources in "
            + pod);
    add(
        containers,
        "self.all(c, %s!has(c.env) || c.env.all(e, has(e.name) && !e.name.matches('^(%s)?$')))"
            .formatted(UNLESS_SERVER_CONTAINER, ReservedPodSettings.ENV_VAR_PATTERN),
        "an env variable of the zookeeper container has an empty or reserved name; remove it and use spec.config, spec.jvm or spec.logging");
    add(
        containers,
        "self.all(c, %s!has(c.volumeMounts) || c.volumeMounts.all(m, has(m.mountPath) && m.mountPath.matches('^/+[^/]') && !m.mountPath.matches('^/+(%s)(/|$)')))"
            .formatted(
                UNLESS_SERVER_CONTAINER,
                ReservedPodSettings.PATHS.stream()
                    .map(path -> path.substring(1))
                    .collect(Collectors.joining("|"))),
        "a mountPath of the zookeeper container is relative or hides ZooKeeper's files; use a different mountPath, for example under /mnt");
    add(
        containers,
        "self.all(c, %s)".formatted(USES_NO_SERVER_PORT),
        "a container uses one of ZooKeeper's ports %s; use a different port"
            .formatted(ReservedPodSettings.PORTS));
  }

  private static String hasAny(String object, Collection<String> fields) {
    return fields.stream()
        .map(field -> "has(%s.%s)".formatted(object, field))
        .collect(Collectors.joining(" || "));
  }

  private void add(String path, String expression, String message) {
    rules.add(new Rule(path, expression, message));
  }
}
