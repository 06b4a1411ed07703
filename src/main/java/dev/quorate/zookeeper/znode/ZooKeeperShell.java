package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.Connection;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeperMain;
import org.apache.zookeeper.cli.CliCommand;
import org.apache.zookeeper.cli.CliException;
import org.apache.zookeeper.cli.CommandFactory;

/**
 * Runs commands of ZooKeeper's own shell ({@code zkCli.sh}) in an existing session, which may be
 * authenticated.
 */
public final class ZooKeeperShell implements AutoCloseable {
  /** Splits a line into arguments in the same way as ZooKeeper's shell. */
  private static final Pattern ARGUMENT =
      Pattern.compile("\\s*(?:\"([^\"]*)\"|'([^']*)'|([^\"'\\s]\\S*))\\s*");

  /**
   * Some commands print an error but exit as if they had succeeded. Lines on stderr that match this
   * pattern are not errors.
   */
  private static final Pattern NOTICE =
      Pattern.compile("Created /.*|absolute path is /.*|'.*' has been deprecated\\..*");

  private final Connection connection;
  private final LineExecutor executor;

  /** Gives access to the protected state of {@link ZooKeeperMain}, which executes command lines. */
  private static final class LineExecutor extends ZooKeeperMain {
    LineExecutor(ZooKeeper session) {
      super(session);
    }

    boolean hasSucceeded() {
      return exitCode == 0;
    }

    /** Records a line for the commands {@code history} and {@code redo}. */
    void remember(String line) {
      addToHistory(commandCount++, line);
    }

    ZooKeeper session() {
      return zk;
    }
  }

  /** {@code setAcl -R} prints only errors, but on standard output and without line breaks. */
  private static final class RecursiveSetAclErrors extends PrintStream {
    RecursiveSetAclErrors(OutputStream errorStream) {
      super(errorStream, true, StandardCharsets.UTF_8);
    }

    @Override
    public void print(String error) {
      super.print(error + System.lineSeparator());
    }
  }

  /**
   * The result of a command.
   *
   * @param stderr the errors and notices, which the command did not print itself
   */
  public record CommandResult(boolean hasSucceeded, String stderr) {}

  public ZooKeeperShell(Connection connection) throws IOException {
    this.connection = connection;
    try {
      executor = connection.call(client -> new LineExecutor(client));
    } catch (RequestFailedException e) {
      connection.close();
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Splits a line into arguments. Quotes group words, and are removed. */
  public static List<String> splitArguments(String line) {
    return ARGUMENT
        .matcher(line)
        .results()
        .map(word ->
            Stream.of(1, 2, 3).map(word::group).filter(Objects::nonNull).findFirst().orElseThrow())
        .toList();
  }

  /** Returns whether a shell command accepts an option such as {@code -n}. */
  public static boolean hasOption(String command, String option) {
    var known = commands().get(command);
    return known != null
        && Pattern.compile("(?<![\\w-])" + Pattern.quote(option) + "(?![\\w-])")
            .matcher(known.getOptionStr())
            .find();
  }

  private static Map<String, CliCommand> commands() {
    Map<String, CliCommand> commands = new HashMap<>();
    Stream.of(CommandFactory.Command.values())
        .map(CommandFactory::getInstance)
        .forEach(command -> command.addToMap(commands));
    return commands;
  }

  private static String quote(String argument) {
    var quote = argument.contains("'") ? "\"" : "'";
    return argument.matches("[^\"'\\s]\\S*") ? argument : quote + argument + quote;
  }

  /** Runs one command, with its arguments unchanged. {@code quit} exits this process. */
  public CommandResult run(List<String> arguments) throws IOException, InterruptedException {
    var line = arguments.stream().map(ZooKeeperShell::quote).collect(Collectors.joining(" "));
    var command =
        arguments.size() == 2 && line.matches("deleteall /.+")
            ? new PipelinedDeleteAll(arguments.getLast())
            : commands().get(arguments.getFirst());
    if (command == null) {
      executor.executeLine(line);
      return new CommandResult(executor.hasSucceeded(), "");
    }
    executor.remember(line);
    var errorStream = new ByteArrayOutputStream();
    command.setErr(new PrintStream(errorStream, true, StandardCharsets.UTF_8));
    if (arguments.getFirst().equals("setAcl") && arguments.contains("-R")) {
      command.setOut(new RecursiveSetAclErrors(errorStream));
    }
    command.setZk(executor.session());
    var error = "";
    try {
      command.parse(arguments.toArray(String[]::new)).exec();
    } catch (CliException | IllegalArgumentException e) {
      error = e.getMessage() + System.lineSeparator();
    }
    var stderr = errorStream.toString(StandardCharsets.UTF_8);
    boolean hasSucceeded = error.isEmpty() && stderr.lines().allMatch(NOTICE.asMatchPredicate());
    return new CommandResult(hasSucceeded, stderr + error);
  }

  /** Returns the completions of a word: znode paths if it contains a slash, otherwise commands. */
  public List<String> completions(String word) {
    int slash = word.lastIndexOf('/');
    var candidates =
        slash < 0 ? ZooKeeperMain.getCommands().stream() : childPaths(word.substring(0, slash));
    return candidates.filter(c -> c.startsWith(word)).sorted().toList();
  }

  private Stream<String> childPaths(String path) {
    try {
      var children = connection.curator().getChildren();
      return Connection.send(() -> children.forPath(path.isEmpty() ? "/" : path)).stream()
          .map(name -> path + "/" + name);
    } catch (RequestFailedException _) {
      return Stream.empty(); // The session may not list the children, or the znode does not exist.
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
