package dev.quorate.cli.command.inspect;

import dev.quorate.backup.format.OwnerOnlyFiles;
import dev.quorate.cli.bundle.SupportBundle;
import dev.quorate.cli.bundle.TarGzWriter;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.DefaultFileName;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.LeaseOptions;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code bundle} command. Writes a support archive with a cluster's objects, events and logs,
 * with secrets removed.
 */
@Command(
    name = "bundle",
    description = {
      "Write a support bundle (.tar.gz).",
      "The bundle contains the ZookeeperCluster, its Kubernetes objects, events,"
          + " logs, and the output of four-letter-word (4lw) commands. The command does not"
          + " read Secrets, and redacts values that look like credentials."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk bundle zk --file zk-support.tar.gz")
public final class BundleCommand extends ClusterCommand {

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "File to create (default: NAMESPACE-NAME-TIME.tar.gz in the current directory).")
  private Path file;

  @Option(
      names = "--tail",
      paramLabel = "LINES",
      defaultValue = "2000",
      description =
          "Number of lines to include from the end of each log (default: ${DEFAULT-VALUE}).")
  private int tail;

  @Mixin private LeaseOptions lease;

  public BundleCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    try {
      var cluster = new ClusterFinder(api()).require(name);
      var facts = reader().readWithMembers(cluster);
      var examination = lease.examine(facts, reader());
      var target = targetFile(api().namespace());
      // Only the owner can read the archive, and an existing file is never overwritten.
      try (var out = Channels.newOutputStream(OwnerOnlyFiles.create(target));
          var archive = new TarGzWriter(out, context.clock().instant())) {
        var supportBundle =
            new SupportBundle(api(), context, cluster, tail, lease.namespace(), archive);
        var unreadable = supportBundle.collect(examination, facts);
        print(formatSummary(target, supportBundle.fileCount(), unreadable));
      }
      return ExitCode.OK;
    } catch (FileAlreadyExistsException e) {
      throw new CommandException(
          "The file %s already exists. Choose a different name with --file."
              .formatted(e.getFile()));
    } catch (IOException e) {
      throw new CommandException("Cannot write the support bundle: " + e);
    }
  }

  private Path targetFile(String namespace) {
    return file != null ? file : DefaultFileName.of(namespace, name, ".tar.gz", context);
  }

  private static List<String> formatSummary(Path target, int files, List<String> unreadable) {
    List<String> lines = new ArrayList<>();
    lines.add("Wrote %s: %d files, credentials redacted.".formatted(target, files));
    if (!unreadable.isEmpty()) {
      lines.add("Could not be read:");
      unreadable.forEach(item -> lines.add("  " + item));
    }
    return lines;
  }
}
