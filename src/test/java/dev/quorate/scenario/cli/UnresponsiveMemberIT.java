package dev.quorate.scenario.cli;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.SlowLink;
import dev.quorate.scenario.load.ConnectionFlood;
import dev.quorate.testing.SlowMachineSettings;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the CLI and the diagnosis with a member that is far away, frozen or out of connections. */
@Tag("cli")
class UnresponsiveMemberIT extends EnsembleTestBase {
  private static final int MAX_CONNECTIONS = 20;
  private CliRunner cli;

  @BeforeAll
  void startEnsemble() {
    useCluster(RunningCluster.withoutOperator("unresponsive"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    cli = CliRunner.using(cluster.local().kubeconfig());
    applyAndAwaitReady(
        threeVoters(
            "config: {maxCnxns: '%d'}\n  %s".formatted(MAX_CONNECTIONS, SlowMachineSettings.SPEC)));
  }

  @Test
  @Order(1)
  void deleteallNeedsNoRoundTripForEachZnode() throws Exception {
    var paths = new ArrayList<>(List.of("/tree"));
    for (int i = 0; i < 600; i++) {
      paths.addAll(List.of("/tree/" + i, "/tree/" + i + "/leaf"));
    }
    var client = liveMembers.connect();
    client.multi(
        paths.stream().map(path -> Op.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT)).toList());
    client.close();
    var delay = Duration.ofMillis(20);
    var timeout = Duration.ofSeconds(30);

    try (var link =
            new SlowLink(liveMembers.addresses().get(liveMembers.awaitLeader()), delay, 2181);
        var shell =
            new CuratorZooKeeperAdmin(new Timeouts(timeout, timeout, timeout))
                .openShell(link.address() + ":2181", new Login.Anonymous())) {
      long start = System.nanoTime();
      assertThat(shell.run(List.of("deleteall", "/tree")).stderr()).isEmpty();

      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .isLessThan(delay.multipliedBy(paths.size()));
      assertThat(shell.run(List.of("deleteall", "/tree")).stderr()).contains("Node does not exist");
      assertThat(shell.run(List.of("deleteall", "tree")).hasSucceeded()).isFalse();
    }
  }

  @Test
  @Order(2)
  void shellSkipsAFrozenMemberWhosePodIsStillReady() {
    var faults = new MemberFaultInjector(cluster, ZK);
    if (liveMembers.awaitLeader().equals("zk-0")) {
      assertThat(cli.run("restart", ZK, "--member", "zk-0", "--wait").exitCode()).isZero();
    }
    faults.freeze("zk-0");
    try {
      var result = cli.run("shell", ZK, "ls", "/");
      assertThat(result.exitCode()).as(result.err()).isZero();
    } finally {
      faults.thaw("zk-0");
    }
  }

  @Test
  @Order(3)
  void memberWithoutAFreeConnectionIsReportedAsSuch() throws Exception {
    user.awaitReady(ZK);
    try (var flood = new ConnectionFlood(liveMembers.addresses().get("zk-0"))) {
      cluster.await(
          "the member does not respond",
          () -> {
            flood.openLiveSessions(MAX_CONNECTIONS, "127.77.0.1");
            return cli.run("doctor", ZK).out().contains("MemberMissing");
          });
      cluster.await(() ->
          assertThat(cli.run("doctor", ZK).out())
              .contains("ConnectionLimit (zk-0)", "leads to: Warning MemberMissing"));
      assertThat(cli.run("top", ZK).out()).contains("127.77.0.1");
    }
    cluster.await(() -> assertThat(cli.run("doctor", ZK).out()).doesNotContain("MemberMissing"));
  }
}
