package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.text.Lines;
import dev.quorate.testing.GoldenFile;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tests shell completion after {@code kubectl zk}, with the real kubectl and no cluster. */
@RequiresPosix
class CompletionTest {
  private static final Path FILES = Path.of("src/main/cli");
  private static final Path COMPLETIONS_FILE = FILES.resolve("completions.txt");

  @TempDir private Path folder;

  @BeforeEach
  void installCliOnPath() throws IOException {
    var home = folder.resolve("home");
    Files.createDirectories(home.resolve("bin"));
    Files.createDirectory(home.resolve("runbooks"));
    Files.createFile(home.resolve("runbooks/NoQuorum.md"));
    Files.createFile(home.resolve("runbooks/README.md"));
    Files.createDirectory(home.resolve("reference"));
    Files.copy(Path.of("docs/reference/status.md"), home.resolve("reference/status.md"));
    Files.createDirectory(folder.resolve("path"));
    for (var script : List.of("kubectl-zk", "kubectl_complete-zk")) {
      var installed =
          Files.copy(FILES.resolve("bin").resolve(script), home.resolve("bin").resolve(script));
      Files.createSymbolicLink(folder.resolve("path").resolve(script), installed);
    }
    if (Files.exists(COMPLETIONS_FILE)) {
      Files.copy(COMPLETIONS_FILE, home.resolve(COMPLETIONS_FILE.getFileName()));
    }
  }

  private static Stream<String> completionEntries(String name, CommandLine command) {
    var spec = command.getCommandSpec();
    return Stream.concat(
        Stream.of(name + "\t" + firstSentence(spec.usageMessage().description())),
        spec.options().stream()
            .filter(option -> !option.hidden())
            .flatMap(option ->
                Stream.of(option.names()).map(o -> name + " " + completionEntries(o, option))));
  }

  private static String completionEntries(String name, OptionSpec option) {
    var value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
    return name + value + "\t" + firstSentence(option.description());
  }

  private static String firstSentence(String... text) {
    return String.join(" ", text).replaceFirst("\\. .*", "").replaceFirst("\\.$", "");
  }

  @Test
  void completionsFileListsEveryCommandAndOption() throws Exception {

    var commands = QuorateCommand.of("kubectl zk", CliRunner.silentContext(Map.of()));
    var lines =
        commands.getSubcommands().entrySet().stream()
            .flatMap(command -> completionEntries(command.getKey(), command.getValue()))
            // The script reads the commands only up to the first option.
            .sorted(Comparator.comparing(line -> line.matches("\\S+ -.*")))
            .toList();
    new GoldenFile(COMPLETIONS_FILE).assertUpToDate(Lines.join(lines), CompletionTest.class);
  }

  /** Returns kubectl's completions for the last word, without their descriptions. */
  private List<String> completionsFor(String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of("kubectl", "__complete", "zk"));
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("KUBECONFIG", folder.resolve("none").toString());
    builder
        .environment()
        .merge(
            "PATH",
            folder.resolve("path").toString(),
            (path, pluginDirectory) -> pluginDirectory + ":" + path);
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return output.lines().map(line -> line.replaceFirst("\t.*", "")).toList();
  }

  @Test
  void completionOffersCommands() throws Exception {
    assertThat(completionsFor(""))
        .contains("status", "doctor", "explain", "version")
        .endsWith(":4");
  }

  @Test
  void completionOffersOnlyTheOptionsOfTheCommand() throws Exception {
    assertThat(completionsFor("doctor", "zk", "-"))
        .contains("--lease", "-n")
        .doesNotContain("--watch");
  }

  @Test
  void completionOffersOptionValues() throws Exception {
    assertThat(completionsFor("status", "zk", "-o", "")).containsExactly("json", "yaml", ":4");
    assertThat(completionsFor("bundle", "zk", "--file", "")).containsExactly(":0");
  }

  @Test
  void completionOffersEveryTermThatExplainKnows() throws Exception {
    assertThat(completionsFor("explain", ""))
        .as("a problem, a condition, a reason, and the state of a member")
        .contains("NoQuorum", "Ready", "CrashLoop", "MemberSynced", "WithoutVote")
        .doesNotContain("README", "Reason")
        .doesNotHaveDuplicates()
        .endsWith(":4")
        .allMatch(word -> word.matches("[A-Za-z]+|:4"));
  }

  @Test
  void completionOffersNoNamesWithoutAReachableCluster() throws Exception {
    assertThat(completionsFor("status", "-n", "team-a", "")).containsExactly(":4");
  }

  @Test
  void completionAcceptsOptionsBeforeTheCommand() throws Exception {
    assertThat(completionsFor("--context", "a", "")).contains("status");
    assertThat(completionsFor("-n", "a", "doctor", "-")).contains("--lease");
  }
}
