package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what continues and what is blocked after a key was removed from the superuser Secret. */
class SuperuserSecretRuleTest {
  private static final Ensemble THREE = Ensembles.three();

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates withoutPassword() {
    return ObservedStates.healthy(3).superuser(new SuperuserFacts(true, List.of("password")));
  }

  @Test
  void reportsTheMissingKeyAndTheRemedy() {
    var plan = steps.plan(THREE, withoutPassword());
    assertThat(plan.actions()).noneMatch(action -> action instanceof Action.CreateSuperuser);
    assertThat(plan.blockers())
        .singleElement()
        .extracting(Blocker::message)
        .asString()
        .startsWith(
            "the superuser Secret zk-superuser has no password, so the operator starts no changes."
                + " Restore");
  }

  @Test
  void noMemberIsRestarted() {
    var outdated = ObservedStates.healthy(3).revision("old");
    assertThat(steps.nextStepsWithActualRevisions(THREE, outdated)).containsExactly("evict zk-0");
    assertThat(steps.nextStepsWithActualRevisions(THREE, withoutPassword().revision("old")))
        .containsExactly("wait for SuperuserRefused");
  }

  @Test
  void brokenPodIsStillReplaced() {
    assertThat(steps.nextSteps(THREE, withoutPassword().podFailed(1, "Evicted")))
        .containsExactly("delete zk-0");
  }

  /** The member's pod may be waiting for exactly that key. */
  @Test
  void missingKeyIsAlsoReportedWhileAMemberIsDown() {
    assertThat(steps.nextSteps(THREE, withoutPassword().unreachable(1)))
        .containsExactly("wait for MemberUnreachable zk-0", "wait for SuperuserRefused");
  }
}
