package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.RequiresLinux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the pinned linters on every shell script, including those in pods, and on the workflows. */
@Tag("slow")
@RequiresLinux
class LintersTest {
  private static Path linters;

  @BeforeAll
  static void install() {
    linters = GoPrograms.ensureBuilt("linters");
  }

  @Test
  void everyScriptPassesShellcheck() throws Exception {
    var arguments = new ArrayList<>(List.of("--external-sources", "--format=gcc"));
    scripts().forEach(script -> arguments.add(script.toString()));

    assertNoFindings("shellcheck", arguments);
  }

  @Test
  void relayCompilesWithoutWarnings() throws Exception {
    var script = "src/main/resources/dev/quorate/desired/relay.pl";
    var perl = new ProcessBuilder("perl", "-wc", script).redirectErrorStream(true);
    perl.environment().put("LC_ALL", "C");

    assertThat(perl.start().getInputStream()).hasContent(script + " syntax OK\n");
  }

  @Test
  void everyWorkflowPassesActionlint() throws Exception {
    assertNoFindings("actionlint", List.of("-shellcheck=" + linters.resolve("shellcheck")));
  }

  private static void assertNoFindings(String linter, List<String> arguments) throws Exception {
    var command = new ArrayList<>(arguments);
    command.addFirst(linters.resolve(linter).toString());
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).isEmpty();
    assertThat(process.waitFor()).isZero();
  }

  private static List<Path> scripts() throws IOException {
    var scripts = new ArrayList<Path>();
    for (var root :
        List.of(
            "mvnw",
            ".ci",
            "dev",
            "helm",
            "src/local/resources",
            "src/main/cli",
            "src/main/resources",
            "src/test/resources/applications")) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
          if (isScript(file)) {
            scripts.add(file);
          }
        }
      }
    }
    return scripts;
  }

  private static boolean isScript(Path file) throws IOException {
    var name = file.getFileName().toString();
    if (name.contains(".")) {
      return name.endsWith(".sh");
    }
    try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return lines.limit(1).anyMatch(line -> line.matches("#!.*[/ ](ba)?sh"));
    }
  }
}
