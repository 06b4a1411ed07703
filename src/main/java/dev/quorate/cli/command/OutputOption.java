package dev.quorate.cli.command;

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
   * Returns the text to print in the selected format.
   *
   * @param document supplies the value to serialize
   */
  public String render(Supplier<List<String>> screen, Supplier<?> document) {
    return outputFormat == null ? Lines.join(screen.get()) : outputFormat.serialize(document.get());
  }
}
