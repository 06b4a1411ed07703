package dev.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.bench.Workload;
import dev.quorate.cli.screen.ClusterScreen;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.OutputFormat;
import dev.quorate.cli.text.TerminalSanitizer;
import dev.quorate.cli.text.Tone;
import dev.quorate.testing.GoldenFile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map.Entry;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the CLI's screens with golden files, and tests line width, colors and escaping. */
@Tag("slow")
class SampleScreensTest {
  private static final Path FOLDER = Path.of("src/test/resources/cli");
  private static final String ESCAPE = "\u001b[";

  static Stream<String> names() {
    return SampleScreens.all().keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("names")
  void screenMatchesItsGoldenFile(String name) throws Exception {
    new GoldenFile(FOLDER.resolve(name + ".txt"))
        .assertUpToDate(Lines.join(SampleScreens.all().get(name)), SampleScreensTest.class);
  }

  @Test
  void everyGoldenFileBelongsToAScreen() throws Exception {
    try (var files = Files.list(FOLDER)) {
      Set<String> names = files.map(f -> f.getFileName().toString()).collect(Collectors.toSet());
      assertThat(names).isEqualTo(names().map(name -> name + ".txt").collect(Collectors.toSet()));
    }
  }

  @Test
  void onlyCommandsTablesAndPathsExceedTheTerminalWidth() {
    for (Entry<String, List<String>> screen : SampleScreens.all().entrySet()) {
      assertThat(screen.getValue())
          .as(screen.getKey())
          .allMatch(line ->
              line.length() <= 100
                  || line.contains("kubectl ")
                  || line.contains("   ")
                  || line.contains("/"));
    }
  }

  @Test
  void coloredOutputHasTheSameTextAsPlainOutput() {
    var facts = ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing().facts();
    String colored =
        TerminalSanitizer.sanitize(
            Lines.join(
                ClusterScreen.of(facts, ClusterFactsFixture.ACTIVE_OPERATOR, ColorMode.COLOURED)));
    assertThat(colored).contains(ESCAPE + "31m", ESCAPE + "33m", ESCAPE + "32m");
    assertThat(colored.replaceAll("\u001b\\[\\d*m", ""))
        .isEqualTo(
            Lines.join(
                ClusterScreen.of(facts, ClusterFactsFixture.ACTIVE_OPERATOR, ColorMode.PLAIN)));
  }

  @Test
  void benchJsonReportMarksRequestsAsForwarded() {
    var report = BenchReportFixture.of(new Workload(2, 1, 10, 100, 128, 1)).report();
    assertThat(OutputFormat.JSON.serialize(report)).contains("\"forwarded\" : true");
  }

  /**
   * Control characters in untrusted text could hide lines in a terminal, or make it type commands.
   */
  @Test
  void untrustedControlCharactersAreEscapedButOwnColorsAreKept() {
    var red = ColorMode.COLOURED.style(Tone.BAD, "bad");
    assertThat(TerminalSanitizer.sanitize(red + " \u001b[2Jgone\u0007\u009b1A\rover\t1\r\n2\n"))
        .isEqualTo(
            ESCAPE + "31mbad" + ESCAPE + "0m \\u001b[2Jgone\\u0007\\u009b1A\\u000dover\t1\r\n2\n");

    var printed = new ByteArrayOutputStream();
    TerminalSanitizer.sanitizingStream(new PrintStream(printed, true, UTF_8))
        .println("[zoé, \u001b]0;title\u0007]");
    assertThat(printed.toString(UTF_8)).startsWith("[zoé, \\u001b]0;title\\u0007]");
    assertThat(Cell.of("two\r\n lines\u001b").text()).isEqualTo("two lines\\u001b");
  }
}
