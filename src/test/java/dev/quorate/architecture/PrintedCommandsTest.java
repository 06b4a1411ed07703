package dev.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.ShellLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that only {@link ShellLine} puts values into the commands that users are shown. */
class PrintedCommandsTest {
  /** A command with a placeholder before the end of its sentence, or with a value appended. */
  private static final String COMMAND_WITH_VALUE =
      "\\b(?:kubectl|helm|flux) (?:(?![.,;] )[^\"\n])*?(?:%[\\d$]*[sd]|\" \\+ )";

  private static final String APPENDED_OPTION = "%[\\d$]*s --[a-z]|\\+ \" -(?:-[a-z]|n )";
  private static final String ESCAPED_QUOTE = Pattern.quote("'\\\\''");
  private static final Pattern HAND_BUILT =
      Pattern.compile(String.join("|", COMMAND_WITH_VALUE, APPENDED_OPTION, ESCAPED_QUOTE));

  /**
   * The commands of diagnostic rules are constants, and get only the names of Kubernetes objects.
   */
  private static final List<String> EXEMPT = List.of("ShellLine.java", "SuggestedCommands.java");

  private static List<String> findHandBuilt(String source) {
    var code =
        source
            .replaceAll("(?m)^ *(?:/?\\*|//).*", "")
            .replaceAll("\"\\s+\\+ \"", "")
            .replaceAll("\"\\s+\\+ ", "\" + ")
            .replaceAll("ShellLine\\.format\\(\\s*\"(?:[^\"\\\\]|\\\\.)*+\"", "");
    return HAND_BUILT.matcher(code).results().map(MatchResult::group).toList();
  }

  private static List<Path> filesIn(String... folders) throws IOException {
    List<Path> all = new ArrayList<>();
    for (var folder : folders) {
      try (var files = Files.walk(Path.of(folder))) {
        files.filter(Files::isRegularFile).forEach(all::add);
      }
    }
    return all;
  }

  @Test
  void noCommandIsBuiltByHand() throws IOException {
    List<String> found = new ArrayList<>();
    for (var file : filesIn("src/main/java")) {
      var name = file.getFileName().toString();
      if (!EXEMPT.contains(name)) {
        findHandBuilt(Files.readString(file)).forEach(text -> found.add(name + ": " + text));
      }
    }
    assertThat(found).as("commands to build with ShellLine.format").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"Run kubectl logs %s\".formatted(pod)",
        "\"Run: kubectl\"\n + \" logs %1$s\"",
        "\"helm uninstall \"\n + release",
        "hints.plan() + \" --approve \" + hash",
        "\"%s --yes\".formatted(command)"
      })
  void handBuiltCommandIsDetected(String source) {
    assertThat(findHandBuilt(source)).isNotEmpty();
  }

  /** The CLI adds the user's context only to the commands that it recognizes. */
  @Test
  void everyCommandInTemplatesAndRunbooksIsRecognized() throws IOException {
    var command =
        Pattern.compile(
            "(?m)(?:ShellLine\\.format\\(\\s*\"|^ *|`|: )((?:kubectl|helm|flux) (?!zk[ `]|config )[-a-z].*)");
    List<String> commands = new ArrayList<>();
    for (var file : filesIn("src/main/java", "docs/runbooks", "docs/reference/status.md")) {
      command
          .matcher(Files.readString(file))
          .results()
          .forEach(match -> commands.add(match.group(1)));
    }
    assertThat(commands)
        .hasSizeGreaterThan(100)
        .allMatch(text -> ShellLine.PROGRAM.matcher(text).lookingAt());
  }
}
