package dev.quorate.ensemble.planner;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when a change reaches the pod template, from which Kubernetes recreates pods (I17). */
class TemplateHoldTest {
  private static final DesiredResources OLD = render(Ensembles.of(3).observers(2).build());
  private static final String OLD_REVISION = OLD.revisions().voters();
  private static final MaintenanceWindow CLOSED_WINDOW =
      new MaintenanceWindow("0 2 * * 6", Duration.ofHours(4), ZoneOffset.UTC);

  /** Everything that holds a change back. */
  enum Hold {
    APPROVAL,
    WINDOW,
    PAUSE,
    CONCURRENT_CHANGES,
    REJECTED_DRY_RUN;

    Plan plan(Ensembles spec, ObservedStates states) {
      var slot =
          this == CONCURRENT_CHANGES
              ? new ChangeSlot.Queued(1, List.of("ns/other"), true)
              : ChangeSlot.granted();
      var admission =
          this == REJECTED_DRY_RUN
              ? AdmissionResults.NONE.withPodRejection(Blocker.of(Reason.POD_REFUSED, "no"))
              : AdmissionResults.NONE;
      return new PlannerFixture().plan(addTo(spec).build(), states.build(), slot, admission);
    }

    private Ensembles addTo(Ensembles spec) {
      return switch (this) {
        case APPROVAL -> spec.requireApproval();
        case WINDOW -> spec.windows(CLOSED_WINDOW);
        case PAUSE -> spec.rolloutPaused();
        case CONCURRENT_CHANGES, REJECTED_DRY_RUN -> spec;
      };
    }
  }

  private final PlannerFixture planner = new PlannerFixture();

  private static DesiredResources render(Ensemble ensemble) {
    return Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
  }

  private static ObservedPodTemplate template(DesiredResources resources, Role role) {
    return new ObservedPodTemplate(
        resources.statefulSet(role).orElseThrow().getSpec().getTemplate(),
        resources.configuration().getData());
  }

  private static Ensembles changed(int voters) {
    return Ensembles.of(voters).config("maxClientCnxns", "70");
  }

  private static String newRevision() {
    return render(changed(3).build()).revisions().voters();
  }

  private static ObservedStates running(int voters) {
    return ObservedStates.healthy(voters)
        .revision(OLD_REVISION)
        .template(Role.VOTER, template(OLD, Role.VOTER));
  }

  private static ObservedStates withObservers() {
    var revision = OLD.revisions().observers().orElseThrow();
    return ObserversTest.threeVotersAndTwoObservers()
        .revision(OLD_REVISION)
        .revision(101, revision)
        .revision(102, revision)
        .template(Role.VOTER, template(OLD, Role.VOTER))
        .template(Role.OBSERVER, template(OLD, Role.OBSERVER));
  }

  /** The StatefulSet has the change, and the first voter has restarted for it. */
  private static ObservedStates begun() {
    return running(3)
        .template(Role.VOTER, template(render(changed(3).build()), Role.VOTER))
        .revision(1, newRevision())
        .podCreatedAt(1, NOW.minusSeconds(10));
  }

  private static StatefulSet applied(Plan plan, String name) {
    for (var action : plan.actions()) {
      if (action instanceof Action.Apply(StatefulSet set)
          && set.getMetadata().getName().equals(name)) {
        return set;
      }
    }
    throw new AssertionError("the plan does not apply StatefulSet " + name);
  }

  private static String revisionOf(StatefulSet set) {
    return new ObservedPodTemplate(set.getSpec().getTemplate(), Map.of()).revision().orElseThrow();
  }

  private static void assertHeld(Plan plan) {
    assertThat(applied(plan, "zk").getSpec().getTemplate())
        .isEqualTo(OLD.voters().getSpec().getTemplate());
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
  }

  /** No pod is removed in the same plan, because Kubernetes could recreate it unchanged. */
  private static void assertReleased(Plan plan) {
    assertThat(revisionOf(applied(plan, "zk")))
        .isEqualTo(plan.revisions().orElseThrow().voters())
        .isNotEqualTo(OLD_REVISION);
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
  }

  @ParameterizedTest
  @EnumSource
  void templateStaysWhileTheChangeIsHeld(Hold hold) {
    assertHeld(hold.plan(changed(3), running(3)));
    assertHeld(hold.plan(changed(1), running(1)));
  }

