package dev.quorate.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.facts.PodFacts;
import dev.quorate.facts.RepairMark;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.planner.repair.Damage;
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

/** When a member's data is set aside, when its volumes are made anew, and when nothing is. */
class RepairTest {
  private static final String CORRUPT = "java.lang.RuntimeException: Unable to run quorum server ";
  private static final Instant NOW = ObservedStates.NOW;
  private static final String POD = "uid-of-zk-2";
  private static final String OTHERS = " through [127.0.1.1:2181, 127.0.1.2:2181]";

  private final PlannedSteps steps = new PlannedSteps();

  private List<String> next(ObservedStates states) {
    return steps.next(Ensembles.three(), states);
  }

  private static ObservedStates corrupt() {
    return damaged(ObservedStates.healthy(3), 1, CORRUPT);
  }

  /** The third cannot start its server, and has tried often enough. */
  private static ObservedStates damaged(ObservedStates states, int code, String message) {
    return states.change(
        3, m -> m.crashed(new PodFacts.Exit(code, "Error", message), Damage.CRASHES));
  }

  private static ObservedStates marked(ObservedStates states, String pod, Instant at) {
    return states.change(3, m -> m.repair = Optional.of(new RepairMark(pod, at)));
  }

  private static ObservedStates left() {
    return marked(corrupt().committed(1, 2), POD, NOW);
  }

  private static ObservedStates unready(ObservedStates states, Duration since) {
    var then = Optional.of(NOW.minus(since));
    return states
        .change(2, m -> m.readySince = then)
        .change(
            3,
            m -> {
              m.unreadySince = then;
              m.runningSince = then;
            });
  }

  private Map<String, String> marks(ObservedStates states) {
    return steps.plan(Ensembles.three(), states).actions().stream()
        .filter(Action.AnnotateClaim.class::isInstance)
        .map(Action.AnnotateClaim.class::cast)
        .filter(a -> a.claim().equals("data-zk-2"))
        .map(Action.AnnotateClaim::annotations)
        .findFirst()
        .orElse(Map.of());
  }

  // ---- repair

  /** ZooKeeper's words are the same as for bad data, but other data would not find room either. */
  @Test
  void aFullDiskIsNoDamage() throws IOException {
    var words = Files.readString(Path.of("src/test/resources/last-words/no-space.txt"));
    assertThat(words).contains("Unable to run quorum server");
    var full = damaged(ObservedStates.healthy(3), 1, words);
    assertThat(marks(full)).doesNotContainKey(Labels.REPAIR);
    assertThat(next(full)).containsExactly("wait for CrashLoop zk-2");
  }

  @Test
  void firstWritesOntoTheClaimWhichPodHasTheDamage() {
    assertThat(next(corrupt())).isEmpty();
    assertThat(marks(corrupt()))
        .containsEntry(Labels.REPAIR, POD + " " + NOW)
        .containsKeys(Labels.FORMED, Labels.MEMBERS);
  }

  @Test
  void thenTheMemberLeaves() {
    assertThat(next(marked(corrupt(), POD, NOW))).containsExactly("leave [3]" + OTHERS);
  }

  @Test
  void thenItsPodGoesAndTheListDoesNotNameIt() {
    assertThat(next(left())).containsExactly("delete zk-2");
    assertThat(steps.listed()).containsExactly("1 participant", "2 participant");
  }

  @Test
  void inTheNextPodItJoinsLikeAnyOther() {
    var again = marked(left(), "uid of the pod before", NOW);
    assertThat(next(again.creating(3))).containsExactly("wait for AddingMember zk-2");
    assertThat(next(again.synced(3)).getFirst()).startsWith("join server.3=");
  }

  /** It follows again, as the one whose data is not to be believed. */
  @Test
  void doesNotListItBeforeItsPodIsGone() {
    assertThat(next(left().synced(3))).containsExactly("delete zk-2");
    assertThat(steps.listed()).containsExactly("1 participant", "2 participant");
  }

