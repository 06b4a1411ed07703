package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the planner after the superuser Secret was replaced, so that members reject the new
 * password.
 */
class PasswordRotationRuleTest {
  private final PlannerFixture steps = new PlannerFixture();

  private static Ensemble ensemble(int voters) {
    return Ensembles.of(voters).build();
  }

  private static SuperuserFacts rejectedBy(Integer... ids) {
    return new SuperuserFacts(
        true,
        List.of(),
        Stream.of(ids).map(MemberId::new).collect(Collectors.toCollection(TreeSet::new)));
  }

  /** A naive planner would remove a member first, be rejected, and never reach the restart. */
  @Test
  void membersRestartBeforeAScaleDownWithTheLeaderLast() {
    assertThat(
            steps.nextSteps(
                ensemble(3), ObservedStates.healthy(5).superuser(rejectedBy(1, 2, 3, 4, 5))))
        .containsExactly("evict zk-0");
    assertThat(steps.nextSteps(ensemble(3), ObservedStates.healthy(5).superuser(rejectedBy(4, 5))))
        .containsExactly("evict zk-4");
    assertThat(steps.nextSteps(ensemble(3), ObservedStates.healthy(5).superuser(rejectedBy(4))))
        .containsExactly("evict zk-3");
    assertThat(steps.nextSteps(ensemble(3), ObservedStates.healthy(5)))
        .singleElement()
        .asString()
        .startsWith("leave [5] through ");
  }

  @Test
  void statusReportsTheOutdatedPasswordAndTheNextRestart() {
    var plan = steps.plan(ensemble(5), ObservedStates.healthy(3).superuser(rejectedBy(1, 2, 3)));
    assertThat(plan.stage().message())
        .isEqualTo(
            "3 of 3 members still have to restart; restarting zk-0: it still uses the old"
                + " superuser password, not the one in Secret zk-superuser; 3 of 3 voters synced,"
                + " majority is 2, may lose 1");
  }

  @Test
  void noMemberRestartsWhileAnotherVoterIsDown() {
    var oneDown = ObservedStates.healthy(3).superuser(rejectedBy(1, 2)).unreachable(3);
    assertThat(steps.nextSteps(ensemble(3), oneDown))
        .containsExactly("wait for MemberUnreachable zk-2");
  }

  /** All members would reject the request, and none may restart while another is down. */
  @Test
  void reconfigThatAllWouldRejectIsReportedInsteadOfSent() {
    var oneDown = ObservedStates.healthy(5).superuser(rejectedBy(1, 2, 3, 4)).unreachable(5);
    var plan = steps.plan(ensemble(3), oneDown);
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.stage().message())
        .startsWith(
            "cannot add or remove members because they still use the old superuser password, not"
                + " the one in Secret zk-superuser")
        .contains("4 of 5 voters synced", "restore the old Secret, or delete a member's pod");
  }

  /** One member has restarted for another reason and accepts the password. */
  @Test
  void reconfigIsSentToTheMemberThatAcceptsThePassword() {
    var oneDown = ObservedStates.healthy(5).superuser(rejectedBy(1, 2, 4)).unreachable(5);
    assertThat(steps.nextSteps(ensemble(3), oneDown))
        .containsExactly("leave [5] through [127.0.1.3:2181]");
  }

  /** The PDB counts that pod, and would allow no eviction while it is not ready. */
  @Test
  void podOfARemovedMemberIsDeletedFirst() {
    var left = ObservedStates.healthy(5).committed(1, 2, 3, 4).superuser(rejectedBy(1, 4));
    assertThat(steps.nextSteps(ensemble(3), left.electing(5)))
        .containsExactly("keep 4 pods, not [5]");
  }

  @Test
  void joinerRestartsAndThenReceivesItsOwnReconfig() {
    var joining = ObservedStates.healthy(3).synced(4).replicas(4);
    assertThat(steps.nextSteps(ensemble(5), joining.superuser(rejectedBy(1, 2, 3, 4))))
        .containsExactly("delete zk-3");
    assertThat(steps.nextSteps(ensemble(5), joining.superuser(rejectedBy(1, 2, 3))))
        .singleElement()
        .asString()
        .startsWith("join server.4=")
        .endsWith(" through [127.0.1.4:2181]");
  }

  /**
   * During a scale-down from three to one, neither voter can restart, but a third accepts the
   * password.
   */
  @Test
  void thirdVoterJoinsBeforeTwoVotersRestart() {
    var pair = ObservedStates.healthy(2).superuser(rejectedBy(1, 2));
    assertThat(steps.nextSteps(ensemble(1), pair)).containsExactly("make 3 pods");
    assertThat(steps.nextSteps(ensemble(1), pair.synced(3).replicas(3)))
        .singleElement()
        .asString()
        .startsWith("join server.3=")
        .endsWith(" through [127.0.1.3:2181]");
    assertThat(steps.nextSteps(ensemble(1), ObservedStates.healthy(3).superuser(rejectedBy(1, 2))))
        .containsExactly("evict zk-0");
  }

  @Test
  void singleVoterRestartsAsForAnyChange() {
    assertThat(steps.nextSteps(ensemble(1), ObservedStates.healthy(1).superuser(rejectedBy(1))))
        .containsExactly("evict zk-0");
  }

  @Test
  void noMemberIsRemovedWhileTheSecretIsRecreated() {
    var plan = steps.plan(ensemble(3), ObservedStates.healthy(5).superuser(SuperuserFacts.ABSENT));
    assertThat(plan.actions())
        .contains(new Action.CreateSuperuser())
        .noneMatch(Action::isDisruptive);
  }

  @Test
  void restartNeedsApprovalLikeAnyChange() {
    var rejecting = ObservedStates.healthy(3).superuser(rejectedBy(1, 2, 3));
    assertThat(steps.nextSteps(Ensembles.of(3).requireApproval().build(), rejecting))
        .containsExactly("wait for WaitingForApproval");
  }
}