  /** Such a pod is outdated and does not serve, like one that needs a corrected spec. */
  @ParameterizedTest
  @EnumSource
  void podThatIsBeingRecreatedDoesNotCountAsBroken(Hold hold) {
    assertHeld(hold.plan(changed(3), running(3).terminating(1)));
    assertHeld(hold.plan(changed(3), running(3).podMissing(1)));
    assertHeld(hold.plan(changed(3), downFor(800, running(3).creating(1))));
    assertHeld(hold.plan(changed(3), running(3).justStarted(1)));
    assertHeld(hold.plan(changed(3), downFor(30, running(3).imageUnavailable(1, "429"))));
    assertHeld(hold.plan(changed(1), running(1).creating(1)));
  }

  @ParameterizedTest
  @EnumSource
  void observersKeepTheirTemplateToo(Hold hold) {
    for (var states : List.of(withObservers(), withObservers().creating(101))) {
      var plan = hold.plan(changed(3).observers(2), states);

      assertHeld(plan);
      assertThat(revisionOf(applied(plan, "zk-observer")))
          .isEqualTo(OLD.revisions().observers().orElseThrow());
    }
  }

  @Test
  void votersKeepTheirTemplateUntilTheObserversHaveRestarted() {
    var plan = planner.plan(changed(3).observers(2).build(), withObservers().build());

    assertHeld(plan);
    assertThat(revisionOf(applied(plan, "zk-observer")))
        .isEqualTo(plan.revisions().orElseThrow().observers().orElseThrow());
  }

  @Test
  void firstRestartWaitsUntilKubernetesHasObservedTheTemplate() {
    var spec = changed(3).build();
    var states = running(3);
    assertReleased(planner.plan(spec, states.build()));

    states.template(Role.VOTER, template(render(spec), Role.VOTER)).statefulSetsObserved(false);
    assertReleased(planner.plan(spec, states.build()));

    assertThat(planner.nextSteps(spec, states.statefulSetsObserved(true).build()))
        .containsExactly("evict zk-0");
  }

