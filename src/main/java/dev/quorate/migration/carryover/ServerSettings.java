package dev.quorate.migration.carryover;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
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

  public static final String JAAS = "java.security.auth.login.config";
  public static final String KRB5 = "java.security.krb5.conf";

  private static final String SECURITY_SWITCHES =
      "sslQuorum|(client\\.)?portUnification|secureClientPort|quorum\\.auth\\.enableSasl|requireClientAuthScheme";

  /** The settings that {@code spec.sasl}, {@code spec.tls} and {@code spec.adopt} replace. */
  private static final String SECURITY_SETTINGS =
      SECURITY_SWITCHES
          + "|ssl\\.(quorum\\.)?((key|trust)Store\\..*|clientAuth)|quorum\\.auth\\..*|authProvider\\..*|kerberos\\.remove.*"
          + "|security\\.auth_to_local|sasl\\.serverconfig|client\\.secure|fips-mode";

  private static final Pattern JVM_OPTION =
      Pattern.compile("(?<![\\w-])-(?:D\\w|Xm[sx]|XX:)[^\\s'\"]*");

  private static final Pattern PREFIXED = Pattern.compile("-Dzookeeper\\.([^=]+)=(.*)");
  private static final Pattern UNPREFIXED =
      Pattern.compile("-D((?:jute|znode|readonlymode)\\.[^=]+|(?:leader|follower)\\.nodelay)=(.*)");

  /** Combines both as ZooKeeper does: zoo.cfg overrides the {@code zookeeper.} properties. */
  public static ServerSettings of(Map<String, String> zooCfg, List<String> commandLine) {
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

  /** Returns the JVM options in a container's variables and in its start script. */
  public static List<String> findJvmOptions(Map<String, String> environment, String script) {
    return Stream.concat(
            Stream.of("ZK_SERVER_HEAP", "ZOO_HEAP_SIZE")
                .map(environment::get)
                .filter(Objects::nonNull)
                .map(mebibytes -> "-Xmx" + mebibytes + "m"),
            JVM_OPTION
                .matcher(String.join(" ", environment.values()) + " " + script)
                .results()
                .map(MatchResult::group))
        .toList();
  }

  /** Parses zoo.cfg as ZooKeeper does: as a properties file whose values are trimmed. */
  public static Map<String, String> parseZooCfg(String text) {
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

  List<String> enabledKeys(String regex) {
    return config.keySet().stream().filter(key -> key.matches(regex) && isEnabled(key)).toList();
  }

  /** Returns a system property without the prefix {@code zookeeper.}. The last one counts. */
  public Optional<String> findProperty(String name) {
    String prefix = "-D" + name + "=";
    return jvmOptions.reversed().stream()
        .filter(option -> option.startsWith(prefix))
        .map(option -> option.substring(prefix.length()))
        .findFirst();
  }

  /** Returns the names of the settings that enable SASL or TLS. */
  public List<String> securityKeys() {
    return Stream.concat(
            enabledKeys(SECURITY_SWITCHES).stream(),
            findProperty(JAAS).map(_ -> "-D" + JAAS).stream())
        .toList();
  }

  /** Returns the port that accepts only TLS. */
  public OptionalInt tlsClientPort() {
    return find("secureClientPort").filter(port -> port.matches("[1-9]\\d{0,4}")).stream()
        .mapToInt(Integer::parseInt)
        .findFirst();
  }

  public boolean acceptsTlsClients() {
    return isEnabled("secureClientPort") || isEnabled("client.portUnification");
  }

  /** Returns the settings that remain when the credentials are carried over. */
  public ServerSettings withoutSecurity() {
    if (securityKeys().isEmpty()) {
      return this;
    }
    var remaining = new TreeMap<>(config);
    remaining.keySet().removeIf(key -> key.matches(SECURITY_SETTINGS));
    if (acceptsTlsClients() || isEnabled("sslQuorum")) {
      remaining.remove("serverCnxnFactory");
    }
    return new ServerSettings(
        remaining,
        jvmOptions.stream()
            .filter(option -> !option.startsWith("-D" + JAAS) && !option.startsWith("-D" + KRB5))
            .toList());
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

  public ServerSettings withOverrides(Map<String, String> overrides) {
    var merged = new TreeMap<>(config);
    merged.putAll(overrides);
    return new ServerSettings(merged, jvmOptions);
  }
}
