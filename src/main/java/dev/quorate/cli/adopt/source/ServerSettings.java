package dev.quorate.cli.adopt.source;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a source server.
 *
 * @param config the zoo.cfg settings, including those that are given as system properties
 * @param jvmOptions the other JVM options, in their order on the command line
 */
public record ServerSettings(SortedMap<String, String> config, List<String> jvmOptions) {
  public static final String WHITELIST = "4lw.commands.whitelist";

  private static final Pattern PREFIXED = Pattern.compile("-Dzookeeper\\.([^=]+)=(.*)");
  private static final Pattern UNPREFIXED =
      Pattern.compile("-D((?:jute|znode|readonlymode)\\.[^=]+|(?:leader|follower)\\.nodelay)=(.*)");

  /** Combines both as ZooKeeper does: zoo.cfg overrides the {@code zookeeper.} properties. */
  static ServerSettings of(Map<String, String> zooCfg, List<String> commandLine) {
    SortedMap<String, String> config = new TreeMap<>(zooCfg);
    List<String> jvmOptions = new ArrayList<>();
    for (String option : commandLine) {
      var prefixed = PREFIXED.matcher(option);
      var unprefixed = UNPREFIXED.matcher(option);
      if (prefixed.matches()) {
        config.put(prefixed.group(1), zooCfg.getOrDefault(prefixed.group(1), prefixed.group(2)));
      } else if (unprefixed.matches()) {
        config.put(unprefixed.group(1), unprefixed.group(2));
      } else {
        jvmOptions.add(option);
      }
    }
    return new ServerSettings(config, jvmOptions);
  }

  /** Parses zoo.cfg as ZooKeeper does: as a properties file whose values are trimmed. */
  static Map<String, String> parseZooCfg(String text) {
    var properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException _) {
      // No server starts with this file, so the check reports the servers instead.
    }
    Map<String, String> settings = new TreeMap<>();
    properties.forEach(
        (key, value) -> settings.put(key.toString().strip(), value.toString().strip()));
    return settings;
  }

  public Optional<String> find(String key) {
    return Optional.ofNullable(config.get(key)).filter(value -> !value.isEmpty());
  }

  /** Returns whether a setting is present and not disabled. */
  public boolean isEnabled(String key) {
    return !find(key).orElse("no").matches("(?i)no|false|-1|0");
  }

  public String dataDir() {
    return find("dataDir").orElse("");
  }

  public String dataLogDir() {
    return find("dataLogDir").orElse(dataDir());
  }

  /** Returns the allowed four-letter word commands, or {@code *}. */
  public List<String> whitelist() {
    return Stream.of(find(WHITELIST).orElse("srvr").split(","))
        .map(String::strip)
        .filter(word -> !word.isEmpty())
        .toList();
  }

  ServerSettings withOverrides(Map<String, String> overrides) {
    var merged = new TreeMap<>(config);
    merged.putAll(overrides);
    return new ServerSettings(merged, jvmOptions);
  }
}
