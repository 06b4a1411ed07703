package dev.quorate.health;

import dev.quorate.model.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The one line of a log's end that tells most: the innermost cause, else the last error, else the
 * last line. Short, and without anything that looks like a secret: whoever may read the status may
 * not be one who may read the log.
 */
final class LastWords {
  /** Said after the reason, whatever that was. */
  static final List<String> EMPTY_PHRASES =
      List.of("Exiting JVM with code", "ZooKeeper audit is", "exiting abnormally");

  private static final List<Predicate<String>> TELLING =
      List.of(
          line -> line.startsWith("quorate: problem reading snap file "),
          line -> line.startsWith("Caused by: "),
          line -> line.contains("refused: "),
          line -> line.contains("Exception: ") || line.contains("Error: "),
          line -> line.contains(" ERROR "),
          line -> true);

  /** What the JVM prints when it cannot start, whatever the reason is. */
  private static final Pattern JVM_FAILED =
      Pattern.compile(
          "Error: Could not create the Java Virtual Machine|Error: A fatal exception has occurred"
              + "|Error occurred during initialization of ");

  /** The last line of zkServer.sh before it runs java. */
  private static final String BEFORE_JVM = "Using config: ";

  private static final Pattern JVM_NOTICE = Pattern.compile("(?i)warning[]:]|Picked up ");

  private LastWords() {}

  /** Empty when nothing was said. */
  static String of(String log) {
    List<String> lines =
        log.lines()
            .filter(line -> !line.isBlank() && !line.startsWith("\t"))
            .map(String::strip)
            .filter(line -> EMPTY_PHRASES.stream().noneMatch(line::contains))
            .toList();
    return jvmComplaint(lines).or(() -> mostTelling(lines)).map(Excerpt::of).orElse("");
  }

  private static Optional<String> mostTelling(List<String> lines) {
    return TELLING.stream()
        .flatMap(telling -> lines.reversed().stream().filter(telling).limit(1))
        .findFirst();
  }

  /** A JVM that cannot start names the option or the file first, and general phrases follow. */
  private static Optional<String> jvmComplaint(List<String> lines) {
    if (lines.stream().noneMatch(JVM_FAILED.asPredicate())) {
      return Optional.empty();
    }
    return lines.reversed().stream()
        .takeWhile(line -> !line.startsWith(BEFORE_JVM))
        .filter(JVM_FAILED.asPredicate().or(JVM_NOTICE.asPredicate()).negate())
        .reduce((_, earlier) -> earlier);
  }
}
