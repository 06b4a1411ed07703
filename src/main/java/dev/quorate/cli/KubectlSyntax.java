package dev.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Accepts what users know from kubectl: options before the command, {@code help COMMAND} and {@code
 * zkc/NAME}. kubectl passes everything after {@code zk} to the plugin unchanged.
 */
final class KubectlSyntax implements IParameterPreprocessor {
  /** Includes the form that {@code kubectl get -o name} prints. */
  private static final Pattern RESOURCE_TYPE =
      Pattern.compile(
          "(?i)^(zkc|zookeeperclusters?)((\\.v\\w+)?\\.zookeeper\\.quorate\\.dev)?/(?=.)");

  /** Moves the name of the command to the front. */
  @Override
  public boolean preprocess(
      Stack<String> args, CommandSpec root, ArgSpec unusedArgSpec, Map<String, Object> info) {
    List<String> names = new ArrayList<>();
    List<String> options = new ArrayList<>();
    boolean wantsHelp = false;
    var command = root;
    while (!args.isEmpty() && !command.subcommands().isEmpty()) {
      var arg = args.pop();
      if (arg.equals("help")) {
        wantsHelp = true;
      } else if (arg.startsWith("-")) {
        options.add(arg);
        if (needsValue(arg, command) && !args.isEmpty()) {
          options.add(args.pop());
        }
      } else if (command.subcommands().containsKey(arg)) {
        names.add(arg);
        command = command.subcommands().get(arg).getCommandSpec();
      } else {
        // Picocli reports the unknown command, unless it is asked for help.
        names.add(arg);
        wantsHelp = false;
        break;
      }
    }
    if (wantsHelp) {
      options.addFirst("--help");
    }
    options.reversed().forEach(args::push);
    names.reversed().forEach(args::push);
    return false;
  }

  private static boolean needsValue(String name, CommandSpec command) {
    var option = command.optionsMap().get(name);
    return (option != null && option.arity().min() > 0)
        || command.subcommands().values().stream()
            .anyMatch(subcommand -> needsValue(name, subcommand.getCommandSpec()));
  }

  /** Reduces {@code zkc/NAME} to the name, in the command that is about to run. */
  static void removeResourceType(ParseResult parsed) {
    var command = parsed.asCommandLineList().getLast().getCommandSpec();
    for (var parameter : command.positionalParameters()) {
      if (parameter.paramLabel().equals("NAME") && parameter.getValue() instanceof String name) {
        parameter.setValue(RESOURCE_TYPE.matcher(name).replaceFirst(""));
      }
    }
  }
}
