package dev.quorate.validation.rule;

import dev.quorate.validation.subject.Quoted;
import dev.quorate.validation.subject.Subject;
import dev.quorate.validation.subject.ValidationReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Whether JVM options stay away from what other fields or the operator decide. */
public final class JvmOptionRules {
  private static final int MOST = 50;
  private static final int LONGEST = 512;

  private static final Predicate<String> OPTION =
      Pattern.compile(
              "(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server"
                  + "|--add-(opens|exports|modules|reads)=|--enable-).*")
          .asMatchPredicate();
  private static final Predicate<String> PLAIN =
      Pattern.compile("[A-Za-z0-9_.,:=/+%@~^*-]+").asMatchPredicate();
  private static final Predicate<String> HEAP =
      Pattern.compile("-Xm[sx].*|-XX:(Max|Min|Initial)HeapSize=.*|-XX:.*RAM.*").asMatchPredicate();
  private static final Predicate<String> ZOOKEEPER =
      Pattern.compile("-D(zookeeper|jute|readonlymode|znode)\\..*").asMatchPredicate();
  private static final Predicate<String> OPERATOR =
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

  private JvmOptionRules() {}

  public static void areFewAndShort(Subject subject, ValidationReport report) {
    List<String> options = subject.spec().jvm().options();
    if (options.size() > MOST || options.stream().anyMatch(o -> o.length() > LONGEST)) {
      report.refuse(
          "spec.jvm.options",
          "has more than 50 entries, or one of more than 512 characters",
          "write fewer or shorter ones");
    }
  }

  public static void areOptions(Subject subject, ValidationReport report) {
    refuseAny(
        subject,
        report,
        OPTION.and(PLAIN).negate(),
        "is not a single JVM option of plain characters",
        "write one option an entry, without blanks, quotes or shell characters");
  }

  public static void leaveTheHeapAlone(Subject subject, ValidationReport report) {
    refuseAny(subject, report, HEAP, "sets the heap", "remove it and set spec.jvm.heap");
  }

  public static void leaveZooKeeperAlone(Subject subject, ValidationReport report) {
    refuseAny(
        subject,
        report,
        ZOOKEEPER,
        "sets a ZooKeeper property",
        "remove it and set the key in spec.config, without the prefix zookeeper.");
  }

  public static void leaveTheOperatorsAlone(Subject subject, ValidationReport report) {
    refuseAny(subject, report, OPERATOR, "is set by the operator, or undoes it", "remove it");
  }

  /** Warns about system properties that nothing in a member reads, or that hide a key. */
  public static void haveAnEffect(Subject subject, ValidationReport report) {
    for (String option : subject.spec().jvm().options()) {
      if (option.startsWith("-D")) {
        whyIneffective(subject, option.substring(2).split("=", 2)[0])
            .ifPresent(why -> report.warn("spec.jvm.options", Quoted.of(option) + " " + why));
      }
    }
  }

  private static Optional<String> whyIneffective(Subject subject, String property) {
    if (READ_WITHOUT_PREFIX.contains(property)) {
      return Optional.of("overrides spec.config.%s; remove one of them".formatted(property))
          .filter(_ -> subject.spec().config().containsKey(property));
    }
    if (subject.tables().configKeys().knows(property)) {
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

  private static void refuseAny(
      Subject subject,
      ValidationReport report,
      Predicate<String> bad,
      String reason,
      String remedy) {
    subject.spec().jvm().options().stream()
        .filter(bad)
        .forEach(o -> report.refuse("spec.jvm.options", Quoted.of(o) + " " + reason, remedy));
  }
}
