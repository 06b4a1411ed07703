package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.repair.DataDamageCheck;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when a member's data is set aside, when its volumes are replaced, and when neither happens.
 */
class RepairTest {
  private static final String CORRUPT = "java.lang.RuntimeException: Unable to run quorum server ";
  private static final Instant NOW = ObservedStates.NOW;
  private static final String POD = "uid-of-zk-2";
  private static final String OTHERS = " through [127.0.1.1:2181, 127.0.1.2:2181]";

  private final PlannerFixture steps = new PlannerFixture();

  private List<String> next(ObservedStates states) {
    return steps.nextSteps(Ensembles.three(), states);
  }

  private static ObservedStates corrupt() {
    return damaged(ObservedStates.healthy(3), 1, CORRUPT);
  }

  /** Makes the third member crash often enough to count as damaged. */
  private static ObservedStates damaged(ObservedStates states, int code, String message) {
    return states.change(
        3,
        m ->
            m.setCrashLooping(
                new PodFacts.Exit(code, "Error", message), DataDamageCheck.MIN_CRASHES));
  }

  private static ObservedStates marked(ObservedStates states, String pod, Instant at) {
    return states.change(3, m -> m.repair = Optional.of(new RepairMark(pod, at)));
  }

  private static ObservedStates left() {
    return marked(corrupt().committed(1, 2), POD, NOW);
  }

  private static ObservedStates unready(ObservedStates states, int id, Duration since) {
    var then = Optional.of(NOW.minus(since));
    return states
        .podCreatedAt(2, then.orElseThrow())
        .change(2, m -> m.readySince = then)
        .change(
            id,
            m -> {
              m.unreadySince = then;
              m.runningSince = then;
            });
  }

  private static ObservedStates electingObserver(Duration since) {
    return unready(ObserversTest.threeVotersAndTwoObservers().electing(101), 101, since);
  }

  private boolean repairsObserver(ObservedStates states) {
    return steps.plan(Ensembles.of(3).observers(2).build(), states).stage().reason()
        == Reason.REPAIRING_MEMBER;
  }

  private Map<String, String> pvcAnnotations(ObservedStates states) {
    return steps.plan(Ensembles.three(), states).actions().stream()
        .filter(Action.AnnotatePvc.class::isInstance)
        .map(Action.AnnotatePvc.class::cast)
        .filter(a -> a.pvc().equals("data-zk-2"))
        .map(Action.AnnotatePvc::annotations)
        .findFirst()
        .orElse(Map.of());
  }

  // Repair

  /**
   * ZooKeeper logs the same message as for bad data, but new data would not fit on the disk either.
   */
  @Test
  void fullDiskIsNotDataDamage() throws IOException {
    var message = Files.readString(Path.of("src/test/resources/last-words/no-space.txt"));
    assertThat(message).contains("Unable to run quorum server");
    var full = damaged(ObservedStates.healthy(3), 1, message);
    assertThat(pvcAnnotations(full)).doesNotContainKey(Labels.REPAIR);
    assertThat(next(full)).containsExactly("wait for CrashLoop zk-2");
  }

  @Test
  void repairFirstMarksTheDamagedPodOnThePvc() {
    assertThat(next(corrupt())).isEmpty();
    assertThat(pvcAnnotations(corrupt()))
        .containsEntry(Labels.REPAIR, POD + " " + NOW)
        .containsKeys(Labels.FORMED, Labels.MEMBERS);
  }

  @Test
  void earlierCrashesAreNoEvidenceAgainstARunningServer() {
    var loading =
        corrupt().change(3, m -> m.container = new PodFacts.ContainerState.Running(false));
    assertThat(pvcAnnotations(loading)).doesNotContainKey(Labels.REPAIR);
  }

  @Test
  void onlyTheLatestExitIsEvidenceOfDamage() {
    assertThat(pvcAnnotations(exited(corrupt(), new PodFacts.Exit(137, "OOMKilled", ""))))
        .doesNotContainKey(Labels.REPAIR);
    assertThat(pvcAnnotations(exited(corrupt(), new PodFacts.Exit(1, "Error", CORRUPT))))
        .containsKey(Labels.REPAIR);
  }

  private static ObservedStates exited(ObservedStates states, PodFacts.Exit exit) {
    return states.change(3, m -> m.container = new PodFacts.ContainerState.Terminated(exit));
  }

