package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** The other controllers learn of a new spec even if the plan for the ensemble stays the same. */
class EnsembleCacheTest {
  private static final ResourceID ZK = new ResourceID("zk", "ns");

  private static void assertFollowsTheSpecIn(ObservedStates state) {
    var before = Ensembles.of(3).allowingNamespaces("shop").build();
    var cache = EnsembleCacheFixture.of(before, ObservedStates.healthy(3));
    EnsembleCacheFixture.reconcile(cache, before, state);
    var notified = new ArrayList<ResourceID>();
    cache.addListener(notified::add);

    EnsembleCacheFixture.reconcile(cache, Ensembles.of(3).allowingNamespaces("bi").build(), state);

    assertThat(cache.find(ZK).orElseThrow().ensemble().access().admittedNamespaces())
        .containsExactly("bi");
    assertThat(notified).containsExactly(ZK);
  }

  @Test
  void admittedNamespacesChangeWhileTheEnsembleWaitsForAMember() {
    assertFollowsTheSpecIn(ObservedStates.healthy(3).unreachable(3));
  }

  @Test
  void admittedNamespacesChangeWhileTheMembershipIsUnknown() {
    assertFollowsTheSpecIn(
        ObservedStates.healthy(3).unreachable().membership(Probed.unknown("unreadable")));
  }
}
