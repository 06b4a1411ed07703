package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The commands of the manual that request an action must also work the second time. */
class RequestCommandsTest {
  private static List<String> commandsThatSet(String annotations) throws IOException {
    var pattern =
        Pattern.compile(
            "kubectl annotate[^`\\n]*quorate\\.dev/(%s)=[^`\\n]*".formatted(annotations));
    var commands = new ArrayList<String>();
    try (var files = Files.walk(Path.of("docs"))) {
      for (var page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        var text = Files.readString(page).replace("\\\n", "");
        pattern.matcher(text).results().map(MatchResult::group).forEach(commands::add);
      }
    }
    return commands;
  }

  /** A canceled or expired replacement leaves the value {@code false} on the pod. */
  @Test
  void requestsOverwriteThePreviousValue() throws IOException {
    assertThat(commandsThatSet("replace|restore|recover-from|approve|renew-authorities|\\w+-at"))
        .isNotEmpty()
        .allMatch(command -> command.contains("--overwrite"));
  }

  @Test
  void requestsThatRunOncePerValueContainTheTime() throws IOException {
    assertThat(commandsThatSet("restore|recover-from|\\w+-at"))
        .isNotEmpty()
        .allMatch(command -> command.contains("$(date "));
  }
}