  @Test
  void markedMemberIsRemovedFromTheConfiguration() {
    assertThat(next(marked(corrupt(), POD, NOW))).containsExactly("leave [3]" + OTHERS);
  }

  @Test
  void podOfTheRemovedMemberIsDeleted() {
    assertThat(next(left())).containsExactly("delete zk-2");
    assertThat(steps.configuredServers()).containsExactly("1 participant", "2 participant");
  }

  @Test
  void repairedMemberRejoinsFromItsNewPod() {
    var again = marked(left(), "uid of the pod before", NOW);
    assertThat(next(again.creating(3))).containsExactly("wait for AddingMember zk-2");
    assertThat(next(again.synced(3)).getFirst()).startsWith("join server.3=");
  }

  /** The member follows the leader again, but still with the data that cannot be trusted. */
  @Test
  void markedMemberDoesNotRejoinFromItsOldPod() {
    assertThat(next(left().synced(3))).containsExactly("delete zk-2");
    assertThat(steps.configuredServers()).containsExactly("1 participant", "2 participant");
  }

  @Test
  void repairMarkIsKeptAfterTheRepair() {
    var joined = marked(ObservedStates.healthy(3).emptyPvc(3), "uid of the pod before", NOW);
    assertThat(pvcAnnotations(joined)).containsEntry(Labels.REPAIR, "uid of the pod before " + NOW);
  }

  @Test
  void memberThatRecoversIsNotRepaired() {
    var recovered = marked(ObservedStates.healthy(3), POD, NOW);
    assertThat(next(recovered)).isEmpty();
  }

  @Test
  void doesNotRepairAMemberTwiceInAnHour() {
    var before = "uid of the pod before";
    assertThat(next(marked(corrupt(), before, NOW.minus(Duration.ofMinutes(59)))))
        .containsExactly("wait for RepairFailed zk-2");
    assertThat(pvcAnnotations(marked(corrupt(), before, NOW.minus(Duration.ofMinutes(61)))))
        .containsEntry(Labels.REPAIR, POD + " " + NOW);
  }

  /**
   * Without the namespace, the command would delete the volumes of a pod with the same name in the
   * current one.
   */
  @Test
  void suggestedReplaceCommandIncludesTheNamespace() {
    var again = marked(corrupt(), "uid-of-an-earlier-pod", NOW.minus(Duration.ofMinutes(59)));
    assertThat(steps.plan(Ensembles.three(), again).blockers().getFirst().message())
        .endsWith("kubectl annotate pod zk-2 -n ns --overwrite zookeeper.quorate.dev/replace=true");
  }

  @Test
  void repairWaitsWhileAnotherVoterIsDown() {
    var five = Ensembles.of(5).build();
    var two = damaged(ObservedStates.healthy(5), 1, CORRUPT).unreachable(5);
    assertThat(steps.nextSteps(five, two)).allMatch(step -> step.startsWith("wait for "));
    assertThat(pvcAnnotations(two)).doesNotContainKey(Labels.REPAIR);
    var twice = damaged(ObservedStates.healthy(5), 1, CORRUPT).crashLooping(4, 1, 9);
    assertThat(steps.nextSteps(five, twice)).allMatch(step -> step.startsWith("wait for "));
  }

  @Test
  void repairWaitsWithoutAQuorum() {
    var states = corrupt().electing(1).electing(2);
    assertThat(next(states)).allMatch(step -> step.startsWith("wait for "));
    assertThat(pvcAnnotations(states)).doesNotContainKey(Labels.REPAIR);
  }

  @ParameterizedTest
  @CsvSource({
    "41, refused: the volume at /data belongs to server.2",
    "1, java.lang.RuntimeException: Unable to run quorum server",
    "1, 'java.io.IOException: The accepted epoch, 2 is less than the current epoch, 3'",
    "10, 'java.io.IOException: The current epoch, 2, is older than the last zxid, 12884901890'",
  })
  void dataThatStopsTheServerIsRepaired(int code, String message) {
    assertThat(pvcAnnotations(damaged(ObservedStates.healthy(3), code, message)))
        .containsKey(Labels.REPAIR);
  }

