package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.KubernetesCommand;
import dev.quorate.cli.screen.ManualFormatter;
import dev.quorate.cli.text.Table;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code explain} command. Prints the documentation of a diagnostic rule, alert, reason,
 * condition or member state. It needs no connection to Kubernetes or to an ensemble.
 */
@Command(
    name = "explain",
    description =
        "Explain a problem, alert, reason, condition or member state. For a problem or an alert,"
            + " print its runbook. Without RULE, list all diagnostic rules.")
public final class ExplainCommand extends KubernetesCommand {
  /** The file in the runbook folder that is not a runbook. */
  private static final String INDEX = "README.md";

  /** The name of a rule's alert is this prefix followed by the name of the rule. */
  private static final String ALERT_PREFIX = "Zookeeper";

  @Parameters(
      arity = "0..1",
      paramLabel = "RULE",
      description =
          "Name of a diagnostic rule, such as MemberMissing, or of an alert, reason, condition"
              + " or member state.")
  private String name;

  /** The launcher scripts set the system property. */
  @Option(
      names = "--runbooks",
      hidden = true,
      defaultValue = "${sys:quorate.runbooks:-docs/runbooks}")
  private Path runbooks;

  public ExplainCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException {
    if (name == null) {
      print(ruleTable().lines(colorMode()));
      return ExitCode.OK;
    }
    var runbook = findRunbook();
    print(
        runbook.isPresent()
            ? ManualFormatter.format(Files.readAllLines(runbook.get()))
            : explainStatusTerm());
    return ExitCode.OK;
  }

  private Optional<Path> findRunbook() throws IOException {
    try (var pages = Files.list(requireReadable(runbooks))) {
      return pages.filter(page -> isRequestedRunbook(page.getFileName().toString())).findFirst();
    }
  }

  private boolean isRequestedRunbook(String file) {
    String requested = name + ".md";
    return !file.equals(INDEX)
        && (requested.equalsIgnoreCase(file) || requested.equalsIgnoreCase(ALERT_PREFIX + file));
  }

  private List<String> explainStatusTerm() throws IOException {
    var page = requireReadable(runbooks.resolveSibling("reference").resolve("status.md"));
    return ManualFormatter.explainTerm(name, Files.readAllLines(page))
        .orElseThrow(() ->
            new CommandException(
                ("%s is not a diagnostic rule, alert, reason, condition or member state."
                        + " To list the rules: kubectl zk explain")
                    .formatted(name)));
  }

  private static Path requireReadable(Path path) {
    if (!Files.isReadable(path)) {
      throw new CommandException(
          "Cannot read %s. Reinstall quorate-cli, and keep all files of its archive together."
              .formatted(path));
    }
    return path;
  }

  private static Table ruleTable() {
    var table = new Table("RULE", "SEVERITY", "AREA");
    for (DiagnosticRule rule : DiagnosticRules.all()) {
      table.addRow(rule.name(), rule.severity().text(), rule.problemArea().text());
    }
    return table;
  }
}
