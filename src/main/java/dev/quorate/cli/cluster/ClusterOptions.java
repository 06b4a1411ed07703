package dev.quorate.cli.cluster;

import dev.quorate.cli.text.ColorMode;
import dev.quorate.model.ShellLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import picocli.CommandLine.Option;

/** Options that all commands share: the connection to Kubernetes, the namespace and colors. */
public final class ClusterOptions {
  /** The clients need a finite timeout. */
  private static final Duration NO_LIMIT = Duration.ofDays(1);

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "Namespace of the ensemble (default: the namespace of the kubeconfig context).")
  private String namespace;

  @Option(
      names = "--context",
      paramLabel = "CONTEXT",
      description = "Kubeconfig context to use (default: the current context).")
  private String context;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig file to use (default: KUBECONFIG or ~/.kube/config).")
  private Path kubeconfig;

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "User or service account to impersonate.")
  private String user;

  @Option(
      names = "--request-timeout",
      paramLabel = "TIME",
      description =
          "Time limit for each Kubernetes API request (default: 15s). Also raises the limits for requests to members.")
  private String requestTimeout;

  @Option(names = "--no-color", description = "Disable colored output, like NO_COLOR=1.")
  private boolean plain;

  public Optional<String> namespace() {
    return Optional.ofNullable(namespace);
  }

  Optional<String> context() {
    return Optional.ofNullable(context);
  }

  Optional<Path> kubeconfig() {
    return Optional.ofNullable(kubeconfig);
  }

  Optional<String> impersonatedUser() {
    return Optional.ofNullable(user).filter(name -> !name.isEmpty());
  }

  Optional<Duration> requestTimeout() {
    return Optional.ofNullable(requestTimeout).map(ClusterOptions::parseRequestTimeout);
  }

  /** As in kubectl, a number means seconds, and zero means no limit. */
  private static Duration parseRequestTimeout(String text) {
    var timeout =
        DurationArgument.parse("--request-timeout", text.matches("\\d+") ? text + "s" : text);
    return timeout.isZero() || timeout.compareTo(NO_LIMIT) > 0 ? NO_LIMIT : timeout;
  }

  /**
   * Adds the user's kubeconfig, context and identity to each command in a text, so that a pasted
   * command acts on the same Kubernetes cluster. The options directly follow the program, because
   * the end of a command within a sentence is not known.
   */
  public String addToCommands(String text) {
    return ShellLine.PROGRAM
        .matcher(text)
        .replaceAll(program -> Matcher.quoteReplacement(addToProgram(program.group())));
  }

  private String addToProgram(String program) {
    boolean isHelm = program.equals("helm");
    List<Object> options = new ArrayList<>();
    if (kubeconfig != null) {
      options.addAll(List.of("--kubeconfig", kubeconfig));
    }
    if (context != null) {
      options.addAll(List.of(isHelm ? "--kube-context" : "--context", context));
    }
    if (user != null) {
      options.addAll(List.of(isHelm ? "--kube-as-user" : "--as", user));
    }
    return ShellLine.format(program + " %s", options);
  }

  public ColorMode colorMode(CommandContext command) {
    return plain || !command.terminal() ? ColorMode.PLAIN : ColorMode.COLOURED;
  }
}
