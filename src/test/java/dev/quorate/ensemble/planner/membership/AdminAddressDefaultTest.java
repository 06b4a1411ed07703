package dev.quorate.ensemble.planner.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that the default AdminServer address comes from stored state, whichever pods are running.
 */
class AdminAddressDefaultTest {
  private static final PodTemplateSpec OLD = template(false);
  private static final PodTemplateSpec NEW = template(true);

  private static PodTemplateSpec template(boolean hasAddress) {
    var container =
        new PodTemplateSpecBuilder().withNewSpec().addNewContainer().withName("zookeeper");
    return (hasAddress
            ? container.addNewEnv().withName(AdminServerAddress.ENV_VAR).endEnv()
            : container)
        .endContainer()
        .endSpec()
        .build();
  }

  private static Probed<Optional<RecordedMembership>> recorded(boolean onLoopback) {
    return Probed.known(
        Optional.of(RecordedMemberships.of(List.of(), true, Optional.empty(), onLoopback)));
  }

  private static ObservedState withTemplate(ObservedStates states, PodTemplateSpec template) {
    var state = states.build();
    var set =
        new StatefulSetFacts(
            new StatefulSetFacts.ObjectVersion("uid", "1", false),
            3,
            List.of(),
            List.of(),
            Optional.of(new ObservedPodTemplate(template, Map.of())),
            List.of(),
            List.of());
    return new ObservedState(
        state.now(),
        state.objects(),
        state.formedInStatus(),
        state.publishedOutline(),
        state.membership(),
        Map.of(Role.VOTER, set),
        state.superuser(),
        state.tls(),
        state.members(),
        state.quorum(),
        state.numbering(),
        state.source(),
        state.podNames(),
        state.auth(),
        RecordedFacts.NONE);
  }

  @Test
  void newEnsembleUsesLoopback() {
    assertThat(AdminAddressDefault.isLoopback(ObservedStates.justCreated(3).build())).isTrue();
  }

  @Test
  void recordedValueAppliesWithAndWithoutPods() {
    for (var states : List.of(ObservedStates.justCreated(3), ObservedStates.healthy(3))) {
      assertThat(AdminAddressDefault.isLoopback(states.membership(recorded(true)).build()))
          .isTrue();
      assertThat(AdminAddressDefault.isLoopback(states.membership(recorded(false)).build()))
          .isFalse();
    }
  }

  @Test
  void podTemplateDecidesIfTheRecordIsLostOrUnreadable() {
    for (Probed<Optional<RecordedMembership>> lost :
        List.of(
            Probed.<Optional<RecordedMembership>>known(Optional.empty()),
            Probed.<Optional<RecordedMembership>>unknown("not a server line"))) {
      var states = ObservedStates.justCreated(3).membership(lost);
      assertThat(AdminAddressDefault.isLoopback(withTemplate(states, NEW))).isTrue();
      assertThat(AdminAddressDefault.isLoopback(withTemplate(states, OLD))).isFalse();
    }
  }

  /** This happens while the StatefulSet is being replaced, or after it was deleted. */
  @Test
  void podsDecideIfThereIsNoRecordOrTemplate() {
    var states = ObservedStates.healthy(3).membership(Probed.known(Optional.empty()));
    assertThat(AdminAddressDefault.isLoopback(states.build())).isFalse();
  }
}
