package dev.quorate.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.command.inspect.LogLevelCommand;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.scenario.DebugLog;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the effect and the limits of {@code kubectl zk log-level} on real servers. */
@Tag("versions")
class LogLevelIT extends EnsembleTestBase {
  private static final String POD = "zk-0";
  private static final String SERVER = "org.apache.zookeeper.server";
  private static final String REQUEST_LINE = "FinalRequestProcessor - Processing request";
  private static final String SPEC_APPLIES = "The log levels of the spec apply again";

  /** The audit log is enabled but silenced, so that a more verbose level would show. */
  private static final String SPEC =
      """
      config: {audit.enable: true}
        logging:
          level: WARN
          loggers: {org.apache.zookeeper.audit: ERROR, %s.SessionTrackerImpl: DEBUG}
      """
          .formatted(SERVER);

  /** Returns the newest release of each minor version. */
  static Collection<String> minorVersions() {
    var newest = new TreeMap<String, String>();
    ZooKeeperDistribution.versions().forEach(v -> newest.put(v.replaceFirst("\\.\\d+$", ""), v));
    return newest.values();
  }

  @BeforeEach
  void stopPreviousCluster() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @MethodSource("minorVersions")
  void levelIsLimitedAndNeedsNoOperator(String version) throws Exception {
    startEnsemble(
        "log-level-" + version,
        Manifests.ensemble(ZK, 1, SPEC).replace(Manifests.VERSION + "\"", version + "\""));
    cluster.operator().close();
    var before = liveMembers.takeFingerprint();
    assertThat(logOfAWrite()).doesNotContain(REQUEST_LINE);

    assertThat(logLevel("debug"))
        .isEqualTo(
            new CliRunner.Output(0, "zk-0: org.apache.zookeeper logs at DEBUG for 10m\n", ""));
    assertThat(logOfAWrite()).contains(REQUEST_LINE).doesNotContain("operation=create", " TRACE ");

    assertThat(logLevel("INFO", "--duration=1h").exitCode()).isZero();
    assertThat(logOfAWrite()).contains("Adding session").doesNotContain(REQUEST_LINE, "operation=");

    assertThat(logLevel("DEBUG", "--logger", SERVER + ".FinalRequestProcessor").exitCode())
        .isZero();
    assertThat(logOfAWrite()).contains(REQUEST_LINE).doesNotContain("CommitProcessor - ");

    assertMemberRejectsRequestsBeyondItsLimits();
    assertThat(logOfAWrite()).as("after the rejections").contains(REQUEST_LINE);

    assertThat(logLevel("DEBUG", "--duration=2s").exitCode()).isZero();
    cluster.await(() -> assertThat(liveMembers.log(POD)).anyMatch(l -> l.endsWith(SPEC_APPLIES)));
    assertThat(logOfAWrite()).contains("Adding session").doesNotContain(REQUEST_LINE);
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);
  }

  private void assertMemberRejectsRequestsBeyondItsLimits() {
    assertRejected("org.apache.zookeeper.audit.Slf4jAuditLogger", "audit logger");
    assertRejected(SERVER + ".ZooKeeperServer", "logs credentials");
    for (var logger : List.of("ROOT", "org", "org.eclipse.jetty", SERVER + ".quorom")) {
      assertRejected(logger, "is not a class or package of ZooKeeper");
    }
    var script = MemberScript.load(LogLevelCommand.class, "log-level.sh");
    for (var request : List.of("TRACE %s 60", "OFF %s 60", "DEBUG %s 3601", "DEBUG %s -1")) {
      assertThat(script.readText(target(), request.formatted(SERVER)))
          .contains("DEBUG or INFO", "at most 3600 seconds");
    }
  }

  private void assertRejected(String logger, String reason) {
    var output = logLevel("DEBUG", "--logger", logger);
    assertThat(output.exitCode()).isEqualTo(2);
    assertThat(output.err()).contains(reason);
  }

  @Test
  void memberOfAnEarlierReleaseNeedsOneRestart() {
    startEnsemble("log-level-earlier", Manifests.ensemble(ZK, 1));
    // The start script of earlier releases does not create this folder.
    new MemberScript("rmdir \"$QUORATE_RUN_DIR/quorate-log-level\"").readText(target());
    var before = liveMembers.uids();

    var output = logLevel("DEBUG");

    var remedy = "restart zk -n default --member zk-0";
    assertThat(output.exitCode()).isEqualTo(2);
    assertThat(output.err()).endsWith("needs one restart: kubectl zk " + remedy + "\n");
    assertThat(cli().run(remedy.split(" ", -1)).exitCode()).isZero();
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(1).isNotEqualTo(before));
    user.awaitReady(ZK);
    // No class of this package is in use, so it has no logger yet.
    assertThat(logLevel("DEBUG", "--logger", SERVER + ".embedded").exitCode()).isZero();
  }

  @Test
  void levelChangesWithoutAQuorumAndFrozenMembersAreReported() {
    startEnsemble("log-level-no-quorum", threeVoters(""));
    cluster.operator().close();
    memberFaultInjector.freeze("zk-1");
    memberFaultInjector.freeze("zk-2");
    cluster.await(() -> assertThat(liveMembers.mode(POD)).isNotIn("leader", "follower"));

    var output = logLevel("DEBUG");

    assertThat(output.exitCode()).isEqualTo(1);
    assertThat(output.out()).startsWith("zk-0: ").hasLineCount(1);
    assertThat(output.err())
        .contains("zk-1: its server does not respond", "zk-2: its server does not respond");
    cluster.await(() ->
        assertThat(DebugLog.of(liveMembers.log(POD)).lines())
            .anyMatch(line -> line.contains("FastLeaderElection")));

    memberFaultInjector.thaw("zk-1");
    memberFaultInjector.thaw("zk-2");
    assertThat(logLevel("INFO", "--member=1").out()).startsWith("zk-1: ").hasLineCount(1);
    for (var pod : List.of("zk-1", "zk-2")) {
      assertThat(liveMembers.log(pod))
          .as("the unanswered request was withdrawn")
          .noneMatch(line -> line.contains("enabled DEBUG"));
    }
  }

  /** Returns what the member logs while a new session creates a znode. */
  private String logOfAWrite() throws Exception {
    int start = liveMembers.log(POD).size();
    var client = liveMembers.connect();
    try {
      var path = "/" + UUID.randomUUID();
      client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } finally {
      client.close();
    }
    var log = liveMembers.log(POD);
    return String.join("\n", log.subList(start, log.size()));
  }

  private MemberScript.Target target() {
    return new MemberScript.Target(kubernetes, "default", POD);
  }

  private CliRunner cli() {
    return CliRunner.using(cluster.local().kubeconfig());
  }

  private CliRunner.Output logLevel(String... arguments) {
    return cli().run(("log-level zk " + String.join(" ", arguments)).split(" ", -1));
  }
}