  @Test
  void whatIsRecordedOfTheRepairOutlivesIt() {
    var joined = marked(ObservedStates.healthy(3).emptyClaim(3), "uid of the pod before", NOW);
    assertThat(marks(joined)).containsEntry(Labels.REPAIR, "uid of the pod before " + NOW);
  }

  @Test
  void leavesAMemberAloneThatRecoversByItself() {
    var recovered = marked(ObservedStates.healthy(3), POD, NOW);
    assertThat(next(recovered)).isEmpty();
  }

  @Test
  void doesNotRepairAMemberTwiceInAnHour() {
    var before = "uid of the pod before";
    assertThat(next(marked(corrupt(), before, NOW.minus(Duration.ofMinutes(59)))))
        .containsExactly("wait for RepairFailed zk-2");
    assertThat(marks(marked(corrupt(), before, NOW.minus(Duration.ofMinutes(61)))))
        .containsEntry(Labels.REPAIR, POD + " " + NOW);
  }

  /** Without it, the command would delete the volumes of a namesake in the current namespace. */
  @Test
  void theCommandThatReplacesAMemberNamesItsNamespace() {
    var again = marked(corrupt(), "uid-of-an-earlier-pod", NOW.minus(Duration.ofMinutes(59)));
    assertThat(steps.plan(Ensembles.three(), again).blockers().getFirst().message())
        .endsWith("kubectl annotate pod zk-2 -n ns zookeeper.quorate.dev/replace=true");
  }

  @Test
  void repairsNobodyWhileAnotherVoterIsAway() {
    var five = Ensembles.of(5).build();
    var two = damaged(ObservedStates.healthy(5), 1, CORRUPT).unreachable(5);
    assertThat(steps.next(five, two)).allMatch(step -> step.startsWith("wait for "));
    assertThat(marks(two)).doesNotContainKey(Labels.REPAIR);
    var twice = damaged(ObservedStates.healthy(5), 1, CORRUPT).crashLooping(4, 1, 9);
    assertThat(steps.next(five, twice)).allMatch(step -> step.startsWith("wait for "));
  }

  @Test
  void repairsNobodyWithoutAQuorum() {
    var states = corrupt().electing(1).electing(2);
    assertThat(next(states)).allMatch(step -> step.startsWith("wait for "));
    assertThat(marks(states)).doesNotContainKey(Labels.REPAIR);
  }

  @ParameterizedTest
  @CsvSource({
    "41, refused: the volume at /data belongs to server.2",
    "1, java.lang.RuntimeException: Unable to run quorum server",
    "1, 'java.io.IOException: The accepted epoch, 2 is less than the current epoch, 3'",
    "10, 'java.io.IOException: The current epoch, 2, is older than the last zxid, 12884901890'",
  })
  void dataThatStopsTheServerIsRepaired(int code, String message) {
    assertThat(marks(damaged(ObservedStates.healthy(3), code, message))).containsKey(Labels.REPAIR);
  }

  @ParameterizedTest
  @CsvSource({
    "1, java.net.BindException: Address already in use",
    "3, Unable to access datadir",
    "10, java.io.IOException: No space left on device",
    "45, Unable to run quorum server",
    "137, Unable to run quorum server",
  })
  void otherDataIsNoRemedyForAnythingElse(int code, String message) {
    assertThat(marks(damaged(ObservedStates.healthy(3), code, message)))
        .doesNotContainKey(Labels.REPAIR);
  }

  @Test
  void oneThatFindsNoLeaderIsRepairedAfterTheDeadline() {
    var deadline = Duration.ofSeconds(Ensembles.three().rollout().progressDeadlineSeconds());
    var electing = ObservedStates.healthy(3).electing(3);
    assertThat(marks(unready(electing, deadline))).doesNotContainKey(Labels.REPAIR);
    assertThat(marks(unready(electing, deadline.plusSeconds(1)))).containsKey(Labels.REPAIR);
  }

