package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A recovery from zk-1 also starts zk-0, which can take the only node that zk-1 can run on. */
class UnscheduledSurvivorTest {
  private static final Ensemble REQUESTED = Ensembles.of(3).recoverFrom(2).build();
  private static final String HINT = "may have taken its node";

  private static ObservedStates recovering(int... unscheduled) {
    var survivor = REQUESTED.names().serverLine(new MemberId(2), Role.VOTER);
    var history = Optional.of(REQUESTED.requests().newHistory().orElseThrow().marker());
    var membership = RecordedMemberships.of(List.of(survivor), true, history, false);
    var states = ObservedStates.healthy(3).electing().podMissing(3).replicas(2);
    for (int id : unscheduled) {
      states.pending(id, "Unschedulable").change(id, member -> member.node = null);
    }
    return states.membership(Probed.known(Optional.of(membership)));
  }

  private static String blockers(ObservedStates states) {
    return new PlannerFixture().plan(REQUESTED, states).blockers().toString();
  }

  @Test
  void statusNamesTheMemberThatMayBeInTheWay() {
    assertThat(blockers(recovering(2))).contains("zk-0 " + HINT);
  }

  @Test
  void noHintIfTheSurvivorHasANodeOrNoOtherMemberHas() {
    assertThat(blockers(recovering(1))).doesNotContain(HINT);
    assertThat(blockers(recovering(1, 2))).doesNotContain(HINT);
  }
}