  @ParameterizedTest
  @CsvSource({
    "1, java.net.BindException: Address already in use",
    "3, Unable to access datadir",
    "10, java.io.IOException: No space left on device",
    "45, Unable to run quorum server",
    "137, Unable to run quorum server",
  })
  void crashesUnrelatedToDataAreNotRepaired(int code, String message) {
    assertThat(pvcAnnotations(damaged(ObservedStates.healthy(3), code, message)))
        .doesNotContainKey(Labels.REPAIR);
  }

  @Test
  void observerThatFindsNoLeaderIsRepairedAfterTheDeadline() {
    var deadline = Duration.ofSeconds(Ensembles.three().rollout().progressDeadlineSeconds());
    assertThat(repairsObserver(electingObserver(deadline))).isFalse();
    assertThat(repairsObserver(electingObserver(deadline.plusSeconds(1)))).isTrue();
  }

  /** The data has a znode that was written while jute.maxbuffer was larger. */
  @Test
  void oversizedZnodeIsNotDataDamage() throws IOException {
    var message = Files.readString(Path.of("src/test/resources/last-words/node-too-large.txt"));
    assertThat(message).contains("Unable to run quorum server");
    var lowered = damaged(ObservedStates.healthy(3), 1, message);
    assertThat(pvcAnnotations(lowered)).doesNotContainKey(Labels.REPAIR);
    assertThat(next(lowered)).containsExactly("wait for CrashLoop zk-2");
  }

  /** It may be cut off from only the leader, and is then needed to elect the next one. */
  @Test
  void voterThatFindsNoLeaderKeepsItsVoteAndData() {
    var electing = unready(ObservedStates.healthy(3).electing(3), 3, Duration.ofDays(1));
    assertThat(next(electing)).containsExactly("wait for MemberElecting zk-2");
    assertThat(next(withReplaceRequest(electing, 3))).containsExactly("leave [3]" + OTHERS);
  }

  /**
   * After an outage, a member has been unready for a long time but has had no chance to follow a
   * leader.
   */
  @Test
  void deadlineCountsOnlyTheTimeWithALeader() {
    var hour = Duration.ofHours(1);
    var justNow = Optional.of(NOW.minusSeconds(10));
    assertThat(repairsObserver(electingObserver(hour).change(2, m -> m.readySince = justNow)))
        .isFalse();
    assertThat(
            repairsObserver(electingObserver(hour).change(2, m -> m.readySince = Optional.empty())))
        .isFalse();
    assertThat(repairsObserver(electingObserver(hour).change(101, m -> m.runningSince = justNow)))
        .isFalse();
    assertThat(repairsObserver(electingObserver(hour))).isTrue();
  }

  @Test
  void unreachableObserverIsNotRepaired() {
    var cutOff = ObserversTest.threeVotersAndTwoObservers().unreachable(101);
    assertThat(repairsObserver(unready(cutOff, 101, Duration.ofDays(1)))).isFalse();
  }

  // Replacement

  private static ObservedStates healthyWithReplaceRequest(int id) {
    return withReplaceRequest(ObservedStates.healthy(3), id);
  }

  private static ObservedStates withReplaceRequest(ObservedStates states, int id) {
    return states.change(id, m -> m.requests = new PodFacts.UserRequests(true, false));
  }

  @Test
  void replacedMemberLeavesAndThenGetsNewVolumes() {
    assertThat(next(healthyWithReplaceRequest(3))).containsExactly("leave [3]" + OTHERS);
    assertThat(next(healthyWithReplaceRequest(3).committed(1, 2)))
        .containsExactly("delete zk-2 and its volumes" + OTHERS);
  }

  /** The pod may be evicted before the ensemble can do without its member. */
  @Test
  void replaceRequestStaysOnThePvcUntilWithdrawnOrObsolete() {
    assertThat(pvcAnnotations(healthyWithReplaceRequest(3).unreachable(1)))
        .containsEntry(Labels.REPLACE, POD)
        .containsKeys(Labels.FORMED, Labels.MEMBERS);

    assertThat(pvcAnnotations(withReplaceRequest(withRecordedReplaceRequest(), 3)))
        .as("nothing new")
        .isEmpty();
    assertThat(pvcAnnotations(withRecordedReplaceRequest().podMissing(3)))
        .as("nothing new")
        .isEmpty();
    assertThat(pvcAnnotations(withRecordedReplaceRequest()))
        .containsKeys(Labels.FORMED, Labels.MEMBERS)
        .doesNotContainKey(Labels.REPLACE);
    assertThat(
            pvcAnnotations(
                withReplaceRequest(withRecordedReplaceRequest(), 3).formedInStatus(false)))
        .as("the resource was made anew")
        .containsKey(Labels.FORMED)
        .doesNotContainKey(Labels.REPLACE);
  }