  /** Its data has a node that was written while jute.maxbuffer was larger. */
  @Test
  void dataThatASettingKeepsFromBeingReadIsNoDamage() throws IOException {
    var words = Files.readString(Path.of("src/test/resources/last-words/node-too-large.txt"));
    assertThat(words).contains("Unable to run quorum server");
    var lowered = damaged(ObservedStates.healthy(3), 1, words);
    assertThat(marks(lowered)).doesNotContainKey(Labels.REPAIR);
    assertThat(next(lowered)).containsExactly("wait for CrashLoop zk-2");
  }

  /** The first one that was restarted with a new setting: it may be that which keeps it away. */
  @Test
  void oneThatFindsNoLeaderWithASettingOfItsOwnIsNotRepaired() {
    var three = Ensembles.three();
    var revision = PlannedSteps.revisions(three).voters();
    var first =
        unready(ObservedStates.healthy(3).electing(3), Duration.ofHours(1))
            .revision("gfr7t5bwxk")
            .revision(3, revision);
    assertThat(steps.planAsTheyRun(three, first).stage().reason())
        .isEqualTo(Reason.MEMBERS_NOT_READY);
    assertThat(steps.planAsTheyRun(three, first.revision(2, revision)).stage().reason())
        .isEqualTo(Reason.REPAIRING_MEMBER);
  }

  /** After an outage it was unready for long, and yet has had no time to follow anybody. */
  @Test
  void onlyTheTimeCountsInWhichItCouldHaveFoundALeader() {
    var hour = Duration.ofHours(1);
    var justNow = Optional.of(NOW.minusSeconds(10));
    var electing = ObservedStates.healthy(3).electing(3);
    assertThat(marks(unready(electing, hour).change(2, m -> m.readySince = justNow)))
        .doesNotContainKey(Labels.REPAIR);
    assertThat(marks(unready(electing, hour).change(2, m -> m.readySince = Optional.empty())))
        .doesNotContainKey(Labels.REPAIR);
    assertThat(marks(unready(electing, hour).change(3, m -> m.runningSince = justNow)))
        .doesNotContainKey(Labels.REPAIR);
    assertThat(marks(unready(electing, hour))).containsKey(Labels.REPAIR);
  }

  @Test
  void oneThatAnswersNobodyIsNotTouched() {
    var cutOff = unready(ObservedStates.healthy(3).unreachable(3), Duration.ofDays(1));
    assertThat(marks(cutOff)).doesNotContainKey(Labels.REPAIR);
  }

  // ---- replacement

  private static ObservedStates asked(int id) {
    return replaced(ObservedStates.healthy(3), id);
  }

  private static ObservedStates replaced(ObservedStates states, int id) {
    return states.change(id, m -> m.asked = new PodFacts.Asked(true, false));
  }

  @Test
  void oneThatIsReplacedLeavesAndThenGetsNewVolumes() {
    assertThat(next(asked(3))).containsExactly("leave [3]" + OTHERS);
    assertThat(next(asked(3).committed(1, 2)))
        .containsExactly("delete zk-2 and its volumes" + OTHERS);
  }

  /** The pod may be evicted before its member can be spared. */
  @Test
  void theWishIsRecordedOnTheVolumeUntilItIsTakenBackOrPointless() {
    assertThat(marks(asked(3).unreachable(1)))
        .containsEntry(Labels.REPLACE, POD)
        .containsKeys(Labels.FORMED, Labels.MEMBERS);

    assertThat(marks(replaced(wished(), 3))).as("nothing new").isEmpty();
    assertThat(marks(wished().podMissing(3))).as("nothing new").isEmpty();
    assertThat(marks(wished()))
        .containsKeys(Labels.FORMED, Labels.MEMBERS)
        .doesNotContainKey(Labels.REPLACE);
    assertThat(marks(replaced(wished(), 3).formedInStatus(false)))
        .as("the resource was made anew")
        .containsKey(Labels.FORMED)
        .doesNotContainKey(Labels.REPLACE);
  }

