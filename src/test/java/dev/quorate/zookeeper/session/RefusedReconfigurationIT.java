package dev.quorate.zookeeper.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.session.AdminResult.Done;
import dev.quorate.zookeeper.session.AdminResult.Rejected;
import dev.quorate.zookeeper.session.AdminResult.Unreachable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the requests that a real ensemble rejects because of its settings or its size. */
class RefusedReconfigurationIT {
  /** The oldest supported minor version; {@link CuratorZooKeeperAdminIT} covers the default one. */
  private static final ZooKeeperDistribution DISTRIBUTION = ZooKeeperDistribution.oldest();

  private static final ServerLine DEAD_VOTER =
      ServerLine.of(new MemberId(2), "127.99.99.2", Role.VOTER);

  private final ZooKeeperAdmin admin =
      new CuratorZooKeeperAdmin(
          new Timeouts(
              Eventually.REQUEST_TIMEOUT, Duration.ofSeconds(10), Eventually.REQUEST_TIMEOUT));

  @Test
  void validReconfigAndBarrierSucceed() throws Exception {
    var observer =
        new ServerLine(
            DEAD_VOTER.id(),
            DEAD_VOTER.host(),
            DEAD_VOTER.quorumPort(),
            DEAD_VOTER.electionPort(),
            Role.OBSERVER,
            DEAD_VOTER.client(),
            DEAD_VOTER.secureClient());
    try (var ensemble = startSingleServer();
        var session = open(ensemble)) {
      var before = CuratorZooKeeperAdminIT.readConfig(session);
      var after =
          CuratorZooKeeperAdminIT.assertDone(
              session.reconfigure(MembershipChange.join(observer), before));

      assertThat(after.server(observer.id())).contains(observer);
      assertThat(session.barrier()).isInstanceOf(Done.class);
    }
  }

  @Test
  void addingAnUnreachableSecondVoterIsRejected() throws Exception {
    assertReconfigRejected(AdminRejection.NEW_CONFIG_NO_QUORUM);
  }

  @Test
  void reconfigIsRejectedWhenDisabled() throws Exception {
    assertReconfigRejected(AdminRejection.RECONFIG_DISABLED, "reconfigEnabled=false");
  }

  @Test
  void standaloneServerHasNoReadableConfiguration() throws Exception {
    try (var ensemble = startSingleServer("standaloneEnabled=true");
        var session = open(ensemble)) {
      assertThat(session.committedConfig())
          .isInstanceOfSatisfying(
              Rejected.class,
              r -> assertThat(r.kind()).isEqualTo(AdminRejection.UNREADABLE_CONFIG));
    }
  }

  @Test
  void serverWithoutAQuorumOpensNoSession() {
    var shortTimeoutAdmin =
        new CuratorZooKeeperAdmin(
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofSeconds(10)));
    try (var ensemble = BareEnsemble.of(DISTRIBUTION, 3, 0)) {
      var survivor = ensemble.server(1);
      survivor.start();
      ensemble.awaitSrvrContains(survivor, "not currently serving");
      try (var session =
          shortTimeoutAdmin.open(
              List.of(survivor.host() + ":" + BareEnsemble.CLIENT_PORT), new Login.Anonymous())) {
        assertThat(session.committedConfig()).isInstanceOf(Unreachable.class);
        assertThat(session.barrier()).isInstanceOf(Unreachable.class);
      }
    }
  }

  private void assertReconfigRejected(AdminRejection kind, String... settings) throws Exception {
    try (var ensemble = startSingleServer(settings);
        var session = open(ensemble)) {
      var before = CuratorZooKeeperAdminIT.readConfig(session);

      assertThat(session.reconfigure(MembershipChange.join(DEAD_VOTER), before))
          .isInstanceOfSatisfying(Rejected.class, r -> assertThat(r.kind()).isEqualTo(kind));
      assertThat(CuratorZooKeeperAdminIT.readConfig(session)).isEqualTo(before);
    }
  }

  private AdminSession open(BareEnsemble ensemble) {
    var address = ensemble.server(1).host() + ":" + BareEnsemble.CLIENT_PORT;
    return admin.open(List.of(address), new Login.Superuser("s3cret", Optional.empty()));
  }

  private static BareEnsemble startSingleServer(String... settings) throws Exception {
    return BareEnsemble.of(DISTRIBUTION, 1, 0, settings)
        .start(CuratorZooKeeperAdminIT.superDigest());
  }
}
