package dev.quorate.zookeeper.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.ScriptedServer;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import dev.quorate.zookeeper.session.AdminResult.Done;
import dev.quorate.zookeeper.session.AdminResult.OutcomeUnknown;
import dev.quorate.zookeeper.session.AdminResult.Rejected;
import dev.quorate.zookeeper.session.AdminResult.Unreachable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the admin session against a real three-member ensemble with ACLs enabled. */
class CuratorZooKeeperAdminIT {
  private static final Login SUPERUSER = new Login.Superuser("s3cret", Optional.empty());
  private static final Login ANONYMOUS = new Login.Anonymous();
  private static final Timeouts TIMEOUTS =
      new Timeouts(Eventually.REQUEST_TIMEOUT, Duration.ofSeconds(10), Eventually.REQUEST_TIMEOUT);

  /** No server runs at this address; an observer can be added to the configuration anyway. */
  private static final ServerLine OBSERVER =
      ServerLine.of(new MemberId(101), "127.99.99.101", Role.OBSERVER);

  @AutoClose private static BareEnsemble ensemble;

  private final ZooKeeperAdmin admin = new CuratorZooKeeperAdmin(TIMEOUTS);

  @BeforeAll
  static void start() throws Exception {
    ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 3, 0).start(superDigest());
  }

  static String superDigest() throws Exception {
    return "-Dzookeeper.DigestAuthenticationProvider.superDigest="
        + DigestAuthenticationProvider.generateDigest("super:s3cret");
  }

  @Test
  void anonymousSessionReadsTheCommittedConfiguration() {
    try (var session = admin.open(servers(), ANONYMOUS)) {
      var config = readConfig(session);

      assertThat(config.voters()).map(MemberId::value).containsExactly(1, 2, 3);
      assertThat(config.version()).isGreaterThanOrEqualTo(1L << 32);
    }
  }

  @Test
  void reconfigIsRejectedForAnyoneButTheSuperuser() {
    for (var login : List.of(ANONYMOUS, new Login.Superuser("guess", Optional.empty()))) {
      try (var session = admin.open(servers(), login)) {
        var before = readConfig(session);

        assertThat(session.reconfigure(MembershipChange.join(OBSERVER), before))
            .isInstanceOfSatisfying(
                Rejected.class, r -> assertThat(r.kind()).isEqualTo(AdminRejection.NO_AUTH));
        assertThat(readConfig(session)).isEqualTo(before);
      }
    }
  }

  @Test
  void reconfigSucceedsFromTheVersionThatWasRead() {
    try (var session = admin.open(servers(), SUPERUSER)) {
      var before = readConfig(session);
      var joined = assertDone(session.reconfigure(MembershipChange.join(OBSERVER), before));
      var left = assertDone(session.reconfigure(MembershipChange.leave(OBSERVER.id()), joined));

      assertThat(joined.server(OBSERVER.id())).contains(OBSERVER);
      assertThat(joined.version()).isGreaterThan(before.version());
      assertThat(left.servers()).isEqualTo(before.servers());
      assertThat(readConfig(session)).isEqualTo(left);
    }
  }

  @Test
  void writeCheckPassesOnEveryMemberEvenIfTheRootAclDeniesEverything() throws Exception {
    var check =
        new WriteCheck(
            admin, new FourLetterClient(Eventually.REQUEST_TIMEOUT), Eventually.REQUEST_TIMEOUT);
    try (var client =
        CuratorFrameworkFactory.builder()
            .connectString(servers().getFirst())
            .retryPolicy(new RetryOneTime(0))
            .authorization("digest", "super:s3cret".getBytes(StandardCharsets.UTF_8))
            .build()) {
      client.start();
      for (var acl : List.of(ZooDefs.Ids.CREATOR_ALL_ACL, ZooDefs.Ids.OPEN_ACL_UNSAFE)) {
        client.setACL().withACL(acl).forPath("/");
        for (var server : ensemble.servers()) {
          var port = new ServerLine.ClientPort(server.host(), BareEnsemble.CLIENT_PORT);
          assertThat(check.findFailure(port, new Login.Anonymous())).isEmpty();
        }
      }
    }
  }

  @Test
  void shellCompletesCommandsAndPaths() throws Exception {
    try (var shell =
        new CuratorZooKeeperAdmin(TIMEOUTS).openShell(servers().getFirst(), ANONYMOUS)) {
      assertThat(shell.completions("vers")).containsExactly("version");
      assertThat(shell.completions("/zoo")).containsExactly("/zookeeper");
      assertThat(shell.completions("/zookeeper/c")).containsExactly("/zookeeper/config");
      assertThat(shell.completions("/nowhere/x")).isEmpty();
    }
  }

  @Test
  void reconfigFromAStaleVersionIsRejected() {
    try (var session = admin.open(servers(), SUPERUSER)) {
      var current = readConfig(session);
      var stale = new QuorumConfig(current.version() - 1, current.servers());

      assertThat(session.reconfigure(MembershipChange.join(OBSERVER), stale))
          .isInstanceOfSatisfying(
              Rejected.class,
              r -> {
                assertThat(r.kind()).isEqualTo(AdminRejection.BAD_VERSION);
                assertThat(r.message())
                    .startsWith("the dynamic configuration has changed since it was");
              });
      assertThat(readConfig(session)).isEqualTo(current);
    }
  }

  /** Without a version, the change would overwrite a concurrent one. */
  @Test
  void reconfigWithoutAVersionIsNeverSent() {
    try (var session = admin.open(servers(), SUPERUSER)) {
      var unguarded = new QuorumConfig(-1, readConfig(session).servers());

      assertThatThrownBy(() -> session.reconfigure(MembershipChange.join(OBSERVER), unguarded))
          .hasMessageContaining("requires the expected config version");
    }
  }

  @Test
  void reconfigThatRemovesEveryVoterIsRejected() {
    try (var session = admin.open(servers(), SUPERUSER)) {
      var before = readConfig(session);

      assertThat(session.reconfigure(new MembershipChange(List.of(), before.voters()), before))
          .isInstanceOfSatisfying(
              Rejected.class, r -> assertThat(r.kind()).isEqualTo(AdminRejection.BAD_ARGUMENTS));
      assertThat(readConfig(session)).isEqualTo(before);
    }
  }

  @Test
  void barrierCommitsOneTransactionAndCreatesNoZnode() {
    try (var session = admin.open(servers(), SUPERUSER)) {
      readConfig(session);
      var before =
          Eventually.awaitPresent(
              "all have the same",
              () ->
                  Optional.of(srvr(1))
                      .filter(report -> allHave(report.zxid(), report.nodeCount())));
      var result = session.barrier();

      assertThat(result).isInstanceOf(Done.class);
      Eventually.holds(
          "one transaction, and no node", () -> allHave(before.zxid() + 1, before.nodeCount()));
    }
  }

  private static boolean allHave(long zxid, long nodes) {
    return Stream.of(1, 2, 3)
        .map(CuratorZooKeeperAdminIT::srvr)
        .allMatch(server -> server.zxid() == zxid && server.nodeCount() == nodes);
  }

  @Test
  void outcomeIsUnknownWhenTheConnectionIsLost() throws Exception {
    var server = ensemble.server(1);
    try (var proxy = LossyProxy.to(server.host(), BareEnsemble.CLIENT_PORT);
        var session = admin.open(List.of(proxy.address()), SUPERUSER);
        var witness = admin.open(servers(), SUPERUSER)) {
      var before = readConfig(session);
      proxy.dropResponses();
      var result =
          CompletableFuture.supplyAsync(
              () -> session.reconfigure(MembershipChange.join(OBSERVER), before));
      Eventually.passes(
          () -> assertThat(readConfig(witness).version()).isNotEqualTo(before.version()));
      proxy.disconnect();

      assertThat(result.get()).isInstanceOf(OutcomeUnknown.class);
      var after = readConfig(witness);
      assertThat(after.server(OBSERVER.id())).as("it was applied").isPresent();
      assertThat(
              assertDone(witness.reconfigure(MembershipChange.leave(OBSERVER.id()), after))
                  .servers())
          .isEqualTo(before.servers());
    }
  }

  @Test
  void outcomeIsUnknownWhenTheRequestTimesOut() throws Exception {
    var shortTimeoutAdmin =
        new CuratorZooKeeperAdmin(
            new Timeouts(
                Eventually.REQUEST_TIMEOUT, Duration.ofSeconds(10), Duration.ofMillis(500)));
    var server = ensemble.server(1);
    try (var proxy = LossyProxy.to(server.host(), BareEnsemble.CLIENT_PORT);
        var session = shortTimeoutAdmin.open(List.of(proxy.address()), SUPERUSER)) {
      Eventually.passes(() -> readConfig(session));
      proxy.dropResponses();

      assertThat(session.barrier()).isInstanceOf(OutcomeUnknown.class);
    }
  }

  @Test
  void resultIsUnreachableWhenNoServerIsListening() throws Exception {
    var shortTimeoutAdmin =
        new CuratorZooKeeperAdmin(
            new Timeouts(Duration.ofMillis(500), Duration.ofSeconds(10), Duration.ofSeconds(10)));
    var closedAddress = "127.0.0.1:" + ScriptedServer.closedPort();
    try (var session = shortTimeoutAdmin.open(List.of(closedAddress), SUPERUSER)) {
      assertThat(session.committedConfig())
          .isEqualTo(new Unreachable<>("no server opened a session within 500 ms"));
    }
  }

  private static List<String> servers() {
    return ensemble.servers().stream().map(s -> s.host() + ":" + BareEnsemble.CLIENT_PORT).toList();
  }

  private static SrvrReport srvr(int id) {
    var words = new FourLetterClient(Duration.ofSeconds(2));
    var host = ensemble.server(id).host();
    var fourLetterResponse =
        words.send(host, BareEnsemble.CLIENT_PORT, FourLetterCommand.SRVR, Duration.ofSeconds(5));
    return ((ParsedResponse.Report<SrvrReport>) SrvrReport.read(fourLetterResponse)).value();
  }

  static QuorumConfig readConfig(AdminSession session) {
    return assertDone(session.committedConfig());
  }

  static <T> T assertDone(AdminResult<T> result) {
    assertThat(result).isInstanceOf(Done.class);
    return ((Done<T>) result).value();
  }
}
