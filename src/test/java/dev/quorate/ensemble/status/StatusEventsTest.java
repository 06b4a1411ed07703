package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.healthy;
import static dev.quorate.testing.ObservedStates.justCreated;
import static dev.quorate.testing.ObservedStates.starting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusEventsTest {
  private static final Violation FOUR = new Violation("spec.replicas", "4 is even", "write 3 or 5");
  private static final Violation TWO = new Violation("spec.replicas", "2 is even", "write 1 or 3");

  private static ReconcileSequence serving() {
    return ReconcileSequence.startingAfter(ReconcileSummaries.threeVoters(healthy(3)));
  }

  @Test
  void formingEnsembleReportsCreationElectionAndFormation() {
    var sequence =
        new ReconcileSequence()
            .reconcile(justCreated(3))
            .reconcile(starting(3))
            .reconcile(starting(3).electing())
            .reconcile(healthy(3).withoutFormedRecord())
            .reconcile(healthy(3));

    assertThat(sequence.events())
        .containsExactly(
            "Normal CreatingEnsemble : Creating an ensemble of 3 members",
            "Normal LeaderElected zk-1: zk-1 is the leader; 3 of 3 voters synced, majority is 2,"
                + " may lose 1",
            "Normal EnsembleFormed : The first quorum has formed, with configuration version 100000000");
  }

  @Test
  void firstSyncOfMemberIsNotReportedAsRecovery() {
    var sequence =
        new ReconcileSequence()
            .reconcile(starting(3))
            .reconcile(starting(3).electing())
            .reconcile(healthy(3).withoutFormedRecord().electing(1))
            .reconcile(healthy(3).emptyPvc(1).syncing(1))
            .reconcile(healthy(3).emptyPvc(1))
            .reconcile(healthy(3));

    assertThat(sequence.headlines())
        .containsExactly(
            "Normal CreatingEnsemble", "Normal LeaderElected zk-1", "Normal EnsembleFormed");
  }

  /**
   * On a slow machine, a reconciliation can see the first leader before its followers have synced.
   */
  @Test
  void quorumLossIsNotReportedBeforeEnsembleHasFormed() {
    var sequence =
        new ReconcileSequence()
            .reconcile(justCreated(3))
            .reconcile(starting(3).electing())
            .reconcile(healthy(3).withoutFormedRecord().syncing(1).syncing(3))
            .reconcile(healthy(3).withoutFormedRecord())
            .reconcile(healthy(3));

    assertThat(sequence.headlines())
        .containsExactly("Normal CreatingEnsemble", "Normal EnsembleFormed");
  }

  @Test
  void firstStatusOfExistingEnsembleCausesNoEvents() {
    assertThat(new ReconcileSequence().reconcile(healthy(3)).events()).isEmpty();
    assertThat(new ReconcileSequence().reconcile(healthy(3).electing()).events()).isEmpty();
    assertThat(new ReconcileSequence().reconcile(healthy(3).podMissing(1).podMissing(2)).events())
        .isEmpty();
  }

  @Test
  void steadyStateCausesNoEvents() {
    var sequence = serving();
    for (int pass = 0; pass < 10; pass++) {
      sequence.reconcile(healthy(3)).editSpec();
    }
    assertThat(sequence.events()).isEmpty();
  }

  @Test
  void followerLossAndRecoveryAreEachReportedOnce() {
    var sequence =
        serving()
            .reconcile(healthy(3).unreachable(1))
            .reconcile(healthy(3).unreachable(1))
            .reconcile(healthy(3).electing(1))
            .reconcile(healthy(3).syncing(1))
            .reconcile(healthy(3))
            .reconcile(healthy(3));

    assertThat(sequence.headlines())
        .containsExactly("Warning MemberUnreachable zk-0", "Normal MemberRecovered zk-0");
  }

  @Test
  void leaderFailureIsReportedAsOneElectionAndOneLostMember() {
    var sequence =
        serving()
            .reconcile(healthy(3).electing().unreachable(2))
            .reconcile(healthy(3).leader(3).electing(2))
            .reconcile(healthy(3).leader(3).syncing(2))
            .reconcile(healthy(3).leader(3));

    assertThat(sequence.headlines())
        .containsExactly(
            "Warning NoLeader",
            "Warning MemberUnreachable zk-1",
            "Normal LeaderElected zk-2",
            "Normal QuorumRestored",
            "Normal MemberRecovered zk-1");
  }

  @Test
  void electionBetweenReconciliationsIsReportedAsLeaderChange() {
    assertThat(serving().reconcile(healthy(3).leader(3)).events())
        .containsExactly(
            "Normal LeaderChanged zk-2: The previous leader was zk-1; zk-2 is the leader; 3 of 3"
                + " voters synced, majority is 2, may lose 1");
  }

  @Test
  void quorumLossAndRestorationAreReported() {
    var down = healthy(3).electing(1).podMissing(2).podMissing(3);
    var sequence =
        serving().reconcile(down).reconcile(down).reconcile(healthy(3)).reconcile(healthy(3));

    assertThat(sequence.headlines())
        .containsExactly(
            "Warning QuorumLost",
            "Warning PodMissing zk-1",
            "Warning PodMissing zk-2",
            "Normal LeaderElected zk-1",
            "Normal QuorumRestored");
  }

  /** As far as the operator knows, the ensemble served the whole time. */
  @Test
  void noElectionIsReportedWhenOnlyTheOperatorLostContact() {
    var unobserved =
        healthy(3).readyButUnreachable(1).readyButUnreachable(2).readyButUnreachable(3);

    assertThat(serving().reconcile(unobserved).reconcile(healthy(3)).headlines())
        .contains("Warning QuorumUnknown", "Normal QuorumRestored")
        .noneMatch(h -> h.contains("Leader"));
  }

  @Test
  void staleFollowerCountDoesNotRestoreTheQuorum() {
    var onlyLeader =
        healthy(3).leader(1).readyButUnreachable(2).readyButUnreachable(3).externalSynced(2);

    assertThat(serving().reconcile(healthy(3).electing()).reconcile(onlyLeader).headlines())
        .doesNotContain("Normal QuorumRestored");
  }

  @Test
  void imagePullFailureIsReportedOnceWithItsCause() {
    var sequence =
        ReconcileSequence.startingAfter(ReconcileSummaries.threeVoters(starting(3)))
            .reconcile(starting(3).imageUnavailable(3, "not found"))
            .reconcile(starting(3).imageUnavailable(3, "not found"));

    assertThat(sequence.events())
        .containsExactly(
            "Warning ImageUnavailable zk-2: zk-2: the image cannot be pulled (ImagePullBackOff):"
                + " not found");
  }

  @Test
  void wipedDiskIsReported() {
    var wiped = healthy(3).electing(3).exited(3, 47);

    assertThat(
            serving()
                .reconcile(healthy(3).podMissing(3))
                .reconcile(wiped)
                .reconcile(healthy(3))
                .headlines())
        .containsExactly(
            "Warning PodMissing zk-2", "Warning DiskWiped zk-2", "Normal MemberRecovered zk-2");
  }

  @Test
  void eachInvalidSpecIsReportedOnce() {
    var sequence =
        serving()
            .editSpec()
            .reconcile(ReconcileSummaries.invalidSpec(healthy(3), FOUR))
            .reconcile(ReconcileSummaries.invalidSpec(healthy(3), FOUR))
            .editSpec()
            .reconcile(ReconcileSummaries.invalidSpec(healthy(3), TWO))
            .editSpec()
            .reconcile(healthy(3));

    assertThat(sequence.events())
        .containsExactly(
            "Warning InvalidSpec : spec.replicas: 4 is even; write 3 or 5; the operator changes"
                + " nothing until you correct the spec",
            "Warning InvalidSpec : spec.replicas: 2 is even; write 1 or 3; the operator changes"
                + " nothing until you correct the spec");
  }

  @Test
  void invalidInitialSpecIsReported() {
    assertThat(
            new ReconcileSequence()
                .reconcile(ReconcileSummaries.invalidSpec(justCreated(0), FOUR))
                .headlines())
        .containsExactly("Warning InvalidSpec");
  }

  @Test
  void pauseAndResumeAreReported() {
    var paused = ReconcileSummaries.planned(Ensembles.of(3).paused().build(), healthy(3));

    assertThat(serving().reconcile(paused).reconcile(paused).reconcile(healthy(3)).headlines())
        .containsExactly("Normal Paused", "Normal Resumed");
  }

  @Test
  void specWarningIsReportedOnce() {
    var specWarning =
        new SpecWarning(Reason.EPHEMERAL_STORAGE, "spec.storage", "data is lost with pods");
    var pass = ReconcileSummaries.threeVoters(healthy(3), specWarning);

    assertThat(serving().reconcile(pass).reconcile(pass).headlines())
        .containsExactly("Warning EphemeralStorage");
  }

  @Test
  void rolloutStartAndCompletionAreEachReportedOnce() {
    var old = healthy(3).revision("0ld0ld0ld0");

    assertThat(serving().editSpec().reconcile(old).reconcile(old).reconcile(healthy(3)).headlines())
        .containsExactly("Normal ConfigurationChanged", "Normal RolloutCompleted");
  }

  @Test
  void canarySoakingAndPassingAreEachReportedOnce() {
    var soaks = RolloutStatusCases.canary(60, 10, 0);

    assertThat(ReconcileSequence.startingAfter(soaks).reconcile(soaks).headlines()).isEmpty();
    assertThat(
            ReconcileSequence.startingAfter(RolloutStatusCases.canary(0, 10, 0))
                .reconcile(soaks)
                .reconcile(soaks)
                .reconcile(RolloutStatusCases.canary(60, 60, 0))
                .headlines())
        .containsExactly("Normal CanarySoaking zk-0", "Normal CanaryPassed zk-0");
  }

  @Test
  void acceptedCanaryIsNotReportedAsPassed() {
    var accepted = RolloutStatusCases.canaryStates(9).change(1, m -> m.canaryAccepted = true);

    assertThat(
            canaryEvents(ReconcileSummaries.planned(Ensembles.of(3).canary(600).build(), accepted)))
        .singleElement()
        .asString()
        .startsWith("Normal CanaryAccepted zk-0:")
        .contains("zookeeper.quorate.dev/canary=accepted");
  }

  @Test
  void canaryThatTheSpecHasSwitchedOffIsNotReportedAsPassed() {
    assertThat(canaryEvents(RolloutStatusCases.canary(0, 9, 0)))
        .singleElement()
        .asString()
        .startsWith("Normal CanaryAccepted zk-0:")
        .contains("spec.rollout.canarySoakSeconds");
  }

  /** The earlier check of the members' readiness takes the canary's place among the blockers. */
  @ParameterizedTest
  @ValueSource(ints = {9, 700})
  void canaryHasNotPassedWhileAnUnreadyMemberHidesItsCheck(int secondsReady) {
    var states = RolloutStatusCases.canaryStates(secondsReady).podNotReady(2).podNotReady(3);

    assertThat(
            canaryEvents(ReconcileSummaries.planned(Ensembles.of(3).canary(600).build(), states)))
        .isEmpty();
  }

  /**
   * Returns the events about the canary if this reconciliation follows one during its soak time.
   */
  private static List<String> canaryEvents(ReconcileSummary next) {
    return ReconcileSequence.startingAfter(RolloutStatusCases.canary(600, 5, 0))
        .reconcile(next)
        .events()
        .stream()
        .filter(event -> event.contains(" Canary"))
        .toList();
  }

  @Test
  void regressedCanaryIsReportedOnceAndDoesNotPassAfterRevert() {
    var sequence =
        ReconcileSequence.startingAfter(RolloutStatusCases.canary(60, 10, 0))
            .reconcile(RolloutStatusCases.canary(60, 10, 1))
            .reconcile(RolloutStatusCases.canary(60, 61, 2));

    assertThat(sequence.headlines()).containsExactly("Warning CanaryRegressed zk-0");
    assertThat(
            sequence
                .editSpec()
                .reconcile(healthy(3).revision(1, "0ld0ld0ld0"))
                .reconcile(healthy(3).terminating(1))
                .headlines())
        .doesNotContain("Normal CanaryPassed zk-0");
  }

  @Test
  void podDeletionEventNamesThePodAndTheCause() {
    var failed = healthy(3).podFailed(3, "Evicted");
    var delete =
        new Action.DeletePod(new MemberId(3), "zk-2", "uid", "1", Reason.HEALING, "pod has ended");

    assertThat(serving().reconcile(ReconcileSummaries.threeVoters(failed), delete).events())
        .contains("Normal Healing zk-2: Deleted pod zk-2 so that it is recreated: pod has ended");
  }

  @Test
  void objectRepairIsReportedOnlyInSteadyState() {
    var apply =
        new Action.Apply(
            new ServiceBuilder().withNewMetadata().withName("zk-client").endMetadata().build());

    assertThat(serving().reconcile(ReconcileSummaries.threeVoters(healthy(3)), apply).events())
        .containsExactly(
            "Normal ObjectRepaired : Service zk-client was changed or deleted; the operator restored it");
    assertThat(
            serving()
                .editSpec()
                .reconcile(ReconcileSummaries.threeVoters(healthy(3)), apply)
                .events())
        .isEmpty();
    assertThat(
            serving()
                .reconcile(ReconcileSummaries.threeVoters(healthy(3).unreachable(1)), apply)
                .headlines())
        .doesNotContain("Normal ObjectRepaired");
  }

  @Test
  void apiServerRejectionIsReportedOnce() {
    var pass =
        ReconcileSummaries.withFailedAction(
            ReconcileSummaries.threeVoters(healthy(3)),
            ReconcileSummaries.applies("Service"),
            Reason.API_REFUSED,
            "apply Service zk-client: 403");

    assertThat(serving().reconcile(pass).reconcile(pass).headlines())
        .containsExactly("Warning ApiRefused");
  }

  @Test
  void longEventMessagesAreTruncated() {
    var violation = new Violation("spec.image", "x".repeat(5000), "write less");

    assertThat(serving().reconcile(ReconcileSummaries.invalidSpec(healthy(3), violation)).events())
        .allMatch(t -> t.length() < 1100)
        .isNotEmpty();
  }

  @Test
  void nullPreviousStatusCausesNoEvents() {
    assertThat(
            StatusEvents.of(
                null,
                status(healthy(3)),
                ReconcileSummaries.threeVoters(healthy(3)),
                List.of(),
                Set.of()))
        .isEmpty();
  }

  private static ZookeeperClusterStatus status(ObservedStates states) {
    return new StatusComputer()
        .compute(null, 1, ReconcileSummaries.threeVoters(states), ObservedStates.NOW);
  }

  private static ReconcileSummary.Planned withApproval(ObservedStates states, String... approved) {
    return ReconcileSummaries.planned(Ensembles.of(3).requireApproval(approved).build(), states);
  }

  @Test
  void planAndEachApprovalChangeAreReportedOnce() {
    var waits = withApproval(healthy(3).revision("0ld0ld0ld0"));
    var plan = waits.plan().pendingSteps().ifKnown().orElseThrow().orElseThrow();
    var approved = withApproval(healthy(3).revision("0ld0ld0ld0"), plan.hash());
    var outdated = withApproval(healthy(3).revision("0ld0ld0ld0").leader(3), plan.hash());
    String steps = "1. Restart zk-0, 2. Restart zk-2, 3. Restart zk-1";

    var sequence =
        serving()
            .reconcile(waits)
            .reconcile(waits)
            .reconcile(approved)
            .reconcile(approved)
            .reconcile(outdated);

    assertThat(sequence.events())
        .filteredOn(event -> event.contains("Plan") || event.contains("Approval"))
        .startsWith(
            "Normal PlanPublished : Plan %s needs approval: %s".formatted(plan.hash(), steps),
            "Normal PlanApproved : Plan %s is approved: %s".formatted(plan.hash(), steps))
        .hasSize(4)
        .anyMatch(event ->
            event.startsWith(
                "Normal ApprovalOutdated : The approval does not match the current plan"));
  }

  @Test
  void approvalOfAFinishedPlanDoesNotMakeTheNextOneOutdated() {
    var outdatedPods = healthy(3).revision("0ld0ld0ld0");
    var sequence =
        serving()
            .reconcile(withApproval(healthy(3), "finished"))
            .reconcile(withApproval(outdatedPods, "finished"))
            .reconcile(withApproval(healthy(3).electing(), "finished"))
            .reconcile(withApproval(outdatedPods, "finished"));

    assertThat(sequence.status().plan().approval()).isEqualTo("Waiting");
    assertThat(sequence.headlines())
        .contains("Normal PlanPublished")
        .doesNotContain("Normal ApprovalOutdated");

    sequence.reconcile(withApproval(outdatedPods, "mistyped"));
    assertThat(sequence.status().plan().approval()).isEqualTo("Outdated");
  }

  @Test
  void planIsNotPublishedAgainAfterAnElection() {
    var waits = withApproval(healthy(3).revision("0ld0ld0ld0"));
    var sequence =
        serving().reconcile(waits).reconcile(withApproval(healthy(3).electing())).reconcile(waits);
    assertThat(sequence.events()).filteredOn(event -> event.contains("PlanPublished")).hasSize(1);
  }

  @Test
  void recreatedSuperuserSecretIsReportedAsCauseOfRestarts() {
    var superuser =
        new SuperuserFacts(
            true, List.of(), new TreeSet<>(List.of(new MemberId(1), new MemberId(2))));
    var sequence =
        serving()
            .reconcileWithAction(
                healthy(3).superuser(SuperuserFacts.ABSENT), new Action.CreateSuperuser())
            .reconcile(healthy(3).superuser(superuser));

    assertThat(sequence.events())
        .containsExactly(
            "Normal ObjectRepaired : The superuser Secret was missing, so the operator recreated"
                + " it with a new password. The members restart one at a time to load the new password",
            "Normal RestartingMembers : 1 of 3 members use the current superuser password; the"
                + " others restart one at a time");
  }

  @Test
  void emptyVolumeInARollingRestartIsReportedOnlyForPersistentStorage() {
    assertThat(eventsOfEmptyStart(Ensembles.of(3).ephemeral().build(), true))
        .doesNotContain("Warning DiskWiped zk-2");
    assertThat(eventsOfEmptyStart(Ensembles.three(), true)).contains("Warning DiskWiped zk-2");
  }

  @Test
  void unplannedLossOfEphemeralDataIsReported() {
    assertThat(eventsOfEmptyStart(Ensembles.of(3).ephemeral().build(), false))
        .contains("Warning DiskWiped zk-2");
  }

  /** Returns the events while the pod of the third member is replaced by one without data. */
  private static List<String> eventsOfEmptyStart(Ensemble ensemble, boolean isOutdated) {
    String revision = PlannerFixture.revisions(ensemble).voters();
    var states = healthy(3).revision(revision).revision(3, isOutdated ? "old" : revision);
    if (ensemble.hasEphemeralStorage()) {
      List.of(1, 2, 3).forEach(id -> states.pvcTemplates().change(id, m -> m.hasPvc = false));
    }
    return ReconcileSequence.startingAfter(summary(ensemble, states))
        .reconcile(summary(ensemble, states.podMissing(3)))
        .reconcile(summary(ensemble, states.electing(3).revision(3, revision).exited(3, 47)))
        .headlines();
  }

  private static ReconcileSummary summary(Ensemble ensemble, ObservedStates states) {
    var plan = new PlannerFixture().planWithActualRevisions(ensemble, states);
    return Plans.reconciliation(ensemble, states, plan, ExecutionResult.none());
  }
}
