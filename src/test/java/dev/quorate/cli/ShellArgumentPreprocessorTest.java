package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.znode.ZooKeeperShell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests which arguments after {@code kubectl zk shell} go to ZooKeeper's shell, and that they
 * arrive unchanged.
 */
class ShellArgumentPreprocessorTest {
  /** Returns the CLI's own options sorted by name, followed by the positional arguments. */
  private static List<String> parse(String... words) {
    var context = CliRunner.silentContext(Map.of());
    List<String> typed = new ArrayList<>(List.of("shell"));
    typed.addAll(List.of(words));
    var shell =
        QuorateCommand.of("kubectl zk", context)
            .parseArgs(typed.toArray(String[]::new))
            .subcommand();
    return Stream.concat(
            shell.matchedOptions().stream()
                .map(option -> option.longestName() + "=" + option.getValue())
                .sorted(),
            shell.matchedPositionals().stream()
                .distinct()
                .flatMap(positional -> positional.originalStringValues().stream()))
        .toList();
  }

  static Stream<Arguments> typed() {
    return Stream.of(
        Arguments.of(
            List.of("zk", "set", "/cfg", "{\"limit\": 5}"),
            List.of("zk", "set", "/cfg", "{\"limit\": 5}")),
        Arguments.of(
            List.of("zk", "-n", "prod", "setquota", "-n", "5", "/cfg"),
            List.of("--namespace=prod", "zk", "setquota", "-n", "5", "/cfg")),
        Arguments.of(
            List.of("zk", "delquota", "-n", "/cfg", "-n", "prod"),
            List.of("--namespace=prod", "zk", "delquota", "-n", "/cfg")),
        Arguments.of(
            List.of("zk", "ls", "-R", "/", "-n", "prod", "--superuser"),
            List.of("--namespace=prod", "--superuser=true", "zk", "ls", "-R", "/")),
        Arguments.of(
            List.of("zk", "ls /", "-nprod", "--context=a"),
            List.of("--context=a", "--namespace=prod", "zk", "ls /")),
        Arguments.of(
            List.of("zk", "set", "/cfg", "--", "-5", "--superuser", "@pom.xml"),
            List.of("zk", "set", "/cfg", "--", "-5", "--superuser", "@pom.xml")),
        Arguments.of(List.of("--", "zk", "set", "/cfg", "''"), List.of("zk", "set", "/cfg", "''")),
        Arguments.of(List.of("--superuser", "zk"), List.of("--superuser=true", "zk")));
  }

  @ParameterizedTest
  @MethodSource("typed")
  void argumentsAreSplitBetweenTheCliAndTheZooKeeperCommand(
      List<String> words, List<String> expected) {
    assertThat(parse(words.toArray(String[]::new))).isEqualTo(expected);
  }

  /** Splits in the same way as zkCli.sh. */
  @Test
  void lineIsSplitAtWhitespaceOutsideQuotes() {
    assertThat(ZooKeeperShell.splitArguments("set  /cfg '{\"limit\": 5}' \"\" x"))
        .containsExactly("set", "/cfg", "{\"limit\": 5}", "", "x");
    assertThat(ZooKeeperShell.splitArguments("  ")).isEmpty();
  }
}
