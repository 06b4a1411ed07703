package dev.quorate.e2e.operations;

import dev.quorate.e2e.RealCluster;
import dev.quorate.scenario.UserShell;
import dev.quorate.testing.CodeBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Runs and applies the examples of the how-to guides in one namespace, as a reader would. */
final class GuideReader {
  static final Path GUIDES = Path.of("docs/how-to");

  private final UserShell shell;

  GuideReader(RealCluster cluster, String namespace, Path folder) throws IOException {
    shell =
        UserShell.create(folder, Files.copy(cluster.kubeconfig(), folder.resolve("kubeconfig")));
    run("kubectl config set-context --current --namespace=" + namespace);
  }

  /** Returns the code blocks of a guide, such as {@code scale}, in their order, without output. */
  static List<CodeBlock> examples(String guide) {
    return CodeBlock.readAll(GUIDES.resolve(guide + ".md")).stream()
        .filter(block -> !block.language().equals("text"))
        .toList();
  }

  /** Returns the commands of a guide's first code blocks, as one script. */
  static String firstSteps(String guide, int count) {
    return examples(guide).stream().limit(count).map(CodeBlock::text).collect(Collectors.joining());
  }

  /** Returns the code block of a guide that contains this text. */
  static String example(String guide, String text) {
    return CodeBlock.containing(GUIDES.resolve(guide + ".md"), text);
  }

  /** Runs the commands or applies the YAML of the first example, and returns the output. */
  String followFirstExample(String guide) throws IOException {
    var example = examples(guide).getFirst();
    if (example.language().equals("sh")) {
      return run(example.text());
    }
    var file = Files.writeString(shell.programs().resolve(guide + ".yaml"), example.text());
    return example.text().startsWith("# Part of a ZookeeperCluster")
        ? run("kubectl patch zkc zk --type=merge --patch-file " + file)
        : run("kubectl apply -f " + file);
  }

  /** Returns the output. Fails if one of the commands fails. */
  String run(String commands) throws IOException {
    return shell.runOrFail("set -e\n" + commands);
  }
}
