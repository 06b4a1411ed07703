package dev.quorate.zookeeper.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.fourletter.ScriptedServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs rounds of the performance probe against a real ensemble with ACLs enabled. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClientProbeSessionIT {
  private static final Login SUPERUSER = new Login.Superuser("s3cret", Optional.empty());
  private static final Duration DEADLINE = Eventually.REQUEST_TIMEOUT;
  private static final Duration SHORT_DEADLINE = Duration.ofMillis(500);

  @AutoClose private static BareEnsemble ensemble;

  @BeforeAll
  static void start() throws Exception {
    ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 3, 0)
            .start(CuratorZooKeeperAdminIT.superDigest());
  }

  private static String server(int id) {
    return ensemble.server(id).host() + ":" + BareEnsemble.CLIENT_PORT;
  }

  private static PerformanceProbeResult runRound(
      PerformanceProbeSession session, Duration deadline) {
    return session.runRound(deadline, () -> true);
  }

  private static ZooKeeper client() throws Exception {
    var client = new ZooKeeper(server(1), 10_000, _ -> {});
    Eventually.passes(() -> assertThat(client.getState()).isEqualTo(ZooKeeper.States.CONNECTED));
    return client;
  }

  private static List<String> children(String path) throws Exception {
    var client = client();
    try {
      client.sync(path);
      return client.getChildren(path, false).stream().sorted().toList();
    } finally {
      client.close();
    }
  }

  @Test
  @Order(1)
  void cancelledRoundSendsNoRequest() throws Exception {
    try (var session = ClientProbeSession.open(server(1), SUPERUSER)) {
      assertThat(session.runRound(DEADLINE, () -> false))
          .isEqualTo(new PerformanceProbeResult.Abandoned());
    }
    assertThat(children("/")).containsExactly("zookeeper");
  }

  @Test
  @Order(2)
  void roundsPassOnEachServerAndLeaveOnlyTheParentZnode() throws Exception {
    for (int id = 1; id <= 3; id++) {
      try (var session = ClientProbeSession.open(server(id), SUPERUSER)) {
        for (int round = 0; round < 3; round++) {
          assertThat(runRound(session, DEADLINE))
              .isInstanceOfSatisfying(
                  PerformanceProbeResult.Passed.class,
                  passed ->
                      assertThat(
                              List.of(
                                  passed.create(), passed.read(), passed.delete(), passed.watch()))
                          .allMatch(time -> time.isPositive() && time.compareTo(DEADLINE) < 0));
        }
        assertThat(session.isAlive()).isTrue();
      }
    }
    assertThat(children("/")).containsExactly("quorate-probe", "zookeeper");
    Eventually.passes(() -> assertThat(children("/quorate-probe")).isEmpty());
  }

  @Test
  @Order(3)
  void onlyTheSuperuserMayWriteBelowTheProbeZnode() throws Exception {
    var client = client();
    try {
      assertThatThrownBy(() ->
              client.create(
                  "/quorate-probe/x",
                  new byte[0],
                  ZooDefs.Ids.OPEN_ACL_UNSAFE,
                  CreateMode.EPHEMERAL))
          .isInstanceOf(KeeperException.NoAuthException.class);
    } finally {
      client.close();
    }
    try (var session =
        ClientProbeSession.open(server(1), new Login.Superuser("guess", Optional.empty()))) {
      assertThat(runRound(session, DEADLINE))
          .isInstanceOfSatisfying(
              PerformanceProbeResult.Failed.class,
              f -> assertThat(f.reason()).startsWith("create: ").contains("NoAuth"));
    }
  }

  @Test
  @Order(4)
  void roundCancelledHalfwayLeavesNoZnodeAfterClose() throws Exception {
    try (var session = ClientProbeSession.open(server(2), SUPERUSER)) {
      int[] checks = {0};
      assertThat(session.runRound(DEADLINE, () -> ++checks[0] < 2))
          .isEqualTo(new PerformanceProbeResult.Abandoned());
      assertThat(children("/quorate-probe")).hasSize(1);
    }
    Eventually.passes(() -> assertThat(children("/quorate-probe")).isEmpty());
  }

  @Test
  @Order(5)
  void roundAndCloseTimeOutWhenTheServerDoesNotRespond() throws Exception {
    try (var proxy = LossyProxy.to(ensemble.server(1).host(), BareEnsemble.CLIENT_PORT);
        var session = ClientProbeSession.open(proxy.address(), SUPERUSER)) {
      assertThat(runRound(session, DEADLINE)).isInstanceOf(PerformanceProbeResult.Passed.class);
      proxy.dropResponses();
      assertThat(runRound(session, SHORT_DEADLINE))
          .isEqualTo(
              new PerformanceProbeResult.Failed(
                  "create: no response within 500 ms after the probe started"));
    }
    Eventually.passes(() -> assertThat(children("/quorate-probe")).isEmpty());
  }

  /** Local sessions cannot create ephemeral znodes. */
  @Test
  void roundsPassOnAServerWithLocalSessions() throws Exception {
    try (var singleServer =
            BareEnsemble.of(
                    ZooKeeperDistribution.defaultRelease(), 1, 0, "localSessionsEnabled=true")
                .start(CuratorZooKeeperAdminIT.superDigest());
        var session =
            ClientProbeSession.open(
                singleServer.server(1).host() + ":" + BareEnsemble.CLIENT_PORT, SUPERUSER)) {
      for (int round = 0; round < 2; round++) {
        assertThat(runRound(session, DEADLINE)).isInstanceOf(PerformanceProbeResult.Passed.class);
      }
    }
  }

  @Test
  @Order(6)
  void roundFailsWhenNoServerIsListening() throws Exception {
    var closedAddress = "127.0.0.1:" + ScriptedServer.closedPort();
    try (var session = ClientProbeSession.open(closedAddress, SUPERUSER)) {
      assertThat(runRound(session, SHORT_DEADLINE))
          .isEqualTo(
              new PerformanceProbeResult.Failed(
                  "connect: no response within 500 ms after the probe started"));
    }
  }
}
