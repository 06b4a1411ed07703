package dev.quorate.cli.command.adopt;

import dev.quorate.backup.format.DataImport;
import dev.quorate.backup.format.RejectedImportException;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.DefaultFileName;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.ShellLine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code adopt import} command. Converts the files of a stopped ZooKeeper server into a backup
 * file for the {@code restore} command, without a connection to Kubernetes.
 */
@Command(
    name = "import",
    mixinStandardHelpOptions = true,
    description = {
      "Convert a server's data directory into a backup file.",
      "Reads the snapshots and transaction logs of one stopped server (ZooKeeper 3.4 or later),"
          + " and writes a file for 'kubectl zk restore'. Rejects damaged or incomplete input."
          + " Does not change the input or connect to Kubernetes. See docs/how-to/migrate.md#migrate-offline."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk adopt import ./data --file zk.snapshot.gz",
      "  kubectl zk adopt import ./data ./datalog",
      "  kubectl zk adopt import snapshot.* log.*"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the backup file was written and verified",
      "2:invalid usage or rejected input; no file was written"
    })
final class AdoptImportCommand implements Callable<Integer> {
  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      description =
          "The server's dataDir and dataLogDir, a directory that contains them, or its snapshot"
              + " and log files.")
  private List<Path> paths;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "File to create (default: import-TIME.snapshot.gz in the current directory).")
  private Path file;

  @Option(
      names = "--snapshot-only",
      description =
          "Accept a snapshot whose transaction logs no longer exist. All later writes are lost,"
              + " and the data may be inconsistent.")
  private boolean snapshotOnly;

  private final CommandContext context;

  AdoptImportCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    var target = file == null ? DefaultFileName.of("import", ".snapshot.gz", context) : file;
    try {
      print(DataImport.run(paths, target, snapshotOnly), target);
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException("Nothing was imported: " + RejectedImportException.describe(e));
    } catch (OutOfMemoryError _) {
      throw new CommandException(
          "Nothing was imported: the data does not fit into memory, or a snapshot has a damaged"
              + " length field. Use a machine with more memory, or the files of a different server.");
    }
  }

  private void print(DataImport.Result result, Path target) {
    var out = context.out();
    out.printf(
        "Wrote %s: %d znodes, up to zxid 0x%x. The file was read back and verified.%n",
        target, result.summary().znodeCount(), result.summary().zxid());
    out.printf(
        "Snapshot: %s%n",
        result
            .snapshot()
            .map(Path::toString)
            .orElse("none; the log starts at the first transaction"));
    out.printf(
        "Last transaction: %s%n",
        result
            .lastTime()
            .map(time ->
                time.truncatedTo(ChronoUnit.SECONDS)
                    + ". If clients wrote later, the newest log is missing.")
            .orElse("time unknown"));
    out.printf(
        "Dropped on restore: sessions: %d, ephemeral znodes: %d%n",
        result.sessionCount(), result.ephemeralCount());
    result.warnings().forEach(warning -> out.println("Warning: " + warning));
    out.printf(
        "To restore it into a ZookeeperCluster with one member: %s%n",
        ShellLine.format("kubectl zk restore NAME %s", target));
  }
}
