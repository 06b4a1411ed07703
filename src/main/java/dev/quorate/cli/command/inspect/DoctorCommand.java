package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.LeaseOptions;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.DoctorReport;
import dev.quorate.cli.screen.DoctorScreen;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code doctor} command. Explains why a ZookeeperCluster is not ready and which problems it
 * has, and suggests the next command to run.
 */
@Command(
    name = "doctor",
    mixinStandardHelpOptions = true,
    description = {
      "Diagnose the problems of an ensemble.",
      "Shows why the ensemble is not ready, and lists each root cause with"
          + " its effects and the next command to run. Changes nothing."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk doctor zk", "  kubectl zk doctor zk -o json"},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the ensemble is ready and has no problems",
      "1:the ensemble is not ready or has problems, the operator is"
          + " not responding, or there is no diagnosis yet",
      "2:invalid usage, ensemble not found, permission denied, or Kubernetes API unreachable"
    })
public final class DoctorCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Mixin private LeaseOptions lease;

  @Mixin private OutputOption output;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public DoctorCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var reader = new ClusterReader(apiConnection, context);
      var examination = lease.examine(reader.readWithoutMembers(name), reader);
      output.print(
          context,
          () -> DoctorScreen.of(examination, options.colorMode(context)),
          () -> DoctorReport.of(examination));
      return examination.isClear() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
  }
}
