package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The CLI builds only the commands that a call needs, and users must not notice that. */
class CommandSelectionTest {
  private static CommandLine builtFor(String... args) {
    return QuorateCommand.of("kubectl zk", CliRunner.silentContext(Map.of()), args);
  }

  private static String run(CommandLine commands, String... args) {
    var text = new StringWriter();
    int code = commands.setOut(new PrintWriter(text)).setErr(new PrintWriter(text)).execute(args);
    return text + "exit " + code;
  }

  @Test
  void onlyTheNamedCommandIsBuilt() {
    assertThat(builtFor("status", "zk").getSubcommands()).containsOnlyKeys("status");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "-h",
        "help",
        "help doctor",
        "status --help",
        "status --wach",
        "status zk doctor",
        "statu",
        "-n status doctor",
        "adopt",
        "adopt help check",
        "migrate -h",
        "generate-completion"
      })
  void outputIsTheSameAsWithAllCommands(String line) {
    var args = line.split(" ", -1);
    assertThat(run(builtFor(args), args)).isEqualTo(run(builtFor(), args));
  }
}
