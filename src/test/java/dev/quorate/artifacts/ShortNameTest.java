package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that commands shown to users say {@code zkc}. If another operator's CRD also has the short
 * name {@code zk} or the same plural, kubectl picks the group that sorts first.
 */
class ShortNameTest {
  /** Matches a kubectl verb, its options, and a resource name that other operators also use. */
  private static final Pattern AMBIGUOUS_COMMAND =
      Pattern.compile(
          "kubectl\\b(?! zk\\b)[^`\\n]*?"
              + "\\b(get|describe|explain|patch|edit|delete|annotate|label|scale|wait)\\b"
              + "((?! zkc\\b)[^`\\n])*?"
              + "(?<!statefulset)"
              + "( (zk|zookeeperclusters?)(?!\\.zookeeper\\.)(?=[ ,`.]|$)| (zk|zookeeperclusters?)/)");

  private static final List<String> USER_FACING_PATHS =
      List.of("README.md", "docs", "deploy", "helm", "src/main");

  @Test
  void everyDocumentedCommandUsesZkc() throws IOException {
    for (String root : USER_FACING_PATHS) {
      try (var files = Files.walk(Path.of(root))) {
        for (Path file :
            files
                .filter(Files::isRegularFile)
                .filter(f -> !f.toString().endsWith(".png"))
                .toList()) {
          assertThat(ambiguousCommands(Files.readString(file))).as("%s", file).isEmpty();
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl get zk",
        "kubectl get zk,pods",
        "kubectl -n team-a delete zk zk",
        "kubectl wait --for=condition=Ready --timeout=5m zk/zk",
        "kubectl explain zookeepercluster.spec",
      })
  void ambiguousResourceNameIsDetected(String command) {
    assertThat(ambiguousCommands(command)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl -n ns patch statefulset zk",
        "kubectl get zkc zk",
        "kubectl zk status zk",
        "kubectl rollout restart statefulset/zk",
        "kubectl annotate pod zk-2 zookeeper.quorate.dev/replace=true",
      })
  void unambiguousCommandIsNotFlagged(String command) {
    assertThat(ambiguousCommands(command)).isEmpty();
  }

  private static List<String> ambiguousCommands(String text) {
    return text.lines().flatMap(ShortNameTest::commands).toList();
  }

  private static Stream<String> commands(String line) {
    return AMBIGUOUS_COMMAND.matcher(line).results().map(found -> found.group());
  }
}
