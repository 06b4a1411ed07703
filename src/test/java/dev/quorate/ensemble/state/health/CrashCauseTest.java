package dev.quorate.ensemble.state.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the interpretation of termination messages. The messages in {@code last-words} were
 * recorded from deliberate failures of ZooKeeper 3.9.5, its scripts, bash and the JVM, and
 * truncated to the 2048 bytes that the kubelet keeps.
 */
class CrashCauseTest {
  private static final Path RECORDED = Path.of("src/test/resources/last-words");
  private static final int MAX_SUMMARY_LENGTH = 400;

  static List<String> recorded() throws IOException {
    try (Stream<Path> files = Files.list(RECORDED)) {
      return files.map(f -> f.getFileName().toString().replace(".txt", "")).sorted().toList();
    }
  }

  private static String recordedMessage(String name) throws IOException {
    return Files.readString(RECORDED.resolve(name + ".txt"));
  }

  private static MemberHealth crashed(int code, String reason, String message) {
    var state =
        ObservedStates.healthy(3)
            .change(1, m -> m.setCrashLooping(new Exit(code, reason, message), 1))
            .build();
    return MemberHealthCheck.of(state.member(new MemberId(1)), state);
  }

  @ParameterizedTest
  @MethodSource("recorded")
  void recognizesEveryRecordedTerminationMessage(String name) throws IOException {
    var cause = CrashCause.of(recordedMessage(name)).orElseThrow();
    assertThat(cause.name().toLowerCase(Locale.ROOT).replace('_', '-')).isEqualTo(name);
    var health = crashed(1, "Error", recordedMessage(name));
    assertThat(health.reason()).isEqualTo(Reason.CRASH_LOOP);
    assertThat(health.message()).contains("exit code 1 (Error, " + cause.explanation());
    assertThat(TerminationSummary.of(recordedMessage(name)))
        .isNotEmpty()
        .hasSizeLessThanOrEqualTo(MAX_SUMMARY_LENGTH);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bad-configuration | Caused by: java.lang.NumberFormatException: For input string: \"fast\"",
        "class-missing | Caused by: java.lang.ClassNotFoundException: com.example.Missing",
        "no-space | Caused by: java.io.IOException: No space left on device",
        "not-listed | java.lang.RuntimeException: My id 7 not in the peer list",
        "port-in-use | java.net.BindException: Address already in use",
        "heap-full | Terminating due to java.lang.OutOfMemoryError: Java heap space",
      })
  void summaryQuotesTheMostInformativeLine(String name, String line) throws IOException {
    assertThat(TerminationSummary.of(recordedMessage(name))).isEqualTo(line);
  }

  /** Recorded from Java 17; " / " stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Unrecognized VM option 'PrintGCDateStamps' / Error: Could not create the Java Virtual Machine. / Error: A fatal exception has occurred. Program will exit. | correct spec.jvm | 'PrintGCDateStamps'",
        "[0.000s][warning][gc] -Xloggc is deprecated. Will use -Xlog:gc:/no/gc.log instead. / [0.003s][error  ][logging] Error opening log file '/no/gc.log': No such file or directory / Error: Could not create the Java Virtual Machine. | a path under /logs | '/no/gc.log': No such file or directory",
        "Error opening zip file or JAR manifest missing : /no/a.jar / Error occurred during initialization of VM / agent library failed to init: instrument | correct spec.jvm | /no/a.jar",
        "Error occurred during initialization of VM / Multiple garbage collectors selected | correct spec.jvm | Multiple garbage collectors selected",
        "Error occurred during initialization of boot layer / java.lang.module.FindException: Module nope not found | correct spec.jvm | Module nope not found",
      })
  void jvmStartupErrorQuotesTheOffendingOptionOrFile(String log, String remedy, String end) {
    String zkServer = "JMX disabled by user request\nUsing config: /data/conf/zoo.cfg\n";

    assertThat(crashed(1, "Error", zkServer + log.replace(" / ", "\n")).message())
        .contains(remedy)
        .endsWith(end);
  }

  @Test
  void oversizedRecordReportsTheRequiredMaxBuffer() throws IOException {
    assertThat(
            crashed(1, "Error", recordedMessage("node-too-large").replace("300088", "2700048"))
                .message())
        .contains("set jute.maxbuffer to 3145728")
        .doesNotContain("damaged", "replace");
  }

  /**
   * On a full heap the JVM exits with 3, which is also ZooKeeper's code for an unusable directory.
   */
  @Test
  void terminationMessageTakesPrecedenceOverTheExitCode() throws IOException {
    assertThat(crashed(3, "Error", recordedMessage("heap-full")).message())
        .contains("raise both spec.jvm.heap")
        .doesNotContain("directory");
    assertThat(crashed(3, "Error", "").message()).contains("the data directory cannot be used");
  }

  @Test
  void oomKilledContainerReportsTheMemoryLimitToRaise() {
    assertThat(crashed(137, "OOMKilled", "").message())
        .contains("spec.pod.resources.limits.memory");
  }

  @Test
  void imageWithoutBashIsReported() {
    String runc =
        "failed to create containerd task: failed to create shim task: OCI runtime create failed:"
            + " runc create failed: unable to start container process: exec: \"/bin/bash\": stat"
            + " /bin/bash: no such file or directory: unknown";
    var state =
        ObservedStates.healthy(3).change(1, m -> m.setWaiting("RunContainerError", runc)).build();
    assertThat(MemberHealthCheck.of(state.member(new MemberId(1)), state).message())
        .contains(CrashCause.NO_SHELL.explanation());
  }

  /**
   * The messages of ZooKeeper 3.8.5 to 3.9.5 ({@code QuorumPeer.loadDataBase}, {@code
   * FileTxnSnapLog}).
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.io.IOException: The current epoch, 2, is older than the last zxid, 12884901890",
        "java.io.IOException: The accepted epoch, 2 is less than the current epoch, 3",
        "java.io.IOException: No snapshot found, but there are log entries. Something is broken!",
        "ERROR o.a.z.server.quorum.QuorumPeer - Unable to load database on disk",
      })
  void badDataIsRecognizedByZooKeeperErrorMessages(String words) {
    assertThat(CrashCause.of(words)).contains(CrashCause.BAD_DATA);
  }

  @Test
  void summaryRedactsOnlySecrets() {
    String digest = "super:" + "aB3+".repeat(6) + "xyZ=";
    assertThat(TerminationSummary.of("superDigest=" + digest)).isEqualTo("superDigest=***");
    assertThat(TerminationSummary.of("bad line: " + digest)).isEqualTo("bad line: super:***");
    assertThat(TerminationSummary.of("ssl.keyStore.password=pw, port 2181"))
        .isEqualTo("ssl.keyStore.password=***, port 2181");
    assertThat(TerminationSummary.of("Cannot open channel to 2 at election address zk-1:3888"))
        .isEqualTo("Cannot open channel to 2 at election address zk-1:3888");
  }

  @Test
  void quotedLogLineLosesItsFinalPeriod() {
    assertThat(crashed(1, "Error", "Something new.\n").message()).endsWith("log: Something new");
  }

  @Test
  void unknownErrorIsQuotedVerbatim() {
    assertThat(CrashCause.of("something new")).isEmpty();
    assertThat(crashed(1, "Error", "first\nsomething new\n").message())
        .endsWith("unexpected error; see the container log); log: something new");
  }
}
