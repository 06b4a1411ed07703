package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.status.ReconcileSummaries;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Topologies;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeSession;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests when the operator opens a session to lock {@code /zookeeper}. */
class ReservedZnodeLockerTest {
  @AutoClose private final EmbeddedZooKeeper server = EmbeddedZooKeeper.start();
  private boolean hasRollbackSecret;
  private boolean isReachable = true;
  private int sessions;
  private Instant now = ObservedStates.NOW;
  private final ReservedZnodeLocker locker =
      new ReservedZnodeLocker(_ -> openSession(), _ -> hasRollbackSecret, Runnable::run);

  private TreeSession openSession() {
    sessions++;
    if (!isReachable) {
      throw new IllegalStateException("unreachable");
    }
    return server.superuserSession();
  }

  private void reconcile(Ensembles ensemble, ObservedStates states) {
    now = now.plus(Duration.ofMinutes(1));
    locker.onReconciled(
        ReconcileSummaries.planned(ensemble.build(), states.formedInStatus(true).at(now)));
  }

  private static ObservedStates withNewPods(String suffix, int... ids) {
    var states = ObservedStates.healthy(3);
    for (int id : ids) {
      states.change(id, member -> member.podUidSuffix = suffix);
    }
    return states;
  }

  private void assertLocked() throws Exception {
    try (var session = server.superuserSession()) {
      assertThat(session.readAcl("/zookeeper").orElseThrow().acl())
          .flatMap(AclEntry::permissions)
          .containsExactly(Permission.READ);
    }
  }

  @Test
  void steadyStateAndRollingRestartOpenNoFurtherSession() throws Exception {
    reconcile(Ensembles.of(3), withNewPods(""));
    reconcile(Ensembles.of(3), withNewPods(""));
    reconcile(Ensembles.of(3), withNewPods("").electing());
    reconcile(Ensembles.of(3), withNewPods("-new", 1));
    reconcile(Ensembles.of(3), withNewPods("-new", 1, 2));
    reconcile(Ensembles.of(3), withNewPods("-new", 1, 2, 3));

    assertLocked();
    assertThat(sessions).isOne();
  }

  @Test
  void locksAgainAfterAllServersWereReplacedAtOnce() {
    reconcile(Ensembles.of(3), withNewPods(""));
    reconcile(Ensembles.of(3), withNewPods("-restored", 1, 2, 3));

    assertThat(sessions).isEqualTo(2);
  }

  @Test
  void waitsForTheEndOfAPauseForAQuorumAndForExternalServersToLeave() throws Exception {
    var servers = new ArrayList<>(Topologies.servers(Ensembles.three()));
    servers.add(ServerLine.of(new MemberId(7), "zk.elsewhere", Role.OBSERVER));

    reconcile(Ensembles.of(3).paused(), withNewPods(""));
    reconcile(Ensembles.of(3), withNewPods("").electing());
    reconcile(Ensembles.of(3), withNewPods("").committed(new QuorumConfig(9L << 32, servers)));
    assertThat(sessions).isZero();

    reconcile(Ensembles.of(3), withNewPods(""));
    assertLocked();
  }

  @Test
  void waitsUntilAnAdoptionIsFinished() throws Exception {
    var states = ObservedStates.formedByOtherOperator(3).superuser(SuperuserFacts.COMPLETE);
    hasRollbackSecret = true;
    reconcile(Ensembles.of(3).adopted(), states);
    assertThat(sessions).isZero();

    hasRollbackSecret = false;
    reconcile(Ensembles.of(3).adopted(), states);
    assertLocked();
  }

  @Test
  void failedAttemptIsRepeatedAfterADelay() throws Exception {
    isReachable = false;
    reconcile(Ensembles.of(3), withNewPods(""));
    locker.onReconciled(
        ReconcileSummaries.planned(
            Ensembles.three(), withNewPods("").formedInStatus(true).at(now)));
    assertThat(sessions).isOne();

    isReachable = true;
    reconcile(Ensembles.of(3), withNewPods(""));
    assertLocked();
  }
}
