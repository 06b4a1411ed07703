package dev.quorate.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Renders the help texts of commands as Markdown for docs/reference/cli.md. */
final class CommandReference {
  private static final String USUAL_NAME = "Name of the ZookeeperCluster.";

  /** Options that nearly every command has. They are only listed as common options. */
  private static final Set<String> GLOBAL_OPTIONS =
      Set.of(
          "--as",
          "--request-timeout",
          "--context",
          "--help",
          "--kubeconfig",
          "--namespace",
          "--no-color",
          "--version");

  /** Common options that also appear in the synopsis of the commands that have them. */
  private static final Set<String> SHARED_OPTIONS =
      Set.of("--dry-run", "--lease", "--operator-namespace", "--output", "--timeout");

  private final Map<String, String> firstCommandByItem = new HashMap<>();

  /** Lists each option that many commands have once. */
  static String commonOptions(List<CommandSpec> commands) {
    var items = new TreeMap<String, String>();
    commands.stream()
        .flatMap(CommandReference::options)
        .filter(CommandReference::isCommon)
        .forEach(option ->
            items.putIfAbsent(option.longestName(), item(label(option), describe(option))));
    return String.join("", items.values());
  }

  /** Renders one command. An argument that an earlier section describes refers to that section. */
  String section(String name, CommandSpec command) {
    var items = new ArrayList<String>();
    command.positionalParameters().stream()
        .filter(parameter -> !describe(parameter).equals(USUAL_NAME))
        .forEach(parameter -> items.add(ownItem(name, parameter.paramLabel(), parameter)));
    options(command)
        .filter(option -> !isCommon(option))
        .forEach(option -> items.add(ownItem(name, label(option), option)));
    return "### kubectl zk %s\n\n`%s`\n\n%s\n\n%s"
        .formatted(
            name,
            synopsis(command),
            markdown(command.usageMessage().description()),
            items.isEmpty() ? "" : String.join("", items) + "\n");
  }

  private String ownItem(String command, String label, ArgSpec argument) {
    String item = item(label, describe(argument));
    String first = firstCommandByItem.putIfAbsent(item, command);
    return first == null ? item : item(label, "See `" + first + "`.");
  }

  private static String synopsis(CommandSpec command) {
    var words = new ArrayList<String>();
    words.add(command.qualifiedName());
    command.positionalParameters().forEach(parameter -> words.add(usage(parameter)));
    options(command).filter(OptionSpec::required).forEach(option -> words.add(label(option)));
    options(command)
        .map(OptionSpec::longestName)
        .filter(SHARED_OPTIONS::contains)
        .forEach(option -> words.add("[" + option + "]"));
    return String.join(" ", words);
  }

  private static String usage(PositionalParamSpec parameter) {
    String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
    return parameter.required() ? label : "[" + label + "]";
  }

  private static Stream<OptionSpec> options(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden())
        .sorted(Comparator.comparing(OptionSpec::longestName));
  }

  private static boolean isCommon(OptionSpec option) {
    String name = option.longestName();
    return GLOBAL_OPTIONS.contains(name) || SHARED_OPTIONS.contains(name);
  }

  private static String label(OptionSpec option) {
    String names = String.join(", ", option.names());
    return option.arity().max() == 0 ? names : names + "=" + option.paramLabel();
  }

  private static String item(String label, String description) {
    return "- `" + label + "`: " + description + "\n";
  }

  private static String describe(ArgSpec argument) {
    return markdown(argument.description());
  }

  /** Formats the names of options as code, and the paths of pages as links. */
  private static String markdown(String[] lines) {
    return String.join(" ", lines)
        .replaceAll("--[a-z][a-z-]*", "`$0`")
        .replaceAll("docs/([\\w/-]+\\.md)", "[$0](../$1)");
  }
}
