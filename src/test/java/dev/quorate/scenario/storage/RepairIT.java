package dev.quorate.scenario.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Repairs members whose data is unusable, and replaces volumes on request, under client load. */
@Tag("storage")
class RepairIT extends EnsembleTestBase {

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("repair", Manifests.ensemble(ZK, 3));
    awaitWrites();
  }

  /**
   * Without a repair, an empty snapshot or a damaged epoch file would make the server exit at every
   * start.
   */
  @Test
  @Order(1)
  void corruptDataIsSetAsideAndCopiedAgain(TestReporter reporter) throws Exception {
    var victim = liveMembers.followers().getFirst();
    var before = liveMembers.awaitConfigVersion();
    long epoch = liveMembers.epoch();
    var volume = pvcUid(victim);

    damageData(victim, RepairIT::corrupt);

    awaitRejoined(victim, before, "RepairingMember");
    assertThat(pvcUid(victim)).isEqualTo(volume);
    assertThat(setAsideFolders(victim)).hasSize(1);
    assertThat(disk(victim).resolve(setAsideFolders(victim).getFirst()).resolve("version-2"))
        .isDirectoryContaining(f -> f.getFileName().toString().startsWith("snapshot."));
    assertThat(liveMembers.epoch()).as("no election").isEqualTo(epoch);
    reporter.publishEntry("events", String.join(", ", user.eventReasons(ZK)));
  }

  @Test
  @Order(2)
  void dataWithAnotherMembersIdIsSetAsideAndCopiedAgain() throws Exception {
    var victim = liveMembers.followers().getLast();
    var before = liveMembers.awaitConfigVersion();

    damageData(victim, version2 -> Files.writeString(version2.resolveSibling("myid"), "77\n"));

    awaitRejoined(victim, before, "RepairingMember");
    assertThat(disk(victim).resolve(setAsideFolders(victim).getLast()).resolve("myid"))
        .hasContent("77");
  }

  @Test
  @Order(3)
  void memberThatBreaksAgainRightAfterRepairNeedsManualAction() throws Exception {
    var victim = liveMembers.followers().getLast();
    var before = liveMembers.awaitConfigVersion();

    damageData(victim, version2 -> Files.writeString(version2.resolveSibling("myid"), "77\n"));

    user.awaitCondition(ZK, "Ready", "False RepairFailed");
    cluster.await(() ->
        assertThat(user.message(ZK, "Ready"))
            .contains("although the member was repaired at", "kubectl annotate pod " + victim));
    assertThat(liveMembers.awaitConfigVersion()).isEqualTo(before);

    user.annotatePod(victim, Labels.REPLACE, "true");
    awaitRejoined(victim, before, "ReplacingMember");
    assertThat(setAsideFolders(victim)).as("a new volume").isEmpty();
  }

  @Test
  @Order(4)
  void replacingLeaderCausesOneElection() {
    var victim = liveMembers.awaitLeader();
    var before = liveMembers.awaitConfigVersion();
    var volume = pvcUid(victim);
    long epoch = liveMembers.epoch();

    user.annotatePod(victim, Labels.REPLACE, "true");

    awaitRejoined(victim, before, "ReplacingMember");
    assertThat(pvcUid(victim)).isNotEqualTo(volume);
    assertThat(liveMembers.epoch()).as("one election").isEqualTo(epoch + 1);
  }

  /**
   * A drain may evict the pod, and with it the annotation, before the quorum can spare the member.
   */
  @Test
  @Order(5)
  void replaceRequestSurvivesPodDeletionAndRunsOnce(TestReporter reporter) throws Exception {
    // Check and stop the client load now, because two members are unavailable in this test.
    assertNoAcknowledgedWriteOrSessionLost(reporter);
    var followers = liveMembers.followers();
    var victim = followers.getFirst();
    var other = followers.getLast();
    var before = liveMembers.awaitConfigVersion();
    var volume = pvcUid(victim);
    memberFaultInjector.suspendDns(other);
    liveMembers.kill(List.of(other));
    cluster.await("two members", () -> !liveMembers.mode(other).equals("follower"));

    user.annotatePod(victim, Labels.REPLACE, "true");
    cluster.await(
        "the wish on the volume",
        () -> pvc(victim).getMetadata().getAnnotations().containsKey(Labels.REPLACE));
    assertThat(liveMembers.awaitConfigVersion()).isEqualTo(before);
    kubernetes.pods().withName(victim).delete();
    memberFaultInjector.resumeDns(other);

    awaitRejoined(victim, before, "ReplacingMember");
    var newVolume = pvcUid(victim);
    assertThat(newVolume).isNotEqualTo(volume);
    cluster.awaitReconciles(5);
    assertThat(pvcUid(victim)).isEqualTo(newVolume);
    assertThat(pvc(victim).getMetadata().getAnnotations()).doesNotContainKey(Labels.REPLACE);
  }

  private interface DataDamage {
    void applyTo(Path version2) throws IOException;
  }

  /** Suspends the member's DNS name so that it does not start before its data is damaged. */
  private void damageData(String pod, DataDamage damage) throws IOException {
    memberFaultInjector.suspendDns(pod);
    liveMembers.kill(List.of(pod));
    damage.applyTo(disk(pod).resolve("version-2"));
    memberFaultInjector.resumeDns(pod);
  }

  private static void corrupt(Path version2) throws IOException {
    try (var files = Files.list(version2)) {
      for (var file :
          files.filter(f -> f.getFileName().toString().matches("(snapshot|log)\\..*")).toList()) {
        Files.write(file, new byte[] {1, 2, 3});
      }
    }
  }

  /** The member leaves the dynamic configuration and joins again, which creates two versions. */
  private void awaitRejoined(String pod, String before, String reason) {
    cluster.await(
        pod + " leaves and joins",
        () ->
            liveMembers.configVersion().filter(version -> !version.equals(before)).isPresent()
                && liveMembers.voters().equals(List.of(1, 2, 3))
                && liveMembers.mode(pod).equals("follower")
                && user.isReady(ZK));
    user.awaitEvents(ZK, reason);
    if (load != null) {
      awaitWrites();
    }
  }

  private Path disk(String pod) {
    return cluster.local().kubelet().volumeDirectory("default", "data-" + pod);
  }

  private List<String> setAsideFolders(String pod) {
    return Stream.of(Optional.ofNullable(disk(pod).toFile().list()).orElseThrow())
        .filter(name -> name.startsWith("set-aside-"))
        .sorted()
        .toList();
  }

  private String pvcUid(String pod) {
    return pvc(pod).getMetadata().getUid();
  }

  private PersistentVolumeClaim pvc(String pod) {
    var pvcs = kubernetes.persistentVolumeClaims();
    return pvcs.withName("data-" + pod).get();
  }
}
