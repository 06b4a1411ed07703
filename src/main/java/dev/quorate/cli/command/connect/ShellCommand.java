package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.EnsemblePortForwarder;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.spec.RecordLimit;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.ReservedZnodes;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZooKeeperShell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.TerminalBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code shell} command. Runs ZooKeeper's shell ({@code zkCli.sh}) locally through a tunnel, so
 * the user needs no access to the Kubernetes cluster's network.
 */
@Command(
    name = "shell",
    preprocessor = ShellArgumentPreprocessor.class,
    description = {
      "Run the ZooKeeper shell (zkCli.sh).",
      "Opens an interactive shell, or runs one command and exits. The"
          + " connection is tunneled through the Kubernetes API.",
      "Like zkCli.sh, get prints text, and corrupts data that is not UTF-8. For binary data, use get -b, which prints Base64."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk shell zk",
      "  kubectl zk shell zk ls /",
      "  kubectl zk shell zk --superuser getAcl /shop/orders"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the ZooKeeper command succeeded",
      "1:the ZooKeeper command failed (with piped input: the last command)",
      "2:no command was run: invalid usage, ensemble not found or unreachable, or permission denied"
    })
public final class ShellCommand extends ClusterCommand {
  private static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(30));

  /** A generous size for the header and the ACL of a request. */
  private static final int REQUEST_OVERHEAD_BYTES = 100;

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description =
          "ZooKeeper command to run, such as ls / (default: read"
              + " commands from the prompt or from standard input).")
  private List<String> command = List.of();

  @Option(
      names = "--superuser",
      description =
          "Authenticate as the superuser, which bypasses ACLs. Requires"
              + " permission to read the Secret NAME-superuser.")
  private boolean superuser;

  /** The members' {@code jute.maxbuffer}. */
  private long maxRequestBytes;

  /** Opens a further session with the login of the shell. */
  private Supplier<TreeSession> treeSessions;

  public ShellCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    var facts = readCluster();
    maxRequestBytes = RecordLimit.ofMember(ClusterFacts.configOf(facts.resource())).request();
    var clientAccess = SessionAccess.of(api(), facts);
    var access = superuser ? clientAccess.asSuperuser(api(), name) : clientAccess;
    try (var ensemblePortForwarder =
        EnsemblePortForwarder.open(context, api(), name, access.port(), 0)) {
      return runShell(ensemblePortForwarder, access);
    }
  }

  private int runShell(EnsemblePortForwarder ensemblePortForwarder, SessionAccess access)
      throws InterruptedException {
    var admin = new CuratorZooKeeperAdmin(api().timeout(TIMEOUTS));
    var address = ensemblePortForwarder.address();
    treeSessions = () -> admin.openTreeSession(List.of(address), access.login());
    try (var shell = admin.openShell(address, access.login())) {
      return (command.isEmpty() ? runFromStdin(shell) : runSingleCommand(shell))
          ? ExitCode.OK
          : ExitCode.PROBLEMS;
    } catch (IOException e) {
      throw new CommandException(
          "Cannot connect to any member of %s: %s. To find the cause: %s"
              .formatted(
                  name, ensemblePortForwarder.failure().orElse(e.getMessage()), hints().doctor()));
    }
  }

  /**
   * Runs the command given as arguments. They are passed on unchanged, except that the first one
   * may hold a whole command line.
   */
  private boolean runSingleCommand(ZooKeeperShell shell) throws IOException, InterruptedException {
    var words = new ArrayList<>(ZooKeeperShell.splitArguments(command.getFirst()));
    words.addAll(command.subList(1, command.size()));
    if (words.isEmpty()) {
      throw new CommandException("The ZooKeeper command is empty. Example: ls /");
    }
    return execute(shell, words);
  }

  private boolean execute(ZooKeeperShell shell, List<String> words)
      throws IOException, InterruptedException {
    var result = shell.run(words);
    context.err().print(result.stderr());
    if (result.stderr().contains("Insufficient permission") && !superuser) {
      context.err().println("The znode's ACL denies access. To bypass ACLs, add --superuser.");
    }
    if (!result.hasSucceeded()) {
      explainSize(String.join(" ", words));
    }
    context.err().flush();
    boolean mayHaveNewQuota = superuser && words.getFirst().equals("setquota");
    return result.hasSucceeded() && (!mayHaveNewQuota || lockNewQuotas());
  }

  private boolean lockNewQuotas() {
    try (var session = treeSessions.get()) {
      ReservedZnodes.lockNewQuotas(session);
      return true;
    } catch (RequestFailedException e) {
      context
          .err()
          .printf(
              "The quota is set, but clients can change it: %s. Repeat the command.%n",
              e.getMessage())
          .flush();
      return false;
    }
  }

  /** A member closes the connection when a request is too large, and gives the client no reason. */
  private void explainSize(String failedCommand) {
    int bytes = failedCommand.getBytes(StandardCharsets.UTF_8).length;
    if (bytes + REQUEST_OVERHEAD_BYTES > maxRequestBytes) {
      context
          .err()
          .printf(
              "The command has %d bytes, and a request with its header may have at most %d bytes."
                  + " Write less data, or increase jute.maxbuffer in spec.config and in all clients.%n",
              bytes, maxRequestBytes);
    }
  }

  /**
   * Runs commands from the terminal, or line by line from a pipe. With a pipe, Java 25 has no
   * console.
   */
  @SuppressWarnings("SystemConsoleNull")
  private boolean runFromStdin(ZooKeeperShell shell) throws IOException, InterruptedException {
    var console = System.console();
    if (console != null && console.isTerminal()) {
      runInteractively(shell);
      return true;
    }
    var piped = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
    boolean hasSucceeded = true;
    for (var line = piped.readLine(); line != null; line = piped.readLine()) {
      var words = ZooKeeperShell.splitArguments(line);
      if (!words.isEmpty()) {
        hasSucceeded = execute(shell, words);
      }
    }
    return hasSucceeded;
  }

  /**
   * Runs an interactive prompt with a history and completion of commands and paths, like {@code
   * zkCli.sh}.
   */
  private void runInteractively(ZooKeeperShell shell) throws IOException, InterruptedException {
    try (var terminal = TerminalBuilder.builder().system(true).build()) {
      var reader =
          LineReaderBuilder.builder()
              .terminal(terminal)
              .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
              .completer((_, line, candidates) -> complete(shell, line.word(), candidates))
              .build();
      terminal
          .writer()
          .printf(
              "ZooKeeper shell for %s. Type help to list the commands, or quit to exit.%n", name);
      if (!superuser) {
        terminal.writer().println("ACLs may hide znodes. To bypass them, start with --superuser.");
      }
      while (true) {
        var words = ZooKeeperShell.splitArguments(reader.readLine(name + "> "));
        if (!words.isEmpty()) {
          execute(shell, words);
        }
      }
    } catch (EndOfFileException | UserInterruptException _) {
      // The user pressed Ctrl-D or Ctrl-C.
    }
  }

  /** Adds completion candidates. No space is appended to a path, because the path may continue. */
  private static void complete(ZooKeeperShell shell, String word, List<Candidate> candidates) {
    for (var completion : shell.completions(word)) {
      boolean isComplete = !completion.startsWith("/");
      candidates.add(new Candidate(completion, completion, null, null, null, null, isComplete));
    }
  }
}
