package dev.quorate.scenario.membership;

import static dev.quorate.scenario.membership.PravegaEnsemble.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.LiveMembers;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.UserShell;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/**
 * Adopts an ensemble of the Pravega operator, with its names, Services and volumes, while clients
 * use it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AdoptionIT {
  private static final String ADOPTED =
      Manifests.ensemble(NAME, 3, "adopt: {from: PravegaOperator}");

  private RunningCluster cluster;
  private ClusterUser user;
  private LiveMembers liveMembers;
  private PravegaEnsemble previous;
  private UserShell shell;
  private ClientLoad load;
  private SortedMap<String, String> identities;
  private List<String> podUids;
  private long epoch;

  @BeforeAll
  void startPravegaEnsemble() throws Exception {
    cluster = RunningCluster.withOperator("adoption");
    user = cluster.user();
    liveMembers = cluster.liveMembers(NAME);
    previous = new PravegaEnsemble(cluster);
    previous.createResourceAndObjects();
    previous.awaitServing();
    shell =
        UserShell.create(
            Files.createDirectories(Path.of("target", "scenarios", "adoption", "shell")),
            cluster.local().kubeconfig());
    identities = previous.pvcAndServiceUids();
    podUids = uids();
    load = ClientLoad.start(previous::addresses);
  }

  @AfterAll
  void tearDown() throws Exception {
    load.close();
    cluster.close();
  }

  private List<String> uids() {
    return previous.pods().stream().map(pod -> pod.getMetadata().getUid()).sorted().toList();
  }

  /** Where the machine allows PID namespaces, exec cannot see the servers and their settings. */
  @Test
  @Order(0)
  void adoptCheckDescribesTheEnsembleAndChangesNothing() throws Exception {
    cluster.await(() -> {
      var check = shell.run("kubectl zk adopt check zk");
      boolean isHidden = check.text().contains("no ZooKeeper process was found");
      assertThat(check.text())
          .contains(isHidden ? "may use SASL or TLS" : "can be adopted", "ACLs will be enforced")
          .doesNotContain("is not serving");
      assertThat(check.exitCode()).isEqualTo(isHidden ? 1 : 0);
    });
    assertThat(shell.run("kubectl zk adopt check zk --manifest").text())
        .contains("from: \"PravegaOperator\"", "replicas: 3", "size: \"1Gi\"");
    assertThat(previous.pvcsDeletableByPravega()).hasSize(3);
    assertThat(uids()).isEqualTo(podUids);
  }

  @Test
  @Order(1)
  void existingObjectsAreUntouchedWithoutSpecAdopt() {
    user.apply(Manifests.ensemble(NAME, 3));
    user.awaitCondition(NAME, "Ready", "False NameConflict");
    assertThat(previous.pvcsDeletableByPravega()).hasSize(3);
    assertThat(uids()).isEqualTo(podUids);
  }

  /** The volumes are protected before the user is asked to delete anything. */
  @Test
  @Order(2)
  void adoptionWaitsUntilPreviousOperatorReleasesEnsemble() {
    user.apply(ADOPTED);
    user.awaitCondition(NAME, "Ready", "False AdoptionHeld");
    assertThat(previous.pvcsDeletableByPravega()).isEmpty();
    cluster.awaitReconciles(3);
    assertThat(uids()).isEqualTo(podUids);
    assertThat(user.message(NAME, "Ready")).contains("--cascade=orphan");
  }

  /** The test runs the commands from the status message. */
  @Test
  @Order(3)
  void ensembleIsAdoptedInOneRollingRestart(TestReporter reporter) throws Exception {
    epoch = liveMembers.epochOf(previous.addresses());
    var start = Instant.now();
    String message = user.message(NAME, "Ready");
    shell.runOrFail(message.substring(message.indexOf("kubectl ")));

    cluster.await(() -> assertThat(uids()).hasSize(3).doesNotContainAnyElementsOf(podUids));
    user.awaitReady(NAME);

    reporter.publishEntry("adoption", load.formatTimings(start));
    assertThat(cluster.operatorRequests().evictedSince(start)).hasSize(3).doesNotHaveDuplicates();
    assertThat(liveMembers.epoch() - epoch).as("elections").isLessThanOrEqualTo(2);
    assertThat(previous.pvcAndServiceUids()).isEqualTo(identities);
    assertThat(liveMembers.voters()).containsExactly(1, 2, 3);
    assertThat(shell.runOrFail("kubectl get events"))
        .contains("Adopt")
        .doesNotContain("Secret was missing");
    for (var pod : liveMembers.pods()) {
      assertThat(liveMembers.startDecisions(pod))
          .singleElement()
          .asString()
          .contains("restarts as a member");
    }
  }

  /** The previous operator's resource is recreated, for example by GitOps. */
  @Test
  @Order(4)
  void previousOperatorCannotReclaimEnsemble() {
    var currentUids = uids();
    previous.createResourceAndObjects();
    assertThatThrownBy(previous::overwriteStatefulSet).hasMessageContaining("selector");
    cluster.awaitReconcilesWithoutWrites(3);
    assertThat(uids()).isEqualTo(currentUids);
    assertThat(user.isReady(NAME)).isTrue();
  }

  /** Without {@code spec.adopt}, the operator would treat all members as unmanaged. */
  @Test
  @Order(5)
  void removingSpecAdoptBlocksWithoutRestartingMembers() {
    var currentUids = uids();
    user.apply(Manifests.ensemble(NAME, 3));
    user.awaitCondition(NAME, "Ready", "False AdoptionHeld");
    user.apply(ADOPTED);
    user.awaitReady(NAME);
    assertThat(uids()).isEqualTo(currentUids);
  }

  @Test
  @Order(6)
  void noAcknowledgedWriteAndNoSessionIsLost(TestReporter reporter) throws Exception {
    load.assertGuaranteesKept(reporter);
  }

  /** The operator has saved the previous StatefulSet, and the leader restarts last. */
  @Test
  @Order(7)
  void adoptionCanBeRolledBack() throws Exception {
    previous.deleteResourceAndOrphanObjects();
    epoch = liveMembers.epoch();

    assertThat(shell.runOrFail("kubectl zk adopt rollback zk"))
        .containsSubsequence("Restart zk-", "Restart zk-", ", the leader");

    assertThat(previous.runsPravegaVersion()).isTrue();
    assertThat(liveMembers.epochOf(previous.addresses()) - epoch).as("elections").isEqualTo(1);
    previous.awaitServing();
    assertThat(load.stopAndVerify().lostWrites())
        .as("writes that a member does not have")
        .isEmpty();
    assertThat(previous.pvcAndServiceUids()).isEqualTo(identities);
  }
}
