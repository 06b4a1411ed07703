package dev.quorate.cli.command.backup;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.MemberFileReceiver;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.PodSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A database on a member's volumes: the current one, or one that the member has set aside. Users
 * write it as {@code POD} or {@code POD/set-aside-TIME}.
 *
 * @param setAside the name of the set-aside directory; empty for the current database
 */
record MemberDatabase(String pod, Optional<String> setAside) {
  private static final String CURRENT = ".";
  private static final String DIRECTORY = "set-aside-[0-9]{8}T[0-9]{6}Z(?:-[0-9]+)?";
  private static final Pattern SYNTAX =
      Pattern.compile("(?:pods?/)?([^/\\s]+)(?:/(%s))?/?".formatted(DIRECTORY));

  /** The start script names the directories in its last message if it cannot start. */
  private static final Pattern NAMED_AT_EXIT = Pattern.compile("has set-aside data: ([^.]+)\\.");

  private static final MemberScript LIST_DIRECTORIES =
      MemberScript.load(MemberDatabase.class, "list-databases.sh");

  static MemberDatabase current(String pod) {
    return new MemberDatabase(pod, Optional.empty());
  }

  /** Parses the value of a command-line option. */
  static MemberDatabase parse(String option, String text) {
    var matcher = SYNTAX.matcher(text.strip());
    if (!matcher.matches()) {
      throw new CommandException(
          "%s: \"%s\" is neither a pod nor POD/set-aside-TIME. Use a name that kubectl zk recover shows."
              .formatted(option, text));
    }
    return new MemberDatabase(matcher.group(1), Optional.ofNullable(matcher.group(2)));
  }

  /** Returns the databases on the volumes of a running container. */
  static List<MemberDatabase> list(ApiConnection apiConnection, String pod) {
    return inDirectories(pod, LIST_DIRECTORIES.readText(target(apiConnection, pod)).lines());
  }

  /** Returns the set-aside databases that a container has named before it exited. */
  static List<MemberDatabase> listNamedAtExit(PodSummary pod) {
    return inDirectories(
        pod.name(),
        pod.exit().stream()
            .flatMap(exit -> NAMED_AT_EXIT.matcher(exit.message()).results())
            .flatMap(names -> Stream.of(names.group(1).split(" "))));
  }

  private static List<MemberDatabase> inDirectories(String pod, Stream<String> directories) {
    return directories
        .filter(name -> name.equals(CURRENT) || name.matches(DIRECTORY))
        .map(name ->
            name.equals(CURRENT) ? current(pod) : new MemberDatabase(pod, Optional.of(name)))
        .toList();
  }

  static MemberScript.Target target(ApiConnection apiConnection, String pod) {
    return new MemberScript.Target(apiConnection.client(), apiConnection.namespace(), pod);
  }

  boolean isSetAside() {
    return setAside.isPresent();
  }

  /** Downloads the files and loads them, which needs no running server. */
  OfflineDatabase download(ApiConnection apiConnection) throws IOException {
    return download(apiConnection, false);
  }

  OfflineDatabase download(ApiConnection apiConnection, boolean isDivergent) throws IOException {
    var folder = Files.createTempDirectory("quorate-backup");
    try {
      var script = MemberScript.load(MemberDatabase.class, "send-data-files.sh");
      script.run(
          target(apiConnection, pod),
          stdout -> MemberFileReceiver.receive(stdout, folder),
          setAside.orElse(CURRENT));
      return OfflineDatabase.loadFromMember(folder, isDivergent);
    } finally {
      Directories.deleteRecursively(folder);
    }
  }

  /** Returns the start of the annotation value that requests a recovery from this database. */
  String requestPrefix() {
    return toString().replace('/', ' ');
  }

  /** Whether this annotation value requests a recovery from this database. */
  boolean isRequestedBy(String value) {
    var prefix = requestPrefix() + " ";
    return (value + " ").startsWith(prefix) && !value.startsWith(prefix + "set-aside-");
  }

  @Override
  public String toString() {
    return pod + setAside.map(name -> "/" + name).orElse("");
  }
}
