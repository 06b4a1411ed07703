package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.TerminalSanitizer;
import dev.quorate.cli.text.TextPage;
import dev.quorate.model.ShellLine;
import dev.quorate.testing.RequiresPosix;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests that a suggested command has the intended arguments when a user pastes it. */
class PastedCommandsTest {
  private static final List<String> FRAGMENTS =
      List.of(
          "'",
          "\"",
          "\\",
          " ",
          "  ",
          ". ",
          "; ",
          "$(echo x)",
          "`echo x`",
          "$HOME",
          "{a,b}",
          "~",
          "%s",
          "$1",
          "é",
          "名",
          "😀",
          "kubectl",
          ": kubectl get ",
          "kubectl zk status",
          "flux suspend ");
  private static final int[] INVISIBLE = {'\n', '\r', '\t', 0x1b, 0x85, 0xa0, 0x202e, 0x2028};

  private static ClusterOptions options(String... args) {
    var options = new ClusterOptions();
    new CommandLine(options).setExpandAtFiles(false).parseArgs(args);
    return options;
  }

  private static String randomName(Random random, boolean withInvisible) {
    var name = new StringBuilder();
    for (int left = random.nextInt(7); left > 0; left--) {
      switch (random.nextInt(withInvisible ? 7 : 6)) {
        case 0, 1, 2 -> name.append(FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
        case 3, 4, 5 -> name.appendCodePoint(random.nextInt(' ', '~' + 1));
        default -> name.appendCodePoint(INVISIBLE[random.nextInt(INVISIBLE.length)]);
      }
    }
    return name.toString();
  }

  /** Each command is wrapped, given a context and sanitized, like one from the status. */
  @RequiresPosix
  @ParameterizedTest
  @CsvSource({"bash, true", "sh, false"})
  void arbitraryNamesSurviveARealShell(String shell, boolean withInvisible, @TempDir Path folder)
      throws Exception {
    var random = new Random(1);
    var script = new StringBuilder();
    script.append("kubectl() { printf '%s\\000' \"$@\"; }\n");
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      var context = "c" + randomName(random, withInvisible);
      var cluster = randomName(random, withInvisible);
      var path = randomName(random, withInvisible);
      var command = new CommandHints("ns", cluster).command("shell", "get", path);
      var line =
          new TextPage(ColorMode.PLAIN)
              .paragraph("", "It's long. ".repeat(i % 8) + "Run " + command)
              .toLines()
              .getLast();
      var printed = TerminalSanitizer.sanitize(options("--context", context).addToCommands(line));
      assertThat(printed).as(command).contains("kubectl zk --context ");
      script.append(printed.substring(printed.indexOf("kubectl"))).append('\n');
      expected.addAll(
          List.of("zk", "--context", context, "shell", cluster, "-n", "ns", "get", path));
    }
    var file = Files.writeString(folder.resolve("pasted"), script);
    var builder = new ProcessBuilder(shell, file.toString()).directory(folder.toFile());
    // If the quoting breaks, the shell must not find any program to run.
    builder.environment().put("PATH", folder.toString());
    var process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(output).isEqualTo(String.join("\0", expected) + "\0");
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void onlyArgumentsThatNeedQuotesGetThem() {
    assertThat(ShellLine.format("kubectl annotate pod %s %s=%s", List.of("a", "b"), "k", "x y"))
        .isEqualTo("kubectl annotate pod a b 'k=x y'");
  }

  @ParameterizedTest
  @CsvSource({
    "run kubectl exec p -- ls | wc, run kubectl --context c --as u exec p -- ls | wc",
    "helm uninstall r -n a, helm --kube-context c --kube-as-user u uninstall r -n a",
    "flux suspend helmrelease r, flux --context c --as u suspend helmrelease r",
    "kubectl or an autoscaler, kubectl or an autoscaler"
  })
  void eachProgramGetsItsOptionsOnce(String text, String expected) {
    var options = options("--context=c", "--as=u");
    assertThat(options.addToCommands(text)).isEqualTo(expected);
    assertThat(options.addToCommands(expected)).isEqualTo(expected);
  }

  @Test
  void bidirectionalControlCharactersAreEscaped() {
    assertThat(TerminalSanitizer.sanitize("名" + Character.toString(0x202e) + "gpj.exe"))
        .isEqualTo("名\\u202egpj.exe");
  }
}