  /** Recorded, and its pod does not say so any more. */
  private static ObservedStates wished() {
    return ObservedStates.healthy(3).change(3, m -> m.wished = Optional.of("uid before"));
  }

  @Test
  void oneThatIsReplacedNeedNotRun() {
    assertThat(next(asked(3).pending(3, "volume node affinity conflict")))
        .containsExactly("leave [3]" + OTHERS);
  }

  @Test
  void aPersonMayReplaceWhatWasRepairedInVain() {
    var broken = marked(corrupt(), "uid of the pod before", NOW);
    assertThat(next(replaced(broken, 3))).containsExactly("leave [3]" + OTHERS);
  }

  @Test
  void replacesNobodyWhileAnotherVoterIsAway() {
    assertThat(next(asked(3).unreachable(2))).allMatch(step -> step.startsWith("wait for "));
    assertThat(next(asked(3).committed(1, 2).podNotReady(2).syncing(2)))
        .allMatch(step -> step.startsWith("wait for "));
  }

  /** From the moment in which its pod is gone until it has its vote. */
  @Test
  void replacesOneAfterTheOther() {
    var second = replaced(ObservedStates.healthy(3).leader(1).committed(1, 2), 2);
    assertThat(next(second.podMissing(3))).containsExactly("wait for AddingMember zk-2");
    assertThat(next(second.creating(3))).containsExactly("wait for AddingMember zk-2");
    assertThat(next(second.synced(3)).getFirst()).startsWith("join server.3=");
    assertThat(next(replaced(ObservedStates.healthy(3).leader(1), 2)).getFirst())
        .startsWith("leave [2]");
  }

  @Test
  void replacesTheLeaderLast() {
    var all = replaced(replaced(asked(1), 2), 3);
    assertThat(next(all.leader(1)).getFirst()).startsWith("leave [2] ");
    assertThat(next(replaced(asked(1), 2)).getFirst()).startsWith("leave [1] ");
  }

  /** Without the one that is replaced, the other had the only copy. */
  @Test
  void replacesNobodyWhileThereAreTwo() {
    var two = replaced(ObservedStates.healthy(2), 2);
    assertThat(next(two)).containsExactly("make 3 pods");
    assertThat(steps.next(Ensembles.of(1).build(), replaced(ObservedStates.healthy(2), 1)))
        .singleElement()
        .asString()
        .startsWith("leave [2] ");
  }

  @Test
  void doesNotThrowTheOnlyCopyAway() {
    Ensemble one = Ensembles.of(1).build();
    var alone = replaced(ObservedStates.healthy(1), 1);
    assertThat(steps.next(one, alone)).containsExactly("wait for ReplacingMember zk-0");
    assertThat(steps.plan(one, alone).stage().message())
        .contains("only copy of the data", "set spec.replicas to 3 first");
    assertThat(next(alone)).containsExactly("make 2 pods");
  }

  @Test
  void anObserverIsReplacedInTheSameWay() {
    var ensemble = Ensembles.of(3).observers(1).build();
    var states = ObservedStates.healthy(3).observerReplicas(1).synced(101).recordedClaim(101);
    assertThat(steps.next(ensemble, replaced(states, 101)).getFirst())
        .startsWith("delete zk-observer-0 and its volumes ");
  }

  /** Its pod has not been ready for long, and nobody knows how long its server has not been. */
  @Test
  void nobodysDataIsSetAsideForAnotherContainer() {
    var electing = unready(ObservedStates.healthy(3).electing(3), Duration.ofHours(1));
    assertThat(next(electing)).as("alone").doesNotContain("wait for MemberElecting zk-2");
    assertThat(next(electing.sidecarNotReady(3))).containsExactly("wait for MemberElecting zk-2");
  }
}
