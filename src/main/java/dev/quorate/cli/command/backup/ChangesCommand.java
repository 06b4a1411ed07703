package dev.quorate.cli.command.backup;

import dev.quorate.api.RestoreMode;
import dev.quorate.backup.task.ChangeReport;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.command.TimeoutOption;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.Table;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code changes} command. Lists the archived changes of a subtree, which a pod reads from the
 * backup storage.
 */
@Command(
    name = "changes",
    description = {
      "Show what was created, changed and deleted under a path.",
      "Groups the changes by session, shows sizes but no data, and suggests a time to restore to. Requires a ZookeeperBackupSchedule with continuous: true."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk changes zk /shop/orders --since 2h")
public final class ChangesCommand extends ClusterCommand {

  @Parameters(index = "1", paramLabel = "PATH", description = "Top znode of the subtree.")
  private String path;

  @Option(
      names = "--since",
      required = true,
      paramLabel = "TIME",
      description = "Start of the period, such as 2026-12-20T09:00:00Z, or 2h for two hours ago.")
  private String since;

  @Mixin private OutputOption output;
  @Mixin private TimeoutOption timeout;

  public ChangesCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    var root = SubtreeRequest.parsePath("PATH", path, false);
    var start = SubtreeRequest.parseTime("--since", since, context.clock().instant());
    var limit = timeout.parse();
    var request = new SubtreeRequest(api(), context, name);
    return request.inspect(
        request.build(root, start, RestoreMode.REPORT, false),
        limit,
        status -> {
          var report = readReport(status.pod());
          if (Instant.parse(report.since()).isAfter(start)) {
            Lines.print(
                context.err(),
                List.of(
                    "The archive does not reach back to --since %s. Listing the changes since %s."
                        .formatted(since, report.since())));
          }
          output.print(context.forData(), () -> lines(report, api().namespace()), () -> report);
          return ExitCode.OK;
        });
  }

  private ChangeReport readReport(String pod) {
    return api()
        .pods()
        .withName(pod)
        .inContainer(ResourceKeys.BACKUP_CONTAINER)
        .getLog()
        .lines()
        .filter(line -> line.startsWith(ChangeReport.LOG_PREFIX))
        .map(line ->
            TaskJson.read(line.substring(ChangeReport.LOG_PREFIX.length()), ChangeReport.class))
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "The log of pod %s has no change report. Run the command again.".formatted(pod)));
  }

  private List<String> lines(ChangeReport report, String namespace) {
    if (report.changes().isEmpty()) {
      return List.of(
          "Nothing under %s has changed since %s.".formatted(report.path(), report.since()));
    }
    var table = new Table("FROM", "TO", "SESSION", "OPERATION", "COUNT", "SIZE", "PATH");
    for (var group : report.changes()) {
      table.addRow(
          group.from(),
          group.to(),
          group.session(),
          group.operation(),
          group.count(),
          HumanFormat.bytes((double) group.bytes()),
          group.path());
    }
    var lines = new ArrayList<>(table.lines(colorMode()));
    if (report.omitted() > 0) {
      lines.add(
          "%d later rows are not shown. Use a later --since or a deeper path."
              .formatted(report.omitted()));
    }
    var deletion = report.massDeletion();
    if (deletion != null) {
      lines.add("");
      lines.add("If the following deletion was not the mistake, use a time before the right row.");
      lines.add(
          "Session %s deleted %d znodes under %s, starting at %s. To preview a restore to the time before:"
              .formatted(deletion.session(), deletion.count(), deletion.path(), deletion.from()));
      var restore =
          new CommandHints(namespace, name)
              .command(
                  "restore",
                  "--path",
                  report.path().equals("/") ? deletion.path() : report.path(),
                  "--until",
                  report.restorePoint());
      lines.add("  " + options.addToCommands(restore));
    }
    return List.copyOf(lines);
  }
}
