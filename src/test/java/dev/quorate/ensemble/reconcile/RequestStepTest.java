package dev.quorate.ensemble.reconcile;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observations;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.Request.State;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.runtime.write.EventPublisher;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows a restore that has begun its history, and what then happens to its annotation. */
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

  @Test
  void requestThatHasRunIsReportedWhileThereIsNoQuorum() {
    finishRestore();
    cluster.getMetadata().setAnnotations(Map.of(Labels.RESTORE, "nightly"));

    assertThat(notices(ObservedStates.healthy(3))).isEmpty();
    assertIgnored(notices(ObservedStates.healthy(3).electing()));
  }

  @Test
  void requestThatHasRunIsReportedWhenItsAnnotationReturns() {
    finishRestore();
    assertThat(notices(ObservedStates.healthy(3))).isEmpty();

    cluster.getMetadata().setAnnotations(Map.of(Labels.RESTORE, "nightly"));

    assertIgnored(notices(ObservedStates.healthy(3)));
  }

  @Test
  void requestThatHasRunIsReportedAfterALaterHistoryHasBegun() {
    var request = new Request(Request.Kind.RECOVERY, "zk-0", State.FINISHED, NOW);
    store(ObservedStates.healthy(3)).write(new RequestHistory("uid", List.of(request)));
    cluster.getMetadata().setAnnotations(Map.of(Labels.RECOVER_FROM, "zk-0"));

    assertIgnored(notices(ObservedStates.healthy(3)));
  }

  @Test
  void finishedRestoreDoesNotRunAgainWithoutItsConfigMaps() {
    cluster.getMetadata().setAnnotations(Map.of(Labels.RESTORE, "nightly"));

    assertEnded(ObservedStates.healthy(3), "restore nightly");
    assertEnded(ObservedStates.healthy(1).podMissing(1).replicas(0), "restore nightly");
  }

  @Test
  void finishedRecoveryDoesNotRunAgainWithoutItsConfigMaps() {
    cluster.getMetadata().setAnnotations(Map.of(Labels.RECOVER_FROM, "zk-0"));

    assertEnded(ObservedStates.healthy(3), "zk-0");
    assertEnded(ObservedStates.healthy(3).electing(), "zk-0");
  }

  @Test
  void restoreThatIsLoadingContinuesWithoutItsConfigMaps() {
    cluster.getMetadata().setAnnotations(Map.of(Labels.RESTORE, "nightly"));
    var loading =
        afterLossOfConfigMaps(
            ObservedStates.healthy(1).electing(),
            "{metadata: {annotations: {%s: restore nightly}}, spec: {initContainers: [{name: %s}]}}"
                .formatted(Labels.HISTORY, ResourceKeys.RESTORE_CONTAINER));

    assertThat(loading.effectiveResource().getMetadata().getAnnotations())
        .containsKey(Labels.RESTORE);
    assertThat(loading.report().step()).get().asString().contains("step 3 of 4");
  }

  private void assertEnded(ObservedStates states, String history) {
    var template = "{metadata: {annotations: {%s: %s}}}".formatted(Labels.HISTORY, history);

    var step = afterLossOfConfigMaps(states, template);

    assertThat(step.effectiveResource().getMetadata().getAnnotations()).isEmpty();
    assertThat(states.build().history()).contains(history);
  }

  private RequestStep afterLossOfConfigMaps(ObservedStates states, String podTemplate) {
    client.configMaps().list().getItems().forEach(configMap -> client.resource(configMap).delete());
    var template = Yaml.parse(PodTemplateSpec.class, podTemplate);
    var step =
        step(
            states
                .membership(Probed.known(Optional.empty()))
                .template(Role.VOTER, new ObservedPodTemplate(template, Map.of()))
                .object(ownedStatefulSet()));
    assertThat(step.update()).isTrue();
    return step;
  }

  /** Shows that the resource is not new. */
  private static LiveObject ownedStatefulSet() {
    return new LiveObjectBuilder("StatefulSet", "zk")
        .controllerUid(Optional.of("uid"))
        .controllerName(Optional.of("zk"))
        .build();
  }

  private void finishRestore() {
    var request = new Request(Request.Kind.RESTORE, "nightly", State.FINISHED, NOW);
    store(ObservedStates.healthy(3)).write(new RequestHistory("uid", List.of(request)));
  }

  private List<Blocker> notices(ObservedStates states) {
    var step = step(withHistory(states));
    assertThat(step.update()).isTrue();
    assertThat(step.effectiveResource().getMetadata().getAnnotations()).isEmpty();
    return step.report().notices();
  }

  private static void assertIgnored(List<Blocker> notices) {
    assertThat(notices).extracting(Blocker::reason).containsExactly(Reason.REQUEST_EXPIRED);
    assertThat(notices.getFirst().message()).contains("has already run", "a new value");
  }

  private static ObservedStates withHistory(ObservedStates states) {
    var membership = RecordedMemberships.of(List.of(), true, Optional.of("restore nightly"), false);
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
