package dev.quorate.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reconstructs the values that spec fields had when a pod was created, to build a patch that undoes
 * a change.
 *
 * @param configuration the ConfigMap that the pod mounts; empty if it may not be read
 */
record PreviousSettings(ZookeeperCluster cluster, Pod pod, Optional<ConfigMap> configuration) {
  private static final String CONTAINER =
      "pod.spec.containers[" + ResourceKeys.SERVER_CONTAINER + "].";
  private static final String RESOURCES = "spec.pod.resources.";
  private static final String CONFIG = "spec.config.";
  private static final String IMAGE = "spec.image";
  private static final String VERSION = "spec.version";
  private static final String TLS_CLIENTS = "spec.tls.clients";
  private static final String HEAP = "spec.jvm.heap";
  private static final String NODE_SELECTOR = "spec.pod.nodeSelector";
  private static final String ZOO_CFG = "zoo.cfg";
  private static final String CPU_LIMIT = RESOURCES + "limits.cpu";
  private static final String CPU_LIMIT_SIDE_EFFECT = ZOO_CFG + ":leaderConnectDelayDuringRetryMs";

  /** The image that is used if spec.image is not set. */
  private static final String OFFICIAL_IMAGE_PREFIX = "docker.io/library/zookeeper:";

  private static final Pattern VERSION_TAG = Pattern.compile(".*:(\\d+\\.\\d+\\.\\d+)");

  /**
   * Maps keys of {@code status.configurationHistory} to the spec fields that caused them. A key
   * that may have several causes is returned unchanged.
   */
  static List<String> toSpecFields(List<String> changed, ZookeeperCluster cluster) {
    var fields = changed.stream().map(key -> toSpecField(key, cluster)).distinct().toList();
    // Other ZooKeeper versions are configured differently, so the remaining keys are side effects
    // of the version change.
    if (fields.contains(VERSION)) {
      return fields.stream().filter(field -> field.startsWith("spec.")).toList();
    }
    return fields.contains(CPU_LIMIT)
        ? fields.stream().filter(field -> !field.equals(CPU_LIMIT_SIDE_EFFECT)).toList()
        : fields;
  }

  private static String toSpecField(String key, ZookeeperCluster cluster) {
    if (key.equals(CONTAINER + "image")) {
      return cluster.getSpec().image() == null ? VERSION : IMAGE;
    }
    if (key.startsWith(ZOO_CFG + ":")) {
      var setting = key.substring(ZOO_CFG.length() + 1);
      var config = cluster.getSpec().config();
      return config != null && config.containsKey(setting) ? CONFIG + setting : key;
    }
    if (key.startsWith("pod.spec.nodeSelector") && !specNodeSelector(cluster).isEmpty()) {
      return NODE_SELECTOR;
    }
    return key.replace(CONTAINER + "resources.", RESOURCES);
  }

  private static Map<String, String> specNodeSelector(ZookeeperCluster cluster) {
    return Optional.ofNullable(cluster.getSpec().pod())
        .map(settings -> settings.nodeSelector())
        .orElse(Map.of());
  }

  /** A merge patch removes a label only if it sets the label to null. */
  private JsonNode previousNodeSelector() {
    var selector = JsonNodeFactory.instance.objectNode();
    specNodeSelector(cluster).keySet().forEach(selector::putNull);
    pod.getSpec().getNodeSelector().forEach(selector::put);
    return selector;
  }

  /** Returns the name of the ConfigMap with the pod's configuration. */
  static Optional<String> configMapName(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .filter(volume -> volume.getName().equals(MemberMount.CONFIG.volume()))
        .flatMap(volume -> Optional.ofNullable(volume.getConfigMap()).stream())
        .map(source -> source.getName())
        .findFirst();
  }

  /**
   * Returns a merge patch with the previous values. Empty if one of them is unknown, or if none
   * differs from the current spec.
   */
  Optional<String> buildUndoPatch(List<String> fields) {
    JsonNode currentSpec = new ObjectMapper().valueToTree(Map.of("spec", cluster.getSpec()));
    var patch = JsonNodeFactory.instance.objectNode();
    for (String field : fields) {
      var value = previousValue(field);
      if (value.isEmpty() || value.get().toString().contains("'")) {
        return Optional.empty();
      }
      var segments = pathSegments(field);
      var current = currentSpec;
      for (String segment : segments) {
        current = current.path(segment);
      }
      if (value.get().isObject() || !current.asText().equals(value.get().asText())) {
        put(patch, segments, value.get());
      }
    }
    return patch.isEmpty() ? Optional.empty() : Optional.of(patch.toString());
  }

