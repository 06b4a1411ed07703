package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Cost;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.RevisionInputs;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.FieldCases;
import dev.quorate.testing.ObservedStates;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a restart names what has changed since the member's pod was created. */
class RestartCauseTest {
  private static final String MONDAY = "2026-02-02T12:00:00Z";
  private static final String TUESDAY = "2026-02-03T12:00:00Z";

  private final ObservedStates states = ObservedStates.healthy(3);
  private Map<String, RevisionInputs> recorded = Map.of();

  private static Ensembles spec() {
    return Ensembles.of(3);
  }

  private static String revision(Ensembles spec) {
    return PlannerFixture.revisions(spec.build()).voters();
  }

  /** Only the record outlives a reconciliation, as after a restart of the operator. */
  private Plan reconcile(Ensembles spec) {
    var plan =
        new PlannerFixture()
            .plan(spec.build(), states.build().withRecorded(new RecordedFacts(false, recorded)));
    recorded = plan.revisions().orElseThrow().inputs();
    return plan;
  }

  private void run(Ensembles spec) {
    states.revision(revision(spec));
    reconcile(spec);
  }

  private String restartFor(Ensembles spec) {
    return reconcile(spec).actions().stream()
        .filter(Action.EvictPod.class::isInstance)
        .map(action -> ((Action.EvictPod) action).message())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void allEditsSinceThePodsCreationAreNamedWithoutValues() {
    run(spec());
    reconcile(spec().config("syncLimit", "7").config("maxClientCnxns", "9"));
    assertThat(
            restartFor(spec().config("syncLimit", "7").config("ssl.keyStore.password", "hunter2")))
        .isEqualTo(
            "restarting zk-0: spec.config.ssl.keyStore.password, spec.config.syncLimit changed");
    assertThat(recorded).hasSize(2);
    assertThat(recorded.toString()).doesNotContain("hunter2");
  }

  @Test
  void eachMemberIsComparedWithItsOwnRevision() {
    run(spec());
    var first = spec().config("syncLimit", "7");
    reconcile(first);
    states.revisionOfPod(1, revision(first));
    var second = spec().config("syncLimit", "7").config("initLimit", "20").requireApproval();
    var steps = reconcile(second).pendingSteps().toString();
    assertThat(steps)
        .contains(
            "zk-0: spec.config.initLimit changed",
            "zk-2: spec.config.initLimit, spec.config.syncLimit changed");
  }

  @Test
  void editThatRestartedNothingIsNotBlamedLater() {
    run(spec());
    reconcile(spec().config("tickTime", "2000"));
    assertThat(restartFor(spec().config("tickTime", "2000").withoutSpreading().restartAt(MONDAY)))
        .isEqualTo(
            "restarting zk-0: a restart was requested with the annotation "
                + Labels.RESTART_AT
                + "="
                + MONDAY);
  }

  @Test
  void withdrawnRequestIsNotCalledARequest() {
    run(spec().restartAt(TUESDAY));
    assertThat(restartFor(spec().restartAt(MONDAY))).contains("withdrawn");
    assertThat(restartFor(spec())).contains("withdrawn");
    assertThat(restartFor(spec().restartAt("again"))).endsWith(Labels.RESTART_AT + " changed");
  }

  @Test
  void newRevisionOfEqualSettingsComesFromTheOperator() {
    run(spec());
    recorded = Map.of("old", recorded.get(revision(spec())));
    states.revision("old");
    assertThat(restartFor(spec())).contains("an operator upgrade");
  }

  @Test
  void causeIsNotGuessedWithoutARecord() {
    states.revision("old");
    assertThat(restartFor(spec()))
        .endsWith(": it runs revision old instead of " + revision(spec()));
  }

  @Test
  void newServiceAddressIsNotBlamedOnTheSpec() {
    run(spec());
    states.revision(revision(spec()) + "-former-addresses");
    assertThat(restartFor(spec()))
        .isEqualTo("restarting zk-0: the IP address of a voter's Service changed");
  }

  @Test
  void largerVolumeIsNamed() {
    run(spec().storage(Ensembles.persistent("1Gi")));
    assertThat(restartFor(spec().storage(Ensembles.persistent("10Gi")))).contains("volume size");
  }

  static Stream<FieldCase> restartFields() {
    return FieldCases.of(Cost.ROLLING_RESTART);
  }

  /** A field that is missing from the inputs would be reported as an operator upgrade. */
  @ParameterizedTest
  @MethodSource("restartFields")
  void everyFieldThatRestartsMembersIsAnInput(FieldCase field) {
    var from = observerInputs(FieldCase.toEnsemble(field.withValue(field.from())));
    var to = observerInputs(FieldCase.toEnsemble(field.withValue(field.to())));
    String path = "spec." + field.toString().replace("observers.", "");
    String expected =
        Map.of(
                "spec.sasl.clients",
                RevisionInputs.SASL_STAGE,
                "spec.memberTls",
                RevisionInputs.TLS_STAGE)
            .getOrDefault(path, path);
    assertThat(to.changedSince(from)).anyMatch(name -> name.startsWith(expected));
  }

  private static RevisionInputs observerInputs(Ensemble ensemble) {
    var revisions = PlannerFixture.revisions(ensemble);
    return revisions.inputs().get(revisions.observers().orElseThrow());
  }
}
