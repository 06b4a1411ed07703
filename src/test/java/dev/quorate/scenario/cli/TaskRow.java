package dev.quorate.scenario.cli;

import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One row of a how-to table in the documentation: a task and how to do it.
 *
 * @param answer the remaining cells of the row
 */
record TaskRow(String task, String answer) {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** Returns the rows under the heading, by task. */
  static Map<String, TaskRow> readTableUnder(String heading, Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .dropWhile(line -> !line.equals(heading))
        .skip(1)
        .takeWhile(line -> !line.startsWith("## "))
        .filter(line -> line.startsWith("| "))
        .skip(1)
        .map(line -> line.substring(2, line.length() - 2).split(" \\| ", 2))
        .collect(
            toMap(
                cells -> cells[0],
                cells -> new TaskRow(cells[0], cells[1]),
                (one, _) -> one,
                LinkedHashMap::new));
  }

  private List<String> codeSpansStartingWith(String prefix) {
    return CODE.matcher(answer)
        .results()
        .map(found -> found.group(1))
        .filter(code -> code.startsWith(prefix))
        .toList();
  }

  /** Returns the first code span of the answer that starts with the prefix. */
  String firstCodeStartingWith(String prefix) {
    return codeSpansStartingWith(prefix).stream()
        .findFirst()
        .orElseThrow(() ->
            new AssertionError("\"%s\" no longer has `%s…`: %s".formatted(task, prefix, answer)));
  }

  /** Returns all kubectl commands of the answer, in order. */
  List<String> commands() {
    return codeSpansStartingWith("kubectl ");
  }

  /** Returns the first kubectl command of the answer. */
  String command() {
    return firstCodeStartingWith("kubectl ");
  }

  /** Converts a field that is written as {@code spec.a.b: value} into a patch of the resource. */
  String toPatch(String field) {
    var parts = firstCodeStartingWith("spec." + field).split(": ", 2);
    var path = parts[0].split("\\.");
    return String.join(": {", path) + ": " + parts[1] + "}".repeat(path.length - 1);
  }
}