  /**
   * Splits a field into its path segments. Keys of spec.config and resource names may themselves
   * contain dots.
   */
  private static String[] pathSegments(String field) {
    return field.split("\\.", field.startsWith(CONFIG) ? 3 : field.startsWith(RESOURCES) ? 5 : 0);
  }

  private static void put(ObjectNode patch, String[] segments, JsonNode value) {
    var node = patch;
    for (int i = 0; i < segments.length - 1; i++) {
      node = node.withObject("/" + segments[i]);
    }
    node.set(segments[segments.length - 1], value);
  }

  private Optional<JsonNode> previousValue(String field) {
    if (field.equals(IMAGE)) {
      return image().map(this::imageUnlessDefault);
    }
    if (field.equals(NODE_SELECTOR)) {
      return Optional.of(previousNodeSelector());
    }
    if (field.equals(HEAP)) {
      return serverContainer().stream()
          .flatMap(server -> server.getEnv().stream())
          .filter(variable -> variable.getName().equals(ResourceKeys.HEAP_VARIABLE))
          .findFirst()
          .map(variable -> TextNode.valueOf(variable.getValue() + "Mi"));
    }
    if (field.equals(TLS_CLIENTS)) {
      var annotations = pod.getMetadata().getAnnotations();
      boolean rejectsPlaintext =
          annotations != null && Labels.REFUSED.equals(annotations.get(Labels.PLAINTEXT));
      return Optional.of(TextNode.valueOf(rejectsPlaintext ? "Required" : "Accepted"));
    }
    if (field.equals(VERSION)) {
      return image()
          .map(VERSION_TAG::matcher)
          .filter(Matcher::matches)
          .map(matcher -> TextNode.valueOf(matcher.group(1)));
    }
    if (field.startsWith(CONFIG)) {
      return configuration.map(map -> setting(map, field.substring(CONFIG.length())));
    }
    return field.startsWith(RESOURCES)
        ? resource(field.substring(RESOURCES.length()))
        : Optional.empty();
  }

  private Optional<Container> serverContainer() {
    return pod.getSpec().getContainers().stream()
        .filter(container -> container.getName().equals(ResourceKeys.SERVER_CONTAINER))
        .findFirst();
  }

  private Optional<String> image() {
    return serverContainer().map(Container::getImage);
  }

  /**
   * Returns null for the default image. An ensemble without spec.version keeps its ZooKeeper
   * version anyway, and should not be pinned to an image.
   */
  private JsonNode imageUnlessDefault(String image) {
    var version = cluster.getSpec().version();
    return (version == null
            ? image.startsWith(OFFICIAL_IMAGE_PREFIX) && VERSION_TAG.matcher(image).matches()
            : image.equals(OFFICIAL_IMAGE_PREFIX + version))
        ? NullNode.instance
        : TextNode.valueOf(image);
  }

  private static JsonNode setting(ConfigMap map, String key) {
    var properties = new Properties();
    try {
      properties.load(new StringReader(map.getData().getOrDefault(ZOO_CFG, "")));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot parse zoo.cfg from the ConfigMap", e);
    }
    var value = properties.getProperty(key);
    return value == null ? NullNode.instance : TextNode.valueOf(value);
  }

  /**
   * Also returns limits and requests that the pod got by default, because setting them explicitly
   * has the same effect.
   */
  private Optional<JsonNode> resource(String path) {
    var segments = path.split("\\.", 2);
    return serverContainer()
        .map(Container::getResources)
        .map(resources ->
            segments[0].equals("limits") ? resources.getLimits() : resources.getRequests())
        .map((Map<String, Quantity> amounts) -> amounts.get(segments[segments.length - 1]))
        .map(amount -> TextNode.valueOf(amount.toString()));
  }
}
