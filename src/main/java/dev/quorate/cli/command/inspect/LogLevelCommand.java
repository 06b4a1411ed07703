package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.DurationArgument;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.ParallelMemberQuery;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.Tunnel;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.screen.MemberResolver;
import dev.quorate.ensemble.state.Probed;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code log-level} command. The members enforce its limits, and end the level themselves. */
@Command(
    name = "log-level",
    description = {
      "Log more for a limited time, without a restart.",
      "Needs neither the operator nor a quorum. It replaces an earlier log-level command, hides"
          + " nothing that spec.logging enables, and never changes the audit log."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk log-level zk DEBUG",
      "  kubectl zk log-level zk DEBUG --member zk-1 --duration 2m"
    })
public final class LogLevelCommand extends ClusterCommand {
  private static final List<String> LEVELS = List.of("DEBUG", "INFO");
  private static final Duration MAX_DURATION = Duration.ofHours(1);

  @Parameters(index = "1", paramLabel = "LEVEL", description = "DEBUG or INFO.")
  private String level;

  @Option(
      names = "--member",
      paramLabel = "POD",
      description = "Change only this member: a pod name, or a voter's ordinal.")
  private String member;

  @Option(
      names = "--logger",
      paramLabel = "LOGGER",
      defaultValue = "org.apache.zookeeper",
      description = "Change only this class or package of ZooKeeper (default: ${DEFAULT-VALUE}).")
  private String logger;

  @Option(
      names = "--duration",
      paramLabel = "DURATION",
      defaultValue = "10m",
      description = "Time until the levels of the spec apply again, at most 1h (default: 10m).")
  private String duration;

  public LogLevelCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    level = level.toUpperCase(Locale.ROOT);
    var request = buildRequest();
    var pods = selectPods();
    var results = ParallelMemberQuery.run(pods, pod -> send(request, pod.name()));
    int changed = 0;
    for (var pod : pods) {
      var notRunning = Probed.<String>unknown("it is not running (%s)".formatted(pod.state()));
      switch (results.getOrDefault(pod.name(), notRunning)) {
        case Probed.Known<String>(var change) -> {
          context.out().println(pod.name() + ": " + change);
          changed++;
        }
        case Probed.Unknown<String>(var reason) ->
            context.err().println(pod.name() + ": " + reason);
      }
    }
    context.out().flush();
    context.err().flush();
    if (changed == 0) {
      return ExitCode.ERROR;
    }
    return changed == pods.size() ? ExitCode.OK : ExitCode.PROBLEMS;
  }

  private String buildRequest() {
    if (!LEVELS.contains(level)) {
      throw new CommandException(
          "LEVEL must be DEBUG or INFO. For %s, set spec.logging, which restarts the members."
              .formatted(level.matches("TRACE|WARN|ERROR|OFF") ? level : "other levels"));
    }
    if (!logger.matches("[\\w.$]{1,200}")) {
      throw new CommandException(
          "--logger: \"%s\" is not a logger name. Use a name such as org.apache.zookeeper.server.quorum."
              .formatted(logger));
    }
    var time = DurationArgument.parse("--duration", duration);
    if (time.toSeconds() < 1 || time.compareTo(MAX_DURATION) > 0) {
      throw new CommandException(
          "--duration must be between 1s and 1h. For a longer time, set spec.logging.");
    }
    return level + " " + logger + " " + time.toSeconds();
  }

  private List<PodSummary> selectPods() {
    var facts = readCluster();
    var pods = facts.requirePods().stream().sorted(Comparator.comparing(PodSummary::name)).toList();
    if (member != null) {
      var selected = new MemberResolver(facts).resolvePod(member);
      return pods.stream().filter(pod -> pod.name().equals(selected)).toList();
    }
    if (pods.isEmpty()) {
      throw new CommandException(
          "%s has no pods. To find the cause: %s".formatted(name, hints().status()));
    }
    return pods;
  }

  /** Returns a description of the change, or the reason why there was none. */
  private Probed<String> send(String request, String pod) {
    var target = new MemberScript.Target(api().client(), api().namespace(), pod);
    try {
      var script = MemberScript.load(LogLevelCommand.class, "log-level.sh");
      return describe(script.readText(target, request), pod);
    } catch (KubernetesClientException e) {
      // A rejected WebSocket handshake reports only its status code, in the message.
      var cause = Tunnel.Transport.rootCauseMessage(e);
      return Probed.unknown(
          cause.matches(".*\\b403(?: Forbidden)?")
              ? "Permission denied. This command needs get and create on pods/exec."
              : "exec failed: " + cause);
    } catch (CommandException e) {
      return Probed.unknown(e.getMessage().replace(pod + ": ", ""));
    }
  }

  private Probed<String> describe(String response, String pod) {
    return switch (response) {
      case "applied" -> Probed.known("%s logs at %s for %s".formatted(logger, level, duration));
      case "unsupported" ->
          Probed.unknown(
              "it was started by an earlier operator release, and needs one restart: "
                  + hints().command("restart", "--member", pod));
      case "timeout" ->
          Probed.unknown(
              "its server does not respond; it may be starting or frozen, or lack the sync guard."
                  + " To find the cause: "
                  + hints().doctor());
      default -> Probed.unknown(response);
    };
  }
}
