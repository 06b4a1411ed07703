package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks that {@code spec.jvm.options} are well-formed and do not override what other spec fields
 * or the operator configure.
 */
public record JvmOptionRules(ValidationInput input, ValidationReport report) {
  private static final int MAX_OPTIONS = 50;
  private static final int MAX_OPTION_LENGTH = 512;

  private static final Predicate<String> OPTION =
      Pattern.compile(
              "(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server"
                  + "|--add-(opens|exports|modules|reads)=|--enable-).*")
          .asMatchPredicate();
  private static final Predicate<String> SAFE_CHARACTERS =
      Pattern.compile("[A-Za-z0-9_.,:=/+%@~^*-]+").asMatchPredicate();
  private static final Predicate<String> HEAP_OPTION =
      Pattern.compile("-Xm[sx].*|-XX:(Max|Min|Initial)HeapSize=.*|-XX:.*RAM.*").asMatchPredicate();
  private static final Predicate<String> ZOOKEEPER_PROPERTY =
      Pattern.compile("-D(zookeeper|jute|readonlymode|znode)\\..*").asMatchPredicate();
  private static final Predicate<String> RESERVED_OPTION =
      Pattern.compile(
              "-Djava\\.security\\.properties=.*|-Dlogback\\.configurationFile=.*|-Dfile\\.encoding=.*"
                  + "|-XX:-ExitOnOutOfMemoryError|-XX:OnOutOfMemoryError=.*|-XX:Flags=.*|-XX:VMOptionsFile=.*")
          .asMatchPredicate();
  private static final Predicate<String> DNS_CACHE =
      Pattern.compile("(networkaddress\\.cache|sun\\.net\\.inetaddr)(\\.negative)?\\.ttl")
          .asMatchPredicate();

  /** The keys of spec.config that also work as JVM options and are not rejected there. */
  private static final Set<String> READ_WITHOUT_PREFIX =
      Set.of("follower.nodelay", "leader.nodelay");

  public static void check(ValidationInput input, ValidationReport report) {
    var rules = new JvmOptionRules(input, report);
    rules.checkCountAndLength();
    rules.checkAllowed();
    rules.checkPropertiesHaveEffect();
  }

  private void checkCountAndLength() {
    List<String> options = input.spec().jvm().options();
    if (options.size() > MAX_OPTIONS
        || options.stream().anyMatch(o -> o.length() > MAX_OPTION_LENGTH)) {
      report.reject(
          "spec.jvm.options",
          "has more than 50 entries, or an entry longer than 512 characters",
          "remove or shorten entries");
    }
  }

  private void checkAllowed() {
    rejectMatching(
        OPTION.and(SAFE_CHARACTERS).negate(),
        "is not a single supported JVM option",
        "use one option per entry, such as -XX:+UseG1GC, without spaces, quotes or"
            + " shell characters");
    rejectMatching(HEAP_OPTION, "sets the heap size", "remove it and set spec.jvm.heap");
    rejectMatching(
        ZOOKEEPER_PROPERTY,
        "sets a ZooKeeper property",
        "remove it and set the key in spec.config, without the \"zookeeper.\" prefix");
    rejectMatching(
        RESERVED_OPTION, "conflicts with a JVM option that the operator sets", "remove it");
  }

  /**
   * Warns about system properties that a member never reads, or that override a key of {@code
   * spec.config}.
   */
  private void checkPropertiesHaveEffect() {
    for (String option : input.spec().jvm().options()) {
      if (option.startsWith("-D")) {
        findIneffectiveCause(option.substring(2).split("=", 2)[0])
            .ifPresent(cause ->
                report.warn("spec.jvm.options", MessageValues.quote(option) + " " + cause));
      }
    }
  }

  private Optional<String> findIneffectiveCause(String property) {
    if (READ_WITHOUT_PREFIX.contains(property)) {
      return Optional.of("overrides spec.config.%s; remove one of them".formatted(property))
          .filter(_ -> input.spec().config().containsKey(property));
    }
    if (input.configKeys().isKnown(property)) {
      return Optional.of(
          "has no effect as a JVM option; set %s in spec.config".formatted(property));
    }
    if (property.startsWith("log4j")) {
      return Optional.of("has no effect, because ZooKeeper logs with logback; use spec.logging");
    }
    return Optional.of(
            "has no effect, because the operator sets how long members cache DNS answers; remove it")
        .filter(_ -> DNS_CACHE.test(property));
  }

  private void rejectMatching(Predicate<String> forbidden, String reason, String remedy) {
    input.spec().jvm().options().stream()
        .filter(forbidden)
        .forEach(
            o -> report.reject("spec.jvm.options", MessageValues.quote(o) + " " + reason, remedy));
  }
}
