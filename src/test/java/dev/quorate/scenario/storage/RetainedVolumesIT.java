package dev.quorate.scenario.storage;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.LiveMembers;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.EnsembleObjects;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members leave, and their volumes are retained with a stale dynamic configuration and stale data.
 * A member that returns on such a volume, even in a recreated cluster, must receive all writes that
 * were acknowledged since.
 */
@Tag("storage")
class RetainedVolumesIT extends EnsembleTestBase {

  @AutoClose private ClientLoad clients;

  @BeforeAll
  void scaleDownToOneAndKeepWriting() throws Exception {
    startEnsemble("kept-volumes", Manifests.ensemble(ZK, 3));
    clients = ClientLoad.start(liveMembers::addresses);
    cluster.await("writes on all three volumes", () -> clients.acknowledged() > 50);
    applyAndAwaitReady(Manifests.ensemble(ZK, 1));
    int acknowledgedBefore = clients.acknowledged();
    cluster.await(
        "writes that only one volume has", () -> clients.acknowledged() > acknowledgedBefore + 50);
  }

  @Test
  @Order(1)
  void pvcsOfRemovedMembersAreMarkedAsLeft() {
    cluster.await(() ->
        assertThat(pvcRecords())
            .isEqualTo(Map.of("data-zk-0", "formed", "data-zk-1", "left", "data-zk-2", "left")));
  }

  private SortedMap<String, String> pvcRecords() {
    SortedMap<String, String> pvcRecords = new TreeMap<>();
    for (var pvc :
        kubernetes
            .resources(PersistentVolumeClaim.class)
            .withLabels(Labels.clusterSelector(ZK))
            .list()
            .getItems()) {
      var annotations = pvc.getMetadata().getAnnotations();
      pvcRecords.put(
          pvc.getMetadata().getName(),
          List.of(Labels.FORMED, Labels.LEFT).stream()
              .filter(annotations::containsKey)
              .map(key -> key.substring(key.indexOf('/') + 1))
              .findFirst()
              .orElse("nothing"));
    }
    return pvcRecords;
  }

  @Test
  @Order(2)
  void recreatedClusterStartsFromMemberThatStayed() throws Exception {
    user.delete(ZK);
    assertThat(new EnsembleObjects(kubernetes, ZK).hasOnlyRetainedObjectsLeft()).isTrue();
    applyAndAwaitReady(Manifests.ensemble(ZK, 3));

    cluster.await(() -> {
      assertThat(liveMembers.voters()).containsExactly(1, 2, 3);
      assertThat(pvcRecords().values()).containsOnly("formed");
    });
    assertThat(liveMembers.startDecisions("zk-0").getLast())
        .startsWith("server.1 restarts as a member");
    assertThat(liveMembers.startDecisions("zk-1").getLast())
        .startsWith("server.2 joins as an observer");
    assertThat(liveMembers.startDecisions("zk-2").getLast())
        .startsWith("server.3 joins as an observer");
  }

  /**
   * Two volumes are lost. A user creates the PVC for the third one by hand, and it is bound later
   * than the others. The empty members are a majority.
   */
  @Test
  @Order(3)
  void emptyMembersDoNotVoteWhileUnrecordedVolumeHasData() throws Exception {
    int acknowledgedBefore = clients.acknowledged();
    cluster.await(
        "writes on all three volumes", () -> clients.acknowledged() > acknowledgedBefore + 20);
    user.delete(ZK);
    var first = setAside("data-zk-0");
    var second = setAside("data-zk-1");
    deletePvcs();
    var newLines = new NewLogLines(liveMembers, PODS);
    var volume = ManualPvc.create(kubernetes, "data-zk-0", first);
    user.apply(Manifests.ensemble(ZK, 3));
    for (var pod : EMPTY_PODS) {
      cluster.await(
          pod + " waits", () -> newLines.contains(pod, "waiting for every member to report"));
    }
    cluster.await(
        "what status says",
        () ->
            user.message(ZK, "Ready")
                .contains("until the operator knows whether the volumes of zk-0 contain data"));

    volume.bind();
    cluster.await("zk-0 has its data", () -> newLines.contains("zk-0", "restarts as a member"));
    for (var pod : EMPTY_PODS) {
      cluster.await(pod + " joins", () -> newLines.contains(pod, "joins as an observer"));
      assertThat(newLines.contains(pod, "bootstraps")).isFalse();
    }
    cluster.await("no quorum", () -> user.condition(ZK, "QuorumAvailable").startsWith("False"));

    memberFaultInjector.replaceOnVolume("zk-1", second);
    user.awaitReady(ZK);
    assertThat(newLines.contains("zk-1", "restarts as a member")).isTrue();
  }

  private static final List<String> PODS = List.of("zk-0", "zk-1", "zk-2");
  private static final List<String> EMPTY_PODS = List.of("zk-1", "zk-2");

  /** The lines that the given pods have logged since this object was created. */
  private record NewLogLines(LiveMembers liveMembers, Map<String, Integer> before) {
    NewLogLines(LiveMembers liveMembers, List<String> pods) {
      this(
          liveMembers,
          pods.stream().collect(toMap(pod -> pod, pod -> liveMembers.log(pod).size())));
    }

    boolean contains(String pod, String text) {
      return liveMembers.log(pod).stream()
          .skip(before.get(pod))
          .anyMatch(line -> line.contains(text));
    }
  }

  private Path setAside(String pvc) throws IOException {
    var disk = cluster.local().kubelet().volumeDirectory("default", pvc);
    return Files.move(disk, disk.resolveSibling("kept-" + pvc));
  }

  private void deletePvcs() {
    var pvcs = kubernetes.persistentVolumeClaims();
    cluster.await(
        "no claim is left, not even one that was made again for a pod that was just deleted",
        () -> {
          pvcs.delete();
          return pvcs.list().getItems().isEmpty();
        });
  }

  /**
   * If the resource is deleted before the operator has seen the first quorum, the PVCs record only
   * the voters that were allowed to bootstrap. The first member needs their votes.
   */
  @Test
  @Order(4)
  void clusterWithUnrecordedQuorumIsRecreatedWithFewerReplicas() {
    cluster.await(() -> assertThat(pvcRecords().values()).containsOnly("formed"));
    user.delete(ZK);
    for (String pod : PODS) {
      kubernetes
          .persistentVolumeClaims()
          .withName("data-" + pod)
          .edit(pvc ->
              pvc.edit().editMetadata().removeFromAnnotations(Labels.FORMED).endMetadata().build());
    }

    applyAndAwaitReady(Manifests.ensemble(ZK, 1));

    assertThat(liveMembers.voters()).containsExactly(1);
  }

  /** A cluster that is recreated on retained volumes becomes ready with its data. */
  @Test
  @Order(5)
  void noAcknowledgedWriteIsLost() throws Exception {
    int acknowledgedBefore = clients.acknowledged();
    cluster.await("writes again", () -> clients.acknowledged() > acknowledgedBefore + 20);
    var result = clients.stopAndVerify();
    assertThat(result.failures()).isEmpty();
    assertThat(result.lostWrites()).isEmpty();
    assertThat(result.staleReads()).isEmpty();
  }
}
