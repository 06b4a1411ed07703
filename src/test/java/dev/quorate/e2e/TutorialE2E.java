package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.ControlPlaneBinaries;
import dev.quorate.testing.CodeBlock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial on a real cluster: saves its files, runs its commands unchanged, and
 * compares their output with the page. The commands that create and delete the kind cluster are
 * skipped, because the cluster already exists and has the image.
 */
class TutorialE2E {
  private static final Path TUTORIAL = Path.of("docs/getting-started.md");
  private static final String NAMESPACE = "e2e-tutorial";
  private static final Pattern FILE_NAME = Pattern.compile("Save this as\\s+`([\\w.-]+)`");

  @TempDir private Path folder;
  private RealCluster cluster;
  private TestNamespace namespace;

  @BeforeEach
  void prepareClone() throws Exception {
    cluster = RealCluster.connect();
    namespace = TestNamespace.recreate(cluster, NAMESPACE);
    // Like the namespace "default" of a kind cluster, it enforces no Pod Security Standard.
    cluster.kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce-");
    InstalledOperator.awaitEndOfUninstallation(cluster);
    cluster.deleteCrds();
    Files.createSymbolicLink(folder.resolve("helm"), Path.of("helm").toAbsolutePath());
    Files.copy(cluster.kubeconfig(), folder.resolve("kubeconfig"));
    run("kubectl config set-context --current --namespace=" + NAMESPACE);
  }

  @AfterEach
  void cleanUp() throws Exception {
    run("helm uninstall quorate --namespace quorate-system --ignore-not-found");
    cluster.deleteCrds();
    namespace.close();
    cluster.close();
  }

  @Test
  void everyCommandSucceedsAndPrintsWhatThePageShows() throws Exception {
    String output = "";
    for (CodeBlock block : CodeBlock.readAll(TUTORIAL)) {
      switch (block.language()) {
        case "yaml" -> save(block);
        case "sh" ->
            output = block.text().startsWith("kind ") ? "" : run(withLocalChart(block.text()));
        default ->
            assertThat(stableLines(output))
                .as("the output for %s", block)
                .containsSubsequence(stableLines(block.text()));
      }
    }
    assertThat(output).as("the tutorial ends with the deletion of the kind cluster").isEmpty();
    assertThat(cluster.kubectl("-n", NAMESPACE, "get", "zkc,pvc", "-o", "name")).isEmpty();
  }

  /** Once a release is prepared, the page names its chart, which is not the code under test. */
  private static String withLocalChart(String commands) {
    return commands.replaceAll("oci://\\S+/quorate --version \\S+", "./helm/quorate");
  }

  private void save(CodeBlock block) throws IOException {
    var name = FILE_NAME.matcher(block.introduction());
    assertThat(name.find()).as("the text before %s names the file", block).isTrue();
    Files.writeString(folder.resolve(name.group(1)), block.text());
  }

  private String run(String commands) {
    var shell = new ProcessBuilder("bash", "-ec", commands).directory(folder.toFile());
    var environment = shell.environment();
    environment.put("PATH", pathWithHelm());
    environment.put("KUBECONFIG", folder.resolve("kubeconfig").toString());
    environment.put("KUBECACHEDIR", folder.resolve("cache").toString());
    return Command.run(shell);
  }

  private static String pathWithHelm() {
    var path = System.getenv("PATH");
    return Stream.of(path.split(File.pathSeparator, -1))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, "helm")))
        ? path
        : path
            + File.pathSeparator
            + ControlPlaneBinaries.ensureBuilt().helm().toAbsolutePath().getParent();
  }

  /** Removes what differs between runs: column widths, ages and the leader. */
  private static List<String> stableLines(String output) {
    return output
        .lines()
        .map(line -> line.strip().replaceAll(" +", " "))
        .map(line -> line.replaceFirst(" (\\d+[ms])+$", "").replaceFirst("(\\d/\\d) zk-\\d", "$1"))
        .toList();
  }
}
