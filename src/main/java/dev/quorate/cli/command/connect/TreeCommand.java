package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.screen.MemberResolver;
import dev.quorate.cli.screen.TreeScreen;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.tree.MemberTreeReader;
import dev.quorate.zookeeper.ZnodeBrowser;
import dev.quorate.zookeeper.ZnodeLookup;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code tree} command. Shows znodes with their sizes and numbers of children, without reading
 * their data.
 */
@Command(
    name = "tree",
    mixinStandardHelpOptions = true,
    description = {
      "Show znodes as a tree.",
      "Shows the size and the number of children of each znode, but not its data. Changes nothing."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk tree zk /brokers --depth 3")
public final class TreeCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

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
      defaultValue = "2",
      description = "Number of levels to show below PATH (default: ${DEFAULT-VALUE}).")
  private int depth;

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

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public TreeCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    ZnodeBrowser.findPathError(path)
        .ifPresent(reason -> {
          throw new CommandException(
              "%s is not a valid znode path: %s. Example: /app".formatted(path, reason));
        });
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      var clientAccess = SessionAccess.of(apiConnection, facts);
      var access = superuser ? clientAccess.asSuperuser(apiConnection, name) : clientAccess;
      var tree =
          new MemberTreeReader(context, apiConnection, access, children)
              .read(name, podsToQuery(facts), path, depth);
      Lines.print(context.out(), TreeScreen.of(tree, options.colorMode(context)));
      if (tree.hasDeniedZnode() && !superuser) {
        Lines.print(context.err(), List.of("ACLs hide some znodes. To see them, add --superuser."));
      }
      return tree.lookup() instanceof ZnodeLookup.NotFound ? ExitCode.ERROR : ExitCode.OK;
    }
  }

  private List<PodSummary> podsToQuery(ClusterFacts facts) {
    var chosen = member.map(new MemberResolver(facts)::resolvePod);
    return facts.requirePods().stream()
        .filter(pod -> chosen.isEmpty() || chosen.get().equals(pod.name()))
        .toList();
  }
}
