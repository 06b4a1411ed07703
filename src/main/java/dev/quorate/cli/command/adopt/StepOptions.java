package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.steps.Steps;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.TimeoutOption;
import dev.quorate.cli.text.Lines;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the {@code adopt} commands that change something in several steps. */
final class StepOptions {
  @Option(names = "--dry-run", description = "Print the steps, and change nothing.")
  private boolean dryRun;

  @Mixin private TimeoutOption timeout;

  @Mixin private ClusterOptions options;

  /** Runs the steps and returns the exit code. */
  int run(CommandContext context, Consumer<Steps> command) {
    var limit = timeout.parse();
    try (var apiConnection = ApiConnection.open(options, context)) {
      command.accept(new Steps(apiConnection, context, dryRun, limit));
      return ExitCode.OK;
    } catch (KubernetesClientException e) {
      throw new CommandException(ApiConnection.explain(e, options, context));
    } catch (Steps.Stopped e) {
      Lines.print(context.err(), List.of(e.getMessage()));
      return ExitCode.PROBLEMS;
    }
  }
}
