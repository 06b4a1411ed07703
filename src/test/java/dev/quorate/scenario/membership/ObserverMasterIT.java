package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.MemberStatus;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With {@code observerMasterPort}, which is opt-in, observers sync from followers, and the leader
 * counts none of them.
 */
@Tag("membership")
class ObserverMasterIT extends EnsembleTestBase {
  private static final List<String> OBSERVERS =
      List.of("zk-observer-0", "zk-observer-1", "zk-observer-2");

  @BeforeAll
  void startEnsembleWithThreeObservers() throws Exception {
    startEnsembleUnderLoad(
        "observer-master",
        threeVoters("observers: {replicas: 3}\n  config: {observerMasterPort: \"2191\"}"));
  }

  /** Returns the number of synced observers that the voter reports. */
  private int observersSyncedWith(String pod) {
    return MemberModes.query(liveMembers.addresses().get(pod), FourLetterCommand.MNTR)
        .lines()
        .filter(line -> line.startsWith("zk_synced_observers\t"))
        .mapToInt(line -> (int) Double.parseDouble(line.substring(line.indexOf('\t') + 1)))
        .sum();
  }

  private int observersSyncedWithFollowers() {
    return liveMembers.followers().stream().mapToInt(this::observersSyncedWith).sum();
  }

  private void awaitObserversOnFollowers() {
    cluster.await(() -> {
      assertThat(observersSyncedWithFollowers())
          .as("observers that followers feed")
          .isEqualTo(OBSERVERS.size());
      assertThat(observersSyncedWith(liveMembers.awaitLeader()))
          .as("observers that the leader feeds")
          .isZero();
    });
    cluster.await(
        "the status shows the observers as synced", () -> observerStates().equals(SYNCED));
    user.awaitReady(ZK);
  }

  private static final List<String> SYNCED = List.of("Synced", "Synced", "Synced");

  private List<String> observerStates() {
    return user.status(ZK).orElseThrow().members().stream()
        .filter(m -> OBSERVERS.contains(m.name()))
        .map(MemberStatus::state)
        .toList();
  }

  @Test
  @Order(1)
  void allObserversAreSyncedAlthoughLeaderCountsNone() {
    awaitObserversOnFollowers();
  }

  @Test
  @Order(2)
  void observersSwitchMasterWhenTheirsBecomesLeader() {
    long epoch = liveMembers.epoch();
    liveMembers.kill(List.of(liveMembers.awaitLeader()));
    cluster.await("another leader", () -> liveMembers.epoch() > epoch);
    awaitObserversOnFollowers();
  }
}
