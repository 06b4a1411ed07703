package dev.quorate.api.crd;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.Keys;
import dev.quorate.validation.rule.OwnedParts;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an overlay on the pod template may not touch. Rules see only fields that have a type, so
 * those are declared, and everything else stays open.
 *
 * @param pod the settings that the overlay is one of, for example {@code spec.pod}
 */
record TemplateSchema(String pod) {
  private static final String OPEN = "x-kubernetes-preserve-unknown-fields";
  private static final String STRING = "string";
  private static final String BOOLEAN = "boolean";
  private static final String INTEGER = "integer";
  private static final String OBJECT = "object";
  private static final String LIST = "array";
  private static final String WORDS = "words";

  private static final Map<String, String> OF_POD =
      Map.ofEntries(
          entry("nodeSelector", OBJECT),
          entry("affinity", OBJECT),
          entry("tolerations", LIST),
          entry("topologySpreadConstraints", LIST),
          entry("priorityClassName", STRING),
          entry("serviceAccountName", STRING),
          entry("imagePullSecrets", LIST),
          entry("securityContext", OBJECT),
          entry("terminationGracePeriodSeconds", INTEGER),
          entry("activeDeadlineSeconds", INTEGER),
          entry("automountServiceAccountToken", BOOLEAN),
          entry("ephemeralContainers", LIST),
          entry("hostIPC", BOOLEAN),
          entry("hostNetwork", BOOLEAN),
          entry("hostPID", BOOLEAN),
          entry("hostname", STRING),
          entry("nodeName", STRING),
          entry("priority", INTEGER),
          entry("restartPolicy", STRING),
          entry("setHostnameAsFQDN", BOOLEAN),
          entry("subdomain", STRING));

  /** Of the server's container; what is refused in no other one. */
  private static final Map<String, String> OF_SERVER =
      Map.ofEntries(
          entry("image", STRING),
          entry("command", WORDS),
          entry("args", WORDS),
          entry("workingDir", STRING),
          entry("envFrom", LIST),
          entry("resources", OBJECT),
          entry("livenessProbe", OBJECT),
          entry("readinessProbe", OBJECT),
          entry("startupProbe", OBJECT),
          entry("securityContext", OBJECT),
          entry("volumeDevices", LIST));

  private static final String SERVER =
      "!has(c.name) || c.name != '" + Keys.SERVER_CONTAINER + "' || ";
  private static final String FREE_PORTS =
      "(!has(c.ports) || c.ports.all(p, !has(p.containerPort) || !(p.containerPort in %s)))"
          .formatted(OwnedParts.PORTS);

  void apply(ObjectNode spec) {
    var pointer = pod.substring("spec".length()).replace(".", "/properties/");
    var template = (ObjectNode) spec.at(pointer + "/properties/template");
    var metadata = object();
    metadata.putObject("properties").set("labels", labels());
    template.putObject("properties").<ObjectNode>set("metadata", metadata).set("spec", fields());
    ofPod(template);
    ofServer(template);
    ofOthers(template);
  }

  private static ObjectNode labels() {
    var labels = JsonNodeFactory.instance.objectNode().put("type", OBJECT).put("maxProperties", 50);
    labels.putObject("additionalProperties").put("type", STRING).put("maxLength", 63);
    return labels;
  }

  private static ObjectNode fields() {
    var pod = object();
    var fields = pod.putObject("properties");
    Stream.concat(OwnedParts.TYPED.stream(), OwnedParts.NEVER.stream())
        .forEach(field -> fields.set(field, typed(OF_POD.get(field))));
    fields.set("serviceAccount", typed(STRING));
    fields.set("containers", list(container(), 20));
    fields.set("initContainers", list(named("ports", ports()), 20));
    fields.set("volumes", list(named("", null), 100));
    return pod;
  }

  private static ObjectNode container() {
    var container = named("ports", ports());
    var fields = container.withObject("/properties");
    OF_SERVER.keySet().stream()
        .sorted()
        .forEach(field -> fields.set(field, typed(OF_SERVER.get(field))));
    fields.set("env", list(text("name", 128), 200));
    fields.set("volumeMounts", list(text("mountPath", 512), 100));
    return container;
  }

  private static ObjectNode ports() {
    var port = object();
    port.putObject("properties").putObject("containerPort").put("x-kubernetes-int-or-string", true);
    return list(port, 100);
  }

