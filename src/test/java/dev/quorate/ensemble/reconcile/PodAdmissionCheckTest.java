package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when the operator asks the API server about a new pod, and when it reuses an answer. */
class PodAdmissionCheckTest extends ApiServerTestBase {
  private final Ensemble ensemble = Ensembles.of(3).inNamespace("default").build();
  private final ZookeeperCluster cluster = new ZookeeperCluster();
  private final AtomicLong nanos = new AtomicLong();
  private final PodAdmissionCheck check = new PodAdmissionCheck(new PerClusterState(), nanos::get);
  private HasMetadata live;

  @BeforeEach
  void createStatefulSet() {
    cluster.setMetadata(new ObjectMetaBuilder().withNamespace("default").withName("zk").build());
    for (var action : new PlannerFixture().plan(ensemble, ObservedStates.healthy(3)).actions()) {
      if (action instanceof Action.Apply(StatefulSet set)) {
        live = client.resource(set).create();
      }
    }
    server.requestLog().clear();
  }

  private ObservedStates upToDate() {
    return ObservedStates.healthy(3).revision(PlannerFixture.revisions(ensemble).voters());
  }

  private Optional<Blocker> ask(ObservedStates states) {
    var state = states.build();
    var plan = new PlannerFixture().plan(ensemble, state);
    return check.findBlocker(
        cluster, ensemble.names(), plan, state, (_, _) -> Optional.of(live), client);
  }

  private Optional<Blocker> askForRestartOf(int id) {
    return ask(upToDate().revisionOfPod(id, "gfr7t5bwxk"));
  }

  private void onPodRequest(Fault fault) {
    server.faultInjector().clear();
    server.faultInjector().inject(request -> request.resource().equals("pods"), fault);
  }

  private void rejectPods() {
    onPodRequest(new Fault.Reject(403, "Forbidden", "violates PodSecurity"));
  }

  @Test
  void steadyStateAndSkippedCheckSendNoRequest() {
    assertThat(ask(upToDate())).isEmpty();
    cluster.getMetadata().setAnnotations(Map.of(Labels.SKIP_ADMISSION_CHECK, "true"));
    assertThat(askForRestartOf(1)).isEmpty();
    assertThat(server.requestLog().entries()).isEmpty();
  }

  /** The plan removes no pod, but Kubernetes would recreate every pod from the new template. */
  @Test
  void newRevisionIsCheckedBeforeTheStatefulSetGetsIt() {
    var template = ((StatefulSet) live).getSpec().getTemplate();
    template.getMetadata().getAnnotations().put(Labels.REVISION, "gfr7t5bwxk");
    rejectPods();

    assertThat(ask(upToDate().podMissing(2)).orElseThrow().member()).contains("zk-1");
    assertThat(ask(upToDate().creating(3)).orElseThrow().member()).contains("zk-2");
    assertThat(ask(ObservedStates.starting(3))).isEmpty();
  }

  @Test
  void eachMemberGetsANewAnswer() {
    assertThat(askForRestartOf(1)).isEmpty();
    rejectPods();
    assertThat(askForRestartOf(2).orElseThrow().member()).contains("zk-1");
  }

  @Test
  void slowAnswerLastsUntilTheNextReconciliation() {
    onPodRequest(new Fault.ApplyThen(() -> nanos.addAndGet(Duration.ofSeconds(30).toNanos())));
    assertThat(askForRestartOf(1)).isEmpty();

    rejectPods();
    nanos.addAndGet(Duration.ofSeconds(20).toNanos());
    assertThat(askForRestartOf(1)).isEmpty();
    nanos.addAndGet(Duration.ofSeconds(20).toNanos());
    assertThat(askForRestartOf(1)).isPresent();
  }
}
