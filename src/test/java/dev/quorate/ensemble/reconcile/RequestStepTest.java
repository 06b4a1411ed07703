package dev.quorate.ensemble.reconcile;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observations;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.Request.State;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.Labels;
import dev.quorate.runtime.write.EventPublisher;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A restore has begun its history, and its annotation was removed before the next reconciliation.
 */
class RequestStepTest extends ApiServerTestBase {
  private final ZookeeperCluster cluster =
      Yaml.parse(ZookeeperCluster.class, "{metadata: {namespace: default, name: zk, uid: uid}}");

  @BeforeEach
  void beginHistory() {
    var request = new Request(Request.Kind.RESTORE, "nightly", State.HELD, NOW);
    store(ObservedStates.healthy(3)).write(new RequestHistory("uid", List.of(request)));
    client
        .resource(
            Yaml.parse(
                ConfigMap.class,
                "{metadata: {name: zk-membership}, data: {history: restore nightly}}"))
        .create();
  }

  @Test
  void restoreStaysRequestedUntilTheFirstMemberServes() {
    var loading = step(withHistory(ObservedStates.healthy(1).electing()));

    assertThat(loading.update()).isTrue();
    assertThat(loading.effectiveResource().getMetadata().getAnnotations())
        .containsEntry(Labels.RESTORE, "nightly");
    assertThat(loading.report().notices())
        .extracting(Blocker::message)
        .singleElement()
        .asString()
        .contains("the operator completes it");

    var serving = step(withHistory(ObservedStates.healthy(1)));

    assertThat(serving.update()).isTrue();
    assertThat(serving.effectiveResource().getMetadata().getAnnotations()).isEmpty();
    assertThat(serving.report().notices()).isEmpty();
  }

  @Test
  void staleMembershipNeitherCancelsTheRestoreNorAllowsAPlan() {
    var stale = ObservedStates.healthy(3).electing();

    assertThat(step(stale).update()).isFalse();
    assertThat(store(stale).read().orElseThrow().requests())
        .extracting(Request::state)
        .containsExactly(State.HELD);
  }

  private static ObservedStates withHistory(ObservedStates states) {
    var membership = new RecordedMembership(List.of(), true, Optional.of("restore nightly"), false);
    return states.membership(Probed.known(Optional.of(membership)));
  }

  private RequestStore store(ObservedStates states) {
    var names = Ensembles.of(3).inNamespace("default").build().names();
    return new RequestStore(
        client, cluster, names, Observations.of(states, client.configMaps().list().getItems()));
  }

  private RequestStep step(ObservedStates states) {
    return new RequestStep(store(states), new EventPublisher(client, () -> NOW, _ -> {}));
  }
}
