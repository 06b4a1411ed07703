package dev.quorate.model;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the commands that the status, the CLI and the console suggest. Users paste them into a
 * shell, and names may come from any client, so no other class puts a value into a command.
 */
public final class ShellLine {
  /**
   * Matches, in a text, the program of a command that connects to Kubernetes. It never matches
   * within an argument that this class has quoted.
   */
  public static final Pattern PROGRAM =
      Pattern.compile(
          "kubectl zk(?= [a-z])|flux(?= suspend )"
              + "|helm(?= uninstall \\S+ -n | upgrade \\S+ \\S+ --namespace )"
              + "|kubectl(?= (?:-n|annotate|apply|auth|cordon|cp|create|debug|delete|describe|drain"
              + "|edit|events|exec|explain|get|label|logs|patch|port-forward|rollout|scale|taint"
              + "|top|uncordon|wait)\\b)");

  private static final Pattern PLACEHOLDER = Pattern.compile("%s");

  /** A leading equals sign needs quotes in zsh. */
  private static final Pattern PLAIN = Pattern.compile("(?!=)[-\\w./:@%+=,]+");

  /** Within a text, these would look like the end of a sentence or the start of a command. */
  private static final Pattern AMBIGUOUS_END = Pattern.compile("([.,]|kubectl)$");

  /** Characters that do not survive being displayed and copied. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

  private ShellLine() {}

  /**
   * Builds a command, and quotes each argument that needs it.
   *
   * @param template the program and its arguments, separated by spaces and without shell quotes
   * @param values one for each {@code %s}; a collection becomes one argument for each element
   */
  public static String format(String template, Object... values) {
    if (PLACEHOLDER.matcher(template).results().count() != values.length) {
      throw new IllegalArgumentException(values.length + " values do not fit: " + template);
    }
    var remaining = new ArrayDeque<>(List.of(values));
    List<String> words = new ArrayList<>();
    for (var word : template.split(" ", -1)) {
      if (word.equals("%s") && remaining.peek() instanceof Collection<?> elements) {
        remaining.remove();
        elements.forEach(element -> words.add(element.toString()));
      } else {
        words.add(
            PLACEHOLDER
                .matcher(word)
                .replaceAll(_ -> Matcher.quoteReplacement(remaining.remove().toString())));
      }
    }
    return words.removeFirst()
        + words.stream().map(word -> " " + quote(word)).collect(Collectors.joining());
  }

  /** Returns the text that a shell reads as exactly this argument. */
  public static String quote(String argument) {
    if (PLAIN.matcher(argument).matches() && !AMBIGUOUS_END.matcher(argument).find()) {
      return argument;
    }
    if (INVISIBLE.matcher(argument).find()) {
      return escapeBytes(argument);
    }
    // The shell ignores the empty quotes. They keep PROGRAM from matching.
    return "'" + argument.replace("'", "'\\''").replaceAll("(kubectl|helm|flux) ", "$1'' ") + "'";
  }

  /** A shell without {@code $'...'} reads a different name, but runs no part of it. */
  private static String escapeBytes(String argument) {
    var quoted = new StringBuilder("$'");
    for (byte next : argument.getBytes(StandardCharsets.UTF_8)) {
      int code = Byte.toUnsignedInt(next);
      var character = Character.toString(code);
      quoted.append(PLAIN.matcher(character).matches() ? character : "\\%03o".formatted(code));
    }
    return quoted.append('\'').toString();
  }
}
