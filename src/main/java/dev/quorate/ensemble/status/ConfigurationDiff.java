package dev.quorate.ensemble.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the names of the settings that differ between the current and the new pod template and
 * configuration files. Pod fields that only the API server or another controller wrote are not
 * compared, so a field that was removed from the pod is reported only as {@value #POD_KEY}.
 */
final class ConfigurationDiff {
  static final String POD_KEY = "pod";

  /**
   * Fields that the operator maintains itself. They are not settings and are not part of the
   * revision hash.
   */
  private static final Set<String> IGNORED_FIELDS =
      Set.of(Labels.REVISION, "hostAliases", "dnsConfig");

  private static final String ZOO_CFG = "zoo.cfg";
  private static final String RESOURCES = ".resources.";
  private static final int MAX_KEY_LENGTH = 120;
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final SortedSet<String> keys = new TreeSet<>();

  private ConfigurationDiff() {}

  /**
   * Returns the keys of the changed settings. The result is never empty, because callers already
   * know that the revisions differ.
   */
  static SortedSet<String> changedKeys(ObservedPodTemplate before, ObservedPodTemplate after) {
    var diff = new ConfigurationDiff();
    if (!before.configFiles().isEmpty() && !after.configFiles().isEmpty()) {
      diff.compareFiles(before.configFiles(), after.configFiles());
    }
    diff.compare(POD_KEY, JSON.valueToTree(before.pod()), JSON.valueToTree(after.pod()));
    if (diff.keys.isEmpty()) {
      diff.keys.add(POD_KEY);
    }
    return Collections.unmodifiableSortedSet(diff.keys);
  }

  private void compareFiles(Map<String, String> before, Map<String, String> after) {
    for (String file : union(before.keySet(), after.keySet())) {
      if (file.equals(ZOO_CFG)) {
        compareZooCfg(parseProperties(before.get(file)), parseProperties(after.get(file)));
      } else if (!Objects.equals(before.get(file), after.get(file))) {
        keys.add(file);
      }
    }
  }

  private void compareZooCfg(Properties before, Properties after) {
    union(before.stringPropertyNames(), after.stringPropertyNames()).stream()
        .filter(key -> !Objects.equals(before.getProperty(key), after.getProperty(key)))
        .forEach(key -> addKey(ZOO_CFG + ":" + key));
  }

  private static Properties parseProperties(String text) {
    var properties = new Properties();
    try {
      properties.load(new StringReader(text == null ? "" : text));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read zoo.cfg from a string", e);
    } catch (IllegalArgumentException _) {
      // The file was edited externally and has a malformed escape. Every key then counts as
      // changed.
      return new Properties();
    }
    return properties;
  }

  private static SortedSet<String> union(Set<String> some, Set<String> others) {
    var all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }

  private void compare(String path, JsonNode before, JsonNode after) {
    if (after.isObject() && before.isObject()) {
      after.properties().stream()
          .filter(field -> !IGNORED_FIELDS.contains(field.getKey()))
          .forEach(field ->
              compare(path + "." + field.getKey(), before.path(field.getKey()), field.getValue()));
    } else if (isNamedList(before) && isNamedList(after)) {
      after.forEach(element -> compareElement(path, before, element));
      before.forEach(element -> {
        if (findByName(after, name(element)).isEmpty()) {
          addKey(path + "[" + name(element) + "]");
        }
      });
    } else if (!isSame(before, after)
        && !(path.contains(RESOURCES) && isSameQuantity(before, after))) {
      addKey(path);
    }
  }

  /**
   * Skips the configuration volume, because the name of its ConfigMap only reflects the files'
   * content.
   */
  private void compareElement(String path, JsonNode previousElements, JsonNode element) {
    String name = name(element);
    if (path.endsWith(".volumes") && name.equals(MemberMount.CONFIG.volume())) {
      return;
    }
    String elementPath = path + "[" + name + "]";
    findByName(previousElements, name)
        .ifPresentOrElse(
            before -> compare(elementPath, before, element), () -> addKey(elementPath));
  }

  private static boolean isNamedList(JsonNode node) {
    return node.isArray() && node.valueStream().allMatch(e -> e.path("name").isTextual());
  }

  private static String name(JsonNode element) {
    return element.path("name").textValue();
  }

  private static Optional<JsonNode> findByName(JsonNode list, String name) {
    return list.valueStream().filter(element -> name(element).equals(name)).findFirst();
  }

  private void addKey(String key) {
    keys.add(key.length() <= MAX_KEY_LENGTH ? key : key.substring(0, MAX_KEY_LENGTH - 1) + "…");
  }

  /** Treats missing and empty values as equal, because the API server omits empty values. */
  private static boolean isSame(JsonNode before, JsonNode after) {
    return before.equals(after) || (isEmpty(before) && isEmpty(after));
  }

  private static boolean isEmpty(JsonNode node) {
    return node.isMissingNode() || node.isNull() || (node.isContainerNode() && node.isEmpty());
  }

  /** Compares quantities by value, because the API server normalizes them: 0.5 CPU becomes 500m. */
  private static boolean isSameQuantity(JsonNode before, JsonNode after) {
    try {
      return before.isTextual()
          && after.isTextual()
          && Quantity.getAmountInBytes(Quantity.parse(before.textValue()))
                  .compareTo(Quantity.getAmountInBytes(Quantity.parse(after.textValue())))
              == 0;
    } catch (IllegalArgumentException | ArithmeticException _) {
      return false;
    }
  }
}
