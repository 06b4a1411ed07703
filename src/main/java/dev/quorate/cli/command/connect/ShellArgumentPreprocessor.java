package dev.quorate.cli.command.connect;

import dev.quorate.zookeeper.znode.ZooKeeperShell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Separates the options of the {@code shell} command from the arguments of the ZooKeeper command,
 * which are passed on as typed. Before the ZooKeeper command, all options belong to {@code shell}.
 * After it, only the options that the ZooKeeper command does not accept do.
 */
final class ShellArgumentPreprocessor implements IParameterPreprocessor {
  private static final String END_OF_OPTIONS = "--";

  @Override
  public boolean preprocess(
      Stack<String> args, CommandSpec shell, ArgSpec unusedArgSpec, Map<String, Object> info) {
    List<String> shellOptions = new ArrayList<>();
    // The cluster name, followed by the ZooKeeper command.
    List<String> positionals = new ArrayList<>();
    boolean optionsEnded = false;
    while (!args.isEmpty()) {
      var arg = args.pop();
      if (optionsEnded || !isOption(arg)) {
        positionals.add(arg);
      } else if (arg.equals(END_OF_OPTIONS)) {
        optionsEnded = true;
        if (positionals.size() > 1) {
          positionals.add(arg);
        }
      } else if (positionals.size() < 2
          || isShellOption(arg, positionals.get(1), shell)
          || isNamespaceOption(arg, args)) {
        shellOptions.add(arg);
        if (needsValue(arg, shell)) {
          shellOptions.addAll(popNext(args));
        }
      } else {
        positionals.add(arg);
      }
    }
    shellOptions.add(END_OF_OPTIONS);
    shellOptions.addAll(positionals);
    shellOptions.reversed().forEach(args::push);
    return false;
  }

  /** The quota commands also have {@code -n}, but a number or a path follows theirs. */
  private static boolean isNamespaceOption(String arg, Stack<String> remaining) {
    return arg.equals("-n")
        && !remaining.isEmpty()
        && remaining.peek().matches("(?![0-9]+$)[a-z0-9][-a-z0-9]*");
  }

  private static boolean isOption(String arg) {
    return arg.startsWith("-") && !arg.equals("-");
  }

  private static List<String> popNext(Stack<String> args) {
    return args.isEmpty() ? List.of() : List.of(args.pop());
  }

  private static boolean isShellOption(String arg, String command, CommandSpec shell) {
    return shell.options().stream()
        .flatMap(
            option -> Stream.of(option.names()).filter(name -> matchesOption(arg, name, option)))
        .anyMatch(name -> !ZooKeeperShell.hasOption(command, name));
  }

  /**
   * Returns whether an argument is this option. A value may follow after {@code =}, or directly
   * after a single-letter name.
   */
  private static boolean matchesOption(String arg, String name, OptionSpec option) {
    return arg.equals(name)
        || (option.arity().min() > 0 && arg.startsWith(name.length() == 2 ? name : name + "="));
  }

  private static boolean needsValue(String arg, CommandSpec shell) {
    OptionSpec option = shell.optionsMap().get(arg);
    return option != null && option.arity().min() > 0;
  }
}
