package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.MemberResolver;
import dev.quorate.cli.screen.ScanScreen;
import dev.quorate.cli.screen.TreeReport;
import dev.quorate.cli.screen.TreeScreen;
import dev.quorate.cli.tree.MemberSession;
import dev.quorate.cli.tree.MemberTreeReader;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code tree} command. Shows znodes with their sizes and numbers of children, without reading
 * their data.
 */
@Command(
    name = "tree",
    description = {
      "Show, search and measure znodes.",
      "Shows the size and the number of children of each znode, but not its data. Changes nothing."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk tree zk /brokers --depth 3",
      "  kubectl zk tree zk --largest bytes",
      "  kubectl zk tree zk --find 'orders-*'",
      "  kubectl zk tree zk /locks/orders --owners"
    })
public final class TreeCommand extends ClusterCommand {

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PATH",
      defaultValue = "/",
      description = "Path of the znode to start at (default: ${DEFAULT-VALUE}).")
  private String path;

  @Option(
      names = "--depth",
      paramLabel = "COUNT",
      description = "Number of levels to show below PATH (default: 2, or all in a scan).")
  private Optional<Integer> depth = Optional.empty();

  @Option(
      names = "--children",
      paramLabel = "COUNT",
      defaultValue = "20",
      description =
          "Maximum number of children to show for each znode (default:"
              + " ${DEFAULT-VALUE}). The output is limited to 2000 znodes in total.")
  private int children;

  @Option(
      names = "--member",
      paramLabel = "POD",
      description =
          "Member to query: a pod name, or a voter's ordinal (default: the first member that responds).")
  private Optional<String> member = Optional.empty();

  @Option(
      names = "--superuser",
      description =
          "Authenticate as the superuser, which bypasses ACLs. Requires"
              + " permission to read the Secret NAME-superuser.")
  private boolean superuser;

  @Spec private CommandSpec spec;
  @Mixin private ScanOptions scan;
  @Mixin private OutputOption output;

  public TreeCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    scan.validate(spec.commandLine().getParseResult());
    ZnodeBrowser.findPathError(path)
        .ifPresent(reason -> {
          throw new CommandException(
              "%s is not a valid znode path: %s. Example: /app".formatted(path, reason));
        });
    var facts = readCluster();
    var clientAccess = SessionAccess.of(api(), facts);
    var access = superuser ? clientAccess.asSuperuser(api(), name) : clientAccess;
    if (scan.isRequested()) {
      return printScan(access);
    }
    var tree =
        new MemberTreeReader(context, api(), access, children)
            .read(name, podsToQuery(facts), path, depth.orElse(2));
    print(TreeReport.of(tree), TreeScreen.of(tree, colorMode()));
    return tree.lookup() instanceof ZnodeLookup.Found ? ExitCode.OK : ExitCode.ERROR;
  }

  private int printScan(SessionAccess access) throws InterruptedException {
    try (var session =
        new MemberSession(
            context.routes(), api(), access, name, () -> podsToQuery(readCluster()))) {
      int levels = Math.max(0, depth.orElse(Integer.MAX_VALUE));
      var report = new ScanRun(context, api(), name, scan).run(session, path, levels);
      print(report, ScanScreen.of(report, scan.owners, colorMode()));
      if (report.truncated()) {
        context.err().println("There are more results. To see them, raise --limit.");
      }
      return report.unknown().isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
  }

  /** The lines are printed as data, because a znode's name may look like a command. */
  private void print(TreeReport report, List<String> lines) {
    output.print(context.forData(), () -> lines, () -> report);
    report.unknown().forEach(context.err()::println);
  }

  /** Prefers ready members, and for a scan spares the leader, on which all writes depend. */
  private List<PodSummary> podsToQuery(ClusterFacts facts) {
    var chosen = member.map(new MemberResolver(facts)::resolvePod);
    var leader = facts.reportedLeader().orElse("");
    return facts.requirePods().stream()
        .filter(pod -> chosen.isEmpty() || chosen.get().equals(pod.name()))
        .sorted(
            Comparator.comparing((PodSummary pod) -> !pod.ready())
                .thenComparing(pod -> scan.isRequested() && pod.name().equals(leader)))
        .toList();
  }
}