  /** The request is recorded on the PVC, but the pod no longer has the annotation. */
  private static ObservedStates withRecordedReplaceRequest() {
    return ObservedStates.healthy(3)
        .change(3, m -> m.replaceRequestedOnPodUid = Optional.of("uid before"));
  }

  @Test
  void pendingMemberCanBeReplaced() {
    assertThat(next(healthyWithReplaceRequest(3).pending(3, "volume node affinity conflict")))
        .containsExactly("leave [3]" + OTHERS);
  }

  @Test
  void memberCanBeReplacedAfterAFailedRepair() {
    var broken = marked(corrupt(), "uid of the pod before", NOW);
    assertThat(next(withReplaceRequest(broken, 3))).containsExactly("leave [3]" + OTHERS);
  }

  @Test
  void replacementWaitsWhileAnotherVoterIsDown() {
    assertThat(next(healthyWithReplaceRequest(3).unreachable(2)))
        .allMatch(step -> step.startsWith("wait for "));
    assertThat(next(healthyWithReplaceRequest(3).committed(1, 2).podNotReady(2).syncing(2)))
        .allMatch(step -> step.startsWith("wait for "));
  }

  /**
   * The next replacement waits from the deletion of the previous pod until that member has its
   * vote.
   */
  @Test
  void replacesOneMemberAtATime() {
    var second = withReplaceRequest(ObservedStates.healthy(3).leader(1).committed(1, 2), 2);
    assertThat(next(second.podMissing(3))).containsExactly("wait for AddingMember zk-2");
    assertThat(next(second.creating(3))).containsExactly("wait for AddingMember zk-2");
    assertThat(next(second.synced(3)).getFirst()).startsWith("join server.3=");
    assertThat(next(withReplaceRequest(ObservedStates.healthy(3).leader(1), 2)).getFirst())
        .startsWith("leave [2]");
  }

  @Test
  void replacesTheLeaderLast() {
    var all = withReplaceRequest(withReplaceRequest(healthyWithReplaceRequest(1), 2), 3);
    assertThat(next(all.leader(1)).getFirst()).startsWith("leave [2] ");
    assertThat(next(withReplaceRequest(healthyWithReplaceRequest(1), 2)).getFirst())
        .startsWith("leave [1] ");
  }

  /** Without the replaced member, the other voter would have the only copy of the data. */
  @Test
  void replacementWaitsWhileThereAreTwoVoters() {
    var two = withReplaceRequest(ObservedStates.healthy(2), 2);
    assertThat(next(two)).containsExactly("make 3 pods");
    assertThat(
            steps.nextSteps(
                Ensembles.of(1).build(), withReplaceRequest(ObservedStates.healthy(2), 1)))
        .singleElement()
        .asString()
        .startsWith("leave [2] ");
  }

  @Test
  void onlyVoterIsNotReplaced() {
    Ensemble one = Ensembles.of(1).build();
    var alone = withReplaceRequest(ObservedStates.healthy(1), 1);
    assertThat(steps.nextSteps(one, alone)).containsExactly("wait for ReplacingMember zk-0");
    assertThat(steps.plan(one, alone).stage().message())
        .contains("only copy of the data", "set spec.replicas to 3 first");
    assertThat(next(alone)).containsExactly("make 3 pods");
  }

  @Test
  void observerIsReplacedLikeAVoter() {
    var ensemble = Ensembles.of(3).observers(1).build();
    var states = ObservedStates.healthy(3).observerReplicas(1).synced(101).pvcWithFormedRecord(101);
    assertThat(steps.nextSteps(ensemble, withReplaceRequest(states, 101)).getFirst())
        .startsWith("delete zk-observer-0 and its volumes ");
  }

  /**
   * The pod has been unready for a long time, but it is unknown for how long the server has been.
   */
  @Test
  void unreadySidecarDoesNotTriggerARepair() {
    assertThat(repairsObserver(electingObserver(Duration.ofHours(1)).sidecarNotReady(101)))
        .isFalse();
  }
}
