package dev.quorate.cli.command;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.OutputFormat;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The {@code --output} option, which selects a JSON or YAML document instead of human-readable
 * text.
 */
public final class OutputOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "json|yaml",
      description = "Output format for scripts: json or yaml.")
  private OutputFormat outputFormat;

  public boolean isMachineReadable() {
    return outputFormat != null;
  }

  /**
   * Prints the result in the selected format.
   *
   * @param document supplies the value to serialize
   */
  public void print(CommandContext context, Supplier<List<String>> screen, Supplier<?> document) {
    if (outputFormat == null) {
      Lines.print(context.out(), screen.get());
    } else {
      context.data().print(outputFormat.serialize(document.get()));
      context.data().flush();
    }
  }
}
