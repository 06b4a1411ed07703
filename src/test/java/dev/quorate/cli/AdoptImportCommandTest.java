package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output and the exit codes of {@code adopt import}, which needs no kubeconfig. */
class AdoptImportCommandTest {
  private static final String DATA = "src/test/resources/zookeeper/data-3.4";

  private final StringWriter output = new StringWriter();

  @TempDir Path folder;

  private int run(String path) {
    var writer = new PrintWriter(output);
    var context =
        new CommandContext(
            writer,
            writer,
            Clock.systemUTC(),
            Map.of(),
            false,
            CliCommandsTest.UNREACHABLE_ROUTES,
            Thread::sleep);
    return QuorateCommand.of("kubectl zk", context)
        .execute("adopt", "import", path, "--file", folder.resolve("my zk.gz").toString());
  }

  @Test
  void printsTheSummaryAndTheRestoreCommand() {
    assertThat(run(DATA)).isEqualTo(ExitCode.OK);
    assertThat(output.toString())
        .contains(
            "15 znodes, up to zxid 0x18",
            "Last transaction: 2026-12-27T11:27:10Z",
            "sessions: 1, ephemeral znodes: 1",
            "kubectl zk restore NAME '" + folder.resolve("my zk.gz") + "'");
  }

  @Test
  void missingPathIsAnError() {
    assertThat(run(DATA + "/typo")).isEqualTo(ExitCode.ERROR);
    assertThat(output.toString())
        .startsWith("Nothing was imported: ")
        .contains("typo does not exist");
    assertThat(folder).isEmptyDirectory();
  }
}
