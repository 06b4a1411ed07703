package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorate.ensemble.desired.CertManagerCertificate;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.CertificateSource.Issuer;
import dev.quorate.model.spec.CertificateSource.RequestOptions;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Executes the real planner's plans against an API server that rejects some writes. */
class RejectedWritesTest {
  private final List<String> calls = new ArrayList<>();

  private static Plan plan(Ensembles ensemble, ObservedStates states) {
    return new PlannerFixture().plan(ensemble.build(), states);
  }

  private static Plan restart() {
    return plan(Ensembles.of(3), ObservedStates.healthy(3).restartRequested(3));
  }

  private static Plan promotion() {
    return plan(Ensembles.of(5), ObservedStates.healthy(3).replicas(4).synced(4));
  }

  /** Rejects every action whose description matches a regular expression. */
  private ExecutionResult execute(Plan plan, String rejected) {
    var writer =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ClusterWriter.class},
            (_, method, arguments) -> {
              calls.add(method.getName());
              return arguments == null
                  ? Optional.empty()
                  : resultFor((Action) arguments[0], rejected);
            });
    return new PlanExecutor().execute(plan, (ClusterWriter) writer);
  }

  private static WriteResult resultFor(Action action, String rejected) {
    String text = ActionDescription.of(action);
    var reason =
        action instanceof Action.GrowClaim ? Reason.VOLUME_CANNOT_GROW : Reason.API_REFUSED;
    return text.matches(rejected) ? new WriteResult.Failed(reason, text) : WriteResult.changed();
  }

  private static Action.GrowClaim expand(String pvc, String to) {
    return new Action.GrowClaim(pvc, "uid", "7", "10Gi", to, "remedy");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apply PodDisruptionBudget zk",
        "apply Service zk-client",
        "apply ConfigMap zk-connection"
      })
  void restartsAndJoinsContinueAndTheRejectionIsReported(String rejected) {
    for (var plan : List.of(restart(), promotion())) {
      var executionResult = execute(plan, rejected);
      assertThat(executionResult.done())
          .hasSize(plan.actions().size() - 1)
          .anyMatch(Action::isDisruptive);
      assertThat(executionResult.failure()).isEmpty();
      assertThat(executionResult.otherFailures())
          .extracting(ExecutionResult.Failure::message)
          .containsExactly(rejected);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apply ConfigMap zk-config-.*",
        "apply ConfigMap zk-membership",
        "apply Service zk-members",
        "apply StatefulSet zk"
      })
  void rejectedPodPrerequisiteBlocksARestartButNotThePdbOrAnExpansion(String rejected) {
    var expansion = new Action.AutoExpandPvc(expand("data-zk-0", "20Gi"));
    var executionResult = execute(restart().withAction(expansion), rejected);
    assertThat(executionResult.done().stream().map(ActionDescription::of))
        .contains("apply PodDisruptionBudget zk", ActionDescription.of(expansion))
        .doesNotContain("apply StatefulSet zk", "apply Service zk-client");
    assertThat(calls).doesNotContain("evictPod");
    assertThat(executionResult.failure().orElseThrow().message())
        .contains("blocks the next step: evict pod zk-2");
  }

  @Test
  void rejectedCertManagerCertificateIsReportedAndBlocksNothing() {
    var issuer = new Issuer("company", "Issuer", "cert-manager.io", RequestOptions.DEFAULT);
    var apply = new Action.Apply(CertManagerCertificate.of(Ensembles.of(3).build(), issuer));
    var executionResult =
        execute(restart().withFirstActions(List.of(apply)), "apply Certificate .*");
    assertThat(executionResult.done()).anyMatch(Action::isDisruptive);
    assertThat(executionResult.otherFailures())
        .extracting(ExecutionResult.Failure::action)
        .containsExactly(apply);
  }

  @Test
  void healthyVoterIsNotRemovedWhileThePdbUpdateIsRejected() {
    var executionResult =
        execute(plan(Ensembles.of(3), ObservedStates.healthy(5)), "apply PodDisruptionBudget zk");
    assertThat(calls).doesNotContain("reconfigure");
    assertThat(executionResult.failure().orElseThrow().message())
        .contains("blocks the next step: change the membership");
  }

  @Test
  void voterJoinsUnlessAnnotatingAMajorityOfPvcsIsRejected() {
    assertThat(execute(promotion(), "annotate PVC data-zk-1").done())
        .hasAtLeastOneElementOfType(Action.Reconfigure.class);
    assertThat(execute(promotion(), "annotate PVC data-zk-[01]").done())
        .noneMatch(Action::isDisruptive);
  }

  @Test
  void firstAcceptedAlternativeReplacesARejectedExpansion() {
    var plan =
        Plans.of(Reason.GROWING_VOLUMES, Duration.ZERO, List.of(expand("data-zk-0", "20Gi")))
            .withFallbackExpansions(
                List.of(
                    expand("data-zk-0", "15Gi"),
                    expand("data-zk-1", "20Gi"),
                    expand("data-zk-2", "20Gi")));
    var executionResult = execute(plan, "expand PVC data-zk-0 .*");
    assertThat(executionResult.done())
        .containsExactly(new Action.AutoExpandPvc(expand("data-zk-1", "20Gi")));
    assertThat(executionResult.failure()).isPresent();
    assertThat(execute(plan, "nothing").done()).containsExactly(expand("data-zk-0", "20Gi"));
  }

  @Test
  void pvcsAreDeletedAfterACommittedWriteAndAnUncachedRead() {
    var pvc = new Action.Prune(Action.Prune.Kind.PVC, "data-zk-3", "uid");
    var delete = new Action.DeleteVolumes(List.of(pvc), List.of());
    var plan = Plans.of(Reason.ENSEMBLE_READY, Duration.ZERO, List.of(delete));
    execute(plan, "nothing");
    assertThat(calls).containsExactly("commitBarrier", "findChangeSincePlan", "prune");
    calls.clear();
    execute(plan, "delete the PVCs.*");
    assertThat(calls).containsExactly("commitBarrier");
  }

  @Test
  void pruneActionRejectsAnUnknownKind() {
    assertThatIllegalArgumentException().isThrownBy(() -> new Action.Prune("Secret", "zk", "uid"));
  }

  @Test
  void onlyAJoinToleratesThatNewPodsKeepStarting() {
    var steps = new PlannerFixture();
    execute(steps.plan(Ensembles.of(5).build(), ObservedStates.healthy(3).synced(4)), "nothing");
    assertThat(calls)
        .containsSequence("checkRemainingVoters", "findChangeBeforeJoin", "reconfigure");
    calls.clear();
    execute(steps.plan(Ensembles.three(), ObservedStates.healthy(5)), "nothing");
    assertThat(calls)
        .containsSequence("checkRemainingVoters", "findChangeSincePlan", "reconfigure");
  }
}