  private static ObjectNode named(String field, JsonNode schema) {
    var item = text("name", 63);
    if (schema != null) {
      item.withObject("/properties").set(field, schema);
    }
    return item;
  }

  private static ObjectNode text(String field, int longest) {
    var item = object();
    item.putObject("properties").putObject(field).put("type", STRING).put("maxLength", longest);
    return item;
  }

  private static ObjectNode typed(String type) {
    return switch (type) {
      case OBJECT -> object();
      case LIST -> list(object());
      case WORDS -> list(JsonNodeFactory.instance.objectNode().put("type", STRING));
      default -> JsonNodeFactory.instance.objectNode().put("type", type);
    };
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode().put("type", OBJECT).put(OPEN, true);
  }

  private static ObjectNode list(ObjectNode items) {
    var list = JsonNodeFactory.instance.objectNode().put("type", LIST);
    list.set("items", items);
    return list;
  }

  private static ObjectNode list(ObjectNode items, int most) {
    return list(items).put("maxItems", most);
  }

  private void ofPod(ObjectNode template) {
    rule(
        template,
        ".spec",
        "!(%s || has(self.serviceAccount))".formatted(any("self", OwnedParts.TYPED)),
        "these are fields of %s, so set them there: %s"
            .formatted(pod, String.join(", ", OwnedParts.TYPED)));
    rule(
        template,
        ".spec",
        "!(%s)".formatted(any("self", OwnedParts.NEVER)),
        "these are the operator's, so remove them: " + String.join(", ", OwnedParts.NEVER));
    rule(
        template,
        ".metadata.labels",
        "self.all(k, !k.startsWith('zookeeper.quorate.dev/'))",
        "has a key that belongs to the operator; remove it, or choose another key");
  }

  private void ofServer(ObjectNode template) {
    rule(
        template,
        ".spec.containers",
        "self.all(c, %s!(%s || has(c.ports)))"
            .formatted(SERVER, any("c", OF_SERVER.keySet().stream().sorted().toList())),
        "of the container zookeeper only env, volumeMounts, lifecycle, imagePullPolicy and the"
            + " termination message can be set; remove the rest, and set resources in "
            + pod);
    rule(
        template,
        ".spec.containers",
        "self.all(c, %s!has(c.env) || c.env.all(e, has(e.name) && !e.name.matches('^(%s)?$')))"
            .formatted(SERVER, OwnedParts.VARIABLES),
        "env of the container zookeeper has a variable of the operator or of the server's start;"
            + " remove it and set spec.config, spec.jvm or spec.logging");
    rule(
        template,
        ".spec.containers",
        "self.all(c, %s!has(c.volumeMounts) || c.volumeMounts.all(m, has(m.mountPath) && m.mountPath.matches('^/+[^/]') && !m.mountPath.matches('^/+(%s)(/|$)')))"
            .formatted(
                SERVER,
                OwnedParts.PATHS.stream()
                    .map(path -> path.substring(1))
                    .collect(Collectors.joining("|"))),
        "volumeMounts of the container zookeeper hide files of the server; mount them elsewhere, for"
            + " example below /mnt");
  }

  private static void ofOthers(ObjectNode template) {
    rule(
        template,
        ".spec.containers",
        "self.all(c, %s)".formatted(FREE_PORTS),
        "has a port of the server; choose another one");
    rule(
        template,
        ".spec.initContainers",
        "self.all(c, has(c.name) && c.name != '%s' && %s)"
            .formatted(Keys.SERVER_CONTAINER, FREE_PORTS),
        "has no name, or the name or a port of the server; choose another one");
    rule(
        template,
        ".spec.volumes",
        "self.all(v, has(v.name) && !(v.name in [%s]))"
            .formatted(
                OwnedParts.VOLUMES.stream()
                    .sorted()
                    .map(name -> "'" + name + "'")
                    .collect(Collectors.joining(", "))),
        "has no name, or that of a volume of the operator; choose another one");
  }

  private static String any(String object, List<String> fields) {
    return fields.stream()
        .map(field -> "has(%s.%s)".formatted(object, field))
        .collect(Collectors.joining(" || "));
  }

  private static void rule(ObjectNode template, String field, String rule, String message) {
    var schema = (ObjectNode) template.requiredAt(field.replace(".", "/properties/"));
    MemorySchema.rule(schema, "self in [?oldSelf] || " + rule, message)
        .put("optionalOldSelf", true);
  }
}
