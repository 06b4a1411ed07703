package dev.quorate.cli.command;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.Lines;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The base of the commands that have kubectl's connection options. */
@Command(mixinStandardHelpOptions = true)
public abstract class KubernetesCommand implements Callable<Integer> {
  protected final CommandContext context;
  @Mixin protected ClusterOptions options;
  private ApiConnection api;

  protected KubernetesCommand(CommandContext context) {
    this.context = context;
  }

  /** Runs the command, and returns its {@link ExitCode}. */
  protected abstract int run() throws IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    try {
      return run();
    } finally {
      if (api != null) {
        api.close();
      }
    }
  }

  /** Connects on first use, so that invalid usage is reported even without a kubeconfig. */
  protected final ApiConnection api() {
    if (api == null) {
      api = ApiConnection.open(options, context);
    }
    return api;
  }

  protected final ClusterReader reader() {
    return new ClusterReader(api(), context);
  }

  protected final ColorMode colorMode() {
    return options.colorMode(context);
  }

  protected final void print(List<String> lines) {
    Lines.print(context.out(), lines);
  }
}