  @Test
  void memberThatIsDownRequestsASlotAndThenGetsTheChangeFirst() {
    var states = running(3).creating(1);

    assertThat(Hold.CONCURRENT_CHANGES.plan(changed(3), states).waitsForChangeSlot()).isTrue();
    assertThat(Hold.APPROVAL.plan(changed(3), states).waitsForChangeSlot()).isFalse();
    assertReleased(planner.plan(changed(3).build(), states.build()));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REJECTED_DRY_RUN")
  void correctedSpecReachesAMemberThatStaysBroken(Hold hold) {
    assertReleased(hold.plan(changed(3), downFor(90, running(3).crashLooping(1, 1, 4))));
    assertReleased(hold.plan(changed(3), downFor(1000, running(3).creating(1))));
    assertReleased(hold.plan(changed(1), downFor(90, running(1).imageUnavailable(1, "not found"))));
    assertReleased(
        hold.plan(
            changed(1),
            warned(downFor(90, running(1).creating(1)), "FailedMount", "secret \"x\" not found")));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REJECTED_DRY_RUN")
  void correctedSpecReachesAnEnsembleWithoutALeader(Hold hold) {
    assertReleased(hold.plan(changed(3), allDownFor(90, running(3).electing())));
  }

  /** The third voter may have left just before the outage, so that the second has no majority. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REJECTED_DRY_RUN")
  void ensembleWithoutALeaderWaitsForAReturningVoterUntilTheDeadline(Hold hold) {
    assertHeld(hold.plan(changed(1), allDownFor(90, running(3).electing().creating(1))));

    var states = allDownFor(1000, running(3).electing().creating(1));
    assertReleased(hold.plan(changed(1), downFor(90, states)));
  }

  @Test
  void correctedSpecReachesAMemberWhosePodIsRejected() {
    var states =
        warned(
            running(1).podMissing(1).replicas(1),
            "FailedCreate",
            "pods \"zk-0\" is forbidden: violates PodSecurity");

    assertReleased(Hold.APPROVAL.plan(changed(1), states));
    assertReleased(
        Hold.APPROVAL.plan(
            changed(1),
            running(1).podFailed(1, "SysctlForbidden: Pod was rejected: forbidden sysctl")));
  }

  /** The next attempt of the StatefulSet may succeed, and the change would not help. */
  @ParameterizedTest
  @CsvSource({
    "FailedCreate, Internal error occurred: failed calling webhook",
    "FailedCreate, etcdserver: request timed out",
    "FailedCreate, pods \"zk-0\" is forbidden: exceeded quota: compute",
    "FailedDelete, pods \"zk-0\" not found"
  })
  void temporaryFailureToCreateAPodReleasesNothing(String reason, String message) {
    assertHeld(Hold.APPROVAL.plan(changed(3), warned(running(3).podMissing(1), reason, message)));
  }

  @Test
  void denialThatADryRunDoesNotConfirmReleasesNothing() {
    var states = warned(running(3).podMissing(1), "FailedCreate", "pods \"zk-0\" is forbidden");
    var ended = AdmissionResults.NONE.withEndedDenials(Set.of(new MemberId(1)));

    assertHeld(
        planner.plan(
            changed(3).requireApproval().build(), states.build(), ChangeSlot.granted(), ended));
  }

  @Test
  void releaseIsNamedInTheDebugLog() {
    var denied = warned(running(3).podMissing(1), "FailedCreate", "pods \"zk-0\" is forbidden");

    assertThat(Hold.APPROVAL.plan(changed(3), denied).stage().decidedBy())
        .endsWith("TemplateHold.REJECTED_BY_API_SERVER");
    assertThat(planner.plan(changed(3).build(), running(3).build()).stage().decidedBy())
        .endsWith("TemplateHold.NEEDED_BY_NEXT_STEP");
  }

  @Test
  void fullQuotaReleasesOnlyAChangeThatMayNeedLessOfIt() {
    var quota = "pods \"zk-0\" is forbidden: exceeded quota: compute";
    var states = warned(running(3).podMissing(1), "FailedCreate", quota);

    assertHeld(Hold.APPROVAL.plan(Ensembles.of(3).pod(pod -> pod.label("a", "b")), states));
    assertHeld(Hold.APPROVAL.plan(withMemoryTimes(2), states));
    assertReleased(Hold.APPROVAL.plan(withMemoryTimes(0.5), states));
  }

  private static Ensembles withMemoryTimes(double factor) {
    var old = Ensembles.three().pod().resources();
    var memory =
        new Quantity(
            Long.toString(
                Math.round(
                    factor * old.getRequests().get("memory").getNumericalAmount().doubleValue())));
    var resources = new ResourceRequirementsBuilder(old).addToRequests("memory", memory).build();
    return Ensembles.of(3).pod(pod -> pod.resources(resources));
  }

  @ParameterizedTest
  @EnumSource(names = {"APPROVAL", "WINDOW", "PAUSE"})
  void votersRejoinAfterARecoveryWithoutTheHeldChange(Hold hold) {
    var recovering = running(1).build().withRecorded(new RecordedFacts(true, Map.of()));

    var plan = planner.plan(hold.addTo(changed(3)).build(), recovering);

    assertThat(plan.actions())
        .filteredOn(Action::isDisruptive)
        .singleElement()
        .isInstanceOfSatisfying(
            Action.AddPod.class,
            add -> assertThat(revisionOf(add.statefulSet())).isEqualTo(OLD_REVISION));
  }

  @Test
  void replacementThatNeedsNewVolumeTemplatesWaitsWhileTheDryRunIsRejected() {
    var spec = changed(3).storage(Ensembles.persistent("10Gi", "fast"));
    var states =
        running(3)
            .creating(1)
            .change(1, member -> member.requests = new PodFacts.UserRequests(true, false));

    assertHeld(Hold.REJECTED_DRY_RUN.plan(spec, states));
  }

  @Test
  void podThatWaitsForItsOldPvcDoesNotCountAsRejected() {
    var states = warned(running(3).podMissing(1), "FailedCreate", "pvc data-zk-0 is being deleted");

    assertHeld(Hold.PAUSE.plan(changed(3), states));
  }

  private static ObservedStates downFor(int seconds, ObservedStates states) {
    return states.change(1, m -> m.unreadySince = Optional.of(NOW.minusSeconds(seconds)));
  }

  private static ObservedStates allDownFor(int seconds, ObservedStates states) {
    for (int id = 1; id <= 3; id++) {
      states.change(id, m -> m.unreadySince = Optional.of(NOW.minusSeconds(seconds)));
    }
    return states;
  }

  private static ObservedStates warned(ObservedStates states, String reason, String message) {
    var warning = Optional.of(new WarningEvent(reason, message));
    return states.change(1, m -> m.warningEvent = Probed.known(warning));
  }

  @Test
  void brokenMemberKeepsItsPodIfTheNewOneWouldBeRejected() {
    var states = downFor(3600, running(3).crashLooping(1, 1, 9));

    var plan = Hold.REJECTED_DRY_RUN.plan(changed(3), states);

    assertHeld(plan);
    assertThat(plan.blockers()).extracting(Blocker::reason).contains(Reason.POD_REFUSED);
  }

  /** A pod with a local volume waits for its drained node. */
  @Test
  void unschedulablePodGetsOnlyAChangeThatAffectsScheduling() {
    var states = running(3).pending(1, "Unschedulable").at(NOW.plusSeconds(3600));
    var moved = Ensembles.of(3).pod(pod -> pod.nodeSelector("pool", "new"));

    assertHeld(Hold.APPROVAL.plan(changed(3), states));
    assertReleased(Hold.APPROVAL.plan(moved, states));
  }

  @Test
  void timeWithoutANodeDoesNotCountAsTimeToStart() {
    var justScheduled = running(3).creating(1).podCreatedAt(1, NOW.minusSeconds(3600));

    assertHeld(Hold.APPROVAL.plan(changed(3), justScheduled));
  }

  @Test
  void terminatedPodIsRecreatedWithoutTheChange() {
    var plan = Hold.APPROVAL.plan(changed(3), running(3).podFailed(1, "Evicted"));

    assertThat(plan.actions()).anyMatch(Action.DeletePod.class::isInstance);
    assertThat(revisionOf(applied(plan, "zk"))).isEqualTo(OLD_REVISION);
  }

  /** Two voters tolerate no failure, so nothing holds the third one back. */
  @ParameterizedTest
  @EnumSource
  void addedMemberGetsTheSettingsOfTheOthers(Hold hold) {
    var plan = hold.plan(changed(3), running(2));

    var added =
        (Action.AddPod) plan.actions().stream().filter(Action::isDisruptive).toList().get(0);
    assertThat(added.statefulSet().getSpec().getReplicas()).isEqualTo(3);
    assertThat(revisionOf(added.statefulSet())).isEqualTo(OLD_REVISION);
    assertThat(revisionOf(applied(plan, "zk"))).isEqualTo(OLD_REVISION);
  }

  @Test
  void heldTemplateGetsTheCurrentAddressesOfTheVotersAndKeepsOtherAliases() {
    var stale = new HostAlias(List.of(Ensembles.three().names().host(new MemberId(1))), "10.0.0.1");
    var ofUser = new HostAlias(List.of("kdc.example.com"), "10.0.0.2");
    var pod =
        OLD.voters().getSpec().getTemplate().toBuilder()
            .editSpec()
            .withHostAliases(stale, ofUser)
            .endSpec()
            .build();
    var states =
        running(3)
            .template(Role.VOTER, new ObservedPodTemplate(pod, OLD.configuration().getData()));
    states.object(liveObject("Service", "zk-member-0", Optional.of("10.0.0.3")));

    var held = applied(Hold.APPROVAL.plan(changed(3), states), "zk");

    assertThat(revisionOf(held)).isEqualTo(OLD_REVISION);
    assertThat(held.getSpec().getTemplate().getSpec().getHostAliases())
        .extracting(HostAlias::getIp)
        .containsExactly("10.0.0.3", "10.0.0.2");
  }

  @Test
  void stoppedEnsembleKeepsItsTemplateAndItsConfigMap() {
    var states = running(3).podMissing(1).podMissing(2).podMissing(3).replicas(0);
    states.object(configMap(OLD.configuration().getMetadata().getName()));
    states.object(configMap("zk-config-unused"));

    var plan = Hold.APPROVAL.plan(changed(3).stopped(), states);

    assertHeld(plan);
    assertThat(plan.actions())
        .filteredOn(Action.Prune.class::isInstance)
        .extracting("name")
        .containsExactly("zk-config-unused");
    assertReleased(Hold.CONCURRENT_CHANGES.plan(changed(3).stopped(), states));
  }

  private static LiveObject configMap(String name) {
    return liveObject("ConfigMap", name, Optional.empty());
  }

  private static LiveObject liveObject(String kind, String name, Optional<String> clusterIp) {
    return new LiveObjectBuilder(kind, name)
        .controllerUid(Optional.of(Ensembles.UID))
        .controllerName(Optional.of("zk"))
        .clusterIp(clusterIp)
        .build();
  }

  @Test
  void templateWhoseConfigMapIsLostCannotBeKept() {
    var lost = new ObservedPodTemplate(OLD.voters().getSpec().getTemplate(), Map.of());

    assertReleased(Hold.APPROVAL.plan(changed(3), running(3).template(Role.VOTER, lost)));
  }

  /** The old pod template would be deleted together with the StatefulSet. */
  @ParameterizedTest
  @EnumSource
  void statefulSetIsNotReplacedWhileItsTemplateIsHeld(Hold hold) {
    var storage = Ensembles.persistent("10Gi", "fast");

    assertThat(hold.plan(Ensembles.of(3).storage(storage), running(3)).actions())
        .anyMatch(Action.OrphanPods.class::isInstance);
    assertHeld(hold.plan(changed(3).storage(storage), running(3)));
  }

  @Test
  void restoreUsesTheCurrentSpec() {
    var backup = RestoreTrials.DESIRED.requests().newHistory().orElseThrow();
    var spec = changed(3).newHistory(backup);
    var states = running(3).object(RestoreTrials.passed(spec.build()));

    assertHeld(Hold.REJECTED_DRY_RUN.plan(spec, states));
    assertReleased(Hold.APPROVAL.plan(spec, states));
  }

  @Test
  void nextTlsStageIsHeldLikeAnyOtherChange() {
    var plan = Hold.APPROVAL.plan(Ensembles.of(3).tls(false), running(3));

    assertThat(plan.revisions().orElseThrow().voters()).isNotEqualTo(OLD_REVISION);
    assertHeld(plan);
  }

  @Test
  void recreatedPodDoesNotLockOutPlaintextClients() {
    var accepting = render(Ensembles.of(3).tls(false).build());
    var states =
        ObservedStates.healthy(3).tls(TlsStage.REQUIRED).revision(accepting.revisions().voters());
    states.template(Role.VOTER, template(accepting, Role.VOTER)).creating(1);

    var plan = planner.plan(Ensembles.of(3).tls(true).build(), states.build());
    assertThat(revisionOf(applied(plan, "zk"))).isEqualTo(accepting.revisions().voters());

    states.podMissing(1).podMissing(2).podMissing(3).replicas(0);
    assertReleased(planner.plan(Ensembles.of(3).tls(true).stopped().build(), states.build()));
  }

  @Test
  void ensembleThatHasNeverFormedGetsTheChangeAtOnce() {
    var states = ObservedStates.starting(3).template(Role.VOTER, template(OLD, Role.VOTER));

    assertThat(revisionOf(applied(Hold.APPROVAL.plan(changed(3), states), "zk")))
        .isEqualTo(newRevision());
  }

  @Test
  void templateThatNoAdoptedPodHasRunIsNotKept() {
    var states =
        ObservedStates.formedByOtherOperator(3)
            .formed()
            .template(Role.VOTER, template(OLD, Role.VOTER));
    states.object(liveObject("StatefulSet", "zk", Optional.empty()));

    assertReleased(Hold.APPROVAL.plan(changed(3).adopted(), states));
    assertHeld(Hold.APPROVAL.plan(changed(3).adopted(), states.revision(1, OLD_REVISION)));
  }

  @ParameterizedTest
  @EnumSource
  void revertOfABegunRolloutReachesTheTemplateAtOnce(Hold hold) {
    assertThat(revisionOf(applied(hold.plan(Ensembles.of(3), begun()), "zk")))
        .isEqualTo(OLD_REVISION);
  }

  @Test
  void furtherChangeIsHeldDuringABegunRollout() {
    var plan = Hold.PAUSE.plan(changed(3).config("tickTime", "1900"), begun());

    assertThat(revisionOf(applied(plan, "zk"))).isEqualTo(newRevision());
  }

  @Test
  void statusOfAStoppedRolloutSaysThatRecreatedPodsGetTheChange() {
    String note = "recreated pods get revision " + newRevision();
    var regressed = begun().change(1, m -> m.restarts = 1);

    assertThat(Hold.PAUSE.plan(changed(3), begun()).blockers().getFirst().message())
        .contains(note, "restore the previous spec");
    assertThat(planner.plan(changed(3).paused().build(), begun().build()).stage().message())
        .contains(note, "restore the previous spec");
    assertThat(planner.plan(changed(3).canary(600).build(), regressed.build()).blockers())
        .singleElement()
        .asString()
        .contains("CanaryRegressed", note, "Revert the spec");
    assertThat(Hold.PAUSE.plan(changed(3), running(3)).blockers().getFirst().message())
        .doesNotContain("recreated pods");
  }
}
