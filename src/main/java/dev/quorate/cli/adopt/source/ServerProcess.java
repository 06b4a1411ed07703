package dev.quorate.cli.adopt.source;

import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.migration.carryover.ServerSettings;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Reads the command line and the configuration file of the running server. These are right for any
 * image, wherever its start scripts take the settings from.
 */
final class ServerProcess {
  private static final String SEPARATOR = "\n-- configuration\n";

  /** Runs a command in the server's working directory, with its command line in {@code words}. */
  private static final String AT_SERVER =
      """
      for process in /proc/[0-9]*; do
        { mapfile -d '' -t words <"$process/cmdline"; } 2>/dev/null || continue
        [[ ${words[0]##*/} == java && ${words[*]} =~ \\.(QuorumPeerMain|ZooKeeperServerMain|ZooKeeperStarter) ]] || continue
        cd "$process/cwd" 2>/dev/null
        @COMMAND@
      done
      echo 'no ZooKeeper process was found' >&2
      exit 1
      """;

  /** The configuration file is the last argument of the server. */
  private static final MemberScript READ =
      new MemberScript(
          AT_SERVER.replace(
              "@COMMAND@",
              """
              printf '%s\\n' $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS "${words[@]:1}" $_JAVA_OPTIONS '-- configuration'
              exec cat "${words[-1]}"
              """));

  private static final MemberScript READ_FILE =
      new MemberScript(AT_SERVER.replace("@COMMAND@", "exec cat -- \"$0\""));

  private ServerProcess() {}

  static Probed<ServerSettings> read(MemberScript.Target target) {
    var output = new ByteArrayOutputStream();
    try {
      READ.run(target, stdout -> stdout.transferTo(output));
    } catch (CommandException | KubernetesClientException e) {
      return Probed.unknown(String.valueOf(e.getMessage()));
    }
    return parse(output.toString(StandardCharsets.UTF_8));
  }

  static byte[] readFile(MemberScript.Target target, String path) throws IOException {
    var output = new ByteArrayOutputStream();
    try {
      READ_FILE.run(target, stdout -> stdout.transferTo(output), path);
    } catch (CommandException | KubernetesClientException e) {
      throw new IOException(e.getMessage(), e);
    }
    return output.toByteArray();
  }

  static Probed<ServerSettings> parse(String output) {
    int end = output.indexOf(SEPARATOR);
    if (end < 0) {
      return Probed.unknown("the container printed no settings");
    }
    var options =
        output
            .substring(0, end)
            .lines()
            .filter(word -> word.startsWith("-") && !word.matches("-(cp|classpath)"))
            .toList();
    return Probed.known(
        ServerSettings.of(
            ServerSettings.parseZooCfg(output.substring(end + SEPARATOR.length())), options));
  }
}
