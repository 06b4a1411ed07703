package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.local.api.rest.Faults.Fault;
import dev.quorate.reconcile.LoopHealth;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two operators in this JVM, on one API server. */
@Tag("slow")
class OperatorProcessTest {
  @AutoClose private final Replicas replicas = new Replicas();

  private OperatorProcess start(String name, Map<String, String> more) throws IOException {
    return replicas.start(name, more, RecordingLoop.factory());
  }

  private OperatorProcess start(String name) throws IOException {
    return start(name, Map.of("QUORATE_LEASE_RETRY_PERIOD", "200ms"));
  }

  @Test
  void theHolderOfTheLeaseActsAndTheOtherStandsByReady() throws Exception {
    var one = start("one");
    await().until(() -> replicas.writesBy("one").size() > 3);
    var two = start("two");
    assertThat(replicas.holder()).contains("one");
    assertThat(replicas.get(two, "/readyz").body()).isEqualTo("[+]caches ok\n");
    assertThat(replicas.get(two, "/livez").statusCode()).isEqualTo(200);
    assertThat(replicas.get(one, "/metrics").body())
        .contains("quorate_leading 1")
        .contains("quorate_api_requests_total{code=\"200\",verb=\"patch\"}")
        .contains("quorate_api_requests_total{code=\"101\",verb=\"watch\"}")
        .contains("quorate_reconciles_total{result=\"success\"}");
    assertThat(replicas.get(two, "/metrics").body()).contains("quorate_leading 0");
    assertThat(replicas.reigns()).containsExactly("one");

    two.close();
    assertThat(replicas.holder()).as("who stands by leaves the lease alone").contains("one");
  }

  @Test
  void isNotAliveWhenTheLoopBesideTheClustersHangs() throws Exception {
    var hangs = new AtomicReference<Optional<String>>(Optional.empty());
    var backups =
        new LoopHealth() {
          @Override
          public Optional<String> stranded() {
            return hangs.get();
          }

          @Override
          public int strandedResources() {
            return 2;
          }
        };
    var one =
        replicas.start(
            "one",
            Map.of(),
            around -> RecordingLoop.factory().create(around).with(List.of(backups)));
    assertThat(replicas.get(one, "/livez").statusCode()).isEqualTo(200);

    hangs.set(Optional.of("ZookeeperBackup zoo/nightly was not reconciled for 1000 s"));
    var answer = replicas.get(one, "/livez");
    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.body())
        .isEqualTo("[-]watchdog ZookeeperBackup zoo/nightly was not reconciled for 1000 s\n");
    assertThat(replicas.get(one, "/metrics").body()).contains("quorate_watchdog_stranded 2");
  }

  /** Users, znodes, backups and schedules. */
  @Test
  void theRealOperatorHasTheHealthOfEveryLoop() throws Exception {
    var loops = new AtomicReference<OperatorProcess.Loop>();
    replicas.start(
        "one",
        Map.of(),
        around -> {
          loops.set(LoopWiring.assemble(around));
          return loops.get();
        });
    assertThat(loops.get().others()).hasSize(4);
  }

  @Test
  void aReplicaThatStopsGivesTheLeaseBackAndTheOtherGoesOn() throws Exception {
    var one = start("one");
    await().until(() -> !replicas.writesBy("one").isEmpty());
    start("two");
    one.close();
    await().until(() -> replicas.writesBy("two").size() > 3);
    assertThat(replicas.reigns()).containsExactly("one", "two");
    assertThat(replicas.lease().orElseThrow().getSpec().getLeaseTransitions()).isEqualTo(1);
  }

  @Test
  void nobodyHoldsTheLeaseAfterTheLastOneStopped() throws Exception {
    var one = start("one");
    await().until(() -> replicas.holder().isPresent());
    one.close();
    assertThat(replicas.lease()).isPresent();
    assertThat(replicas.holder()).isEmpty();
  }

  @Test
  void whoeverLosesTheLeaseStopsAtOnce() throws Exception {
    start("one");
    await().until(() -> replicas.writesBy("one").size() > 3);
    replicas
        .client
        .leases()
        .inNamespace("default")
        .withName("quorate")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"holderIdentity\":\"usurper\"}}");
    await().until(() -> !replicas.exits.isEmpty());
    int writes = replicas.writes().size();
    assertThat(replicas.exits)
        .containsExactly(new Exit(Exit.Code.LEASE_LOST, "the lease is held by usurper"));
    await().during(Duration.ofMillis(300)).until(() -> replicas.writes().size() == writes);
  }

  @Test
  void aHolderThatCannotRenewStopsActingBeforeItsLeaseRunsOut() throws Exception {
    start(
        "one",
        Map.of(
            "QUORATE_LEASE_DURATION", "3s",
            "QUORATE_LEASE_RENEW_DEADLINE", "1s",
            "QUORATE_LEASE_RETRY_PERIOD", "200ms"));
    await().until(() -> !replicas.writesBy("one").isEmpty());
    replicas
        .server
        .faults()
        .inject(r -> r.resource().equals("leases"), new Fault.Refuse(500, "InternalError", "no"));
    await().atMost(Duration.ofSeconds(3)).until(() -> !replicas.exits.isEmpty());
    assertThat(replicas.exits)
        .containsExactly(new Exit(Exit.Code.LEASE_LOST, "the lease could not be renewed for 1 s"));
    int writes = replicas.writes().size();
    await().during(Duration.ofMillis(300)).until(() -> replicas.writes().size() == writes);
  }

  @Test
  void aloneItNeedsNoLease() throws Exception {
    start("one", Map.of("QUORATE_LEADER_ELECTION", "false"));
    await().until(() -> replicas.writesBy("one").size() > 3);
    assertThat(replicas.lease()).isEmpty();
  }

  @Test
  void startsWhenTheApiServerCannotBeReachedYet() throws Exception {
    var refused =
        replicas
            .server
            .faults()
            .inject(r -> true, new Fault.Refuse(503, "ServiceUnavailable", "starting"));
    var starting = Thread.ofVirtual().start(() -> startQuietly("one"));
    await().until(() -> refused.hits() > 3);
    replicas.server.faults().clear();
    await().atMost(Duration.ofSeconds(20)).until(() -> !replicas.writesBy("one").isEmpty());
    starting.join();
    assertThat(replicas.exits).isEmpty();
  }

  private void startQuietly(String name) {
    try {
      start(name);
    } catch (IOException e) {
      replicas.exits.add(new Exit(Exit.Code.FAILED, e.getMessage()));
    }
  }
}
