package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.DesiredResourcesCase;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Plans;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlanExecutorTest {
  private static final Action SUPERUSER = new Action.CreateSuperuser();
  private static final Action ANNOTATE = new Action.AnnotatePvc("data-zk-0", "u", Map.of());
  private static final Action PRUNE = new Action.Prune("ConfigMap", "zk-config-old", "u");
  private static final Action DELETE =
      new Action.DeletePod(new MemberId(1), "zk-0", "u", "7", Reason.HEALING, "it has ended");
  private static final Action.RemovePods REMOVE =
      new Action.RemovePods(
          List.of(new MemberId(4)), Optional.empty(), set(3), List.of(), "zk-3 left");

  private final FakeClusterWriter writer = new FakeClusterWriter();

  private List<String> execute(Action... actions) {
    var plan = Plans.of(Reason.FORMING, Duration.ofSeconds(1), List.of(actions));
    var executionResult = new PlanExecutor().execute(plan, writer);
    List<String> messages = new ArrayList<>();
    executionResult.done().forEach(a -> messages.add("done: " + ActionDescription.of(a)));
    executionResult.failure().ifPresent(f -> messages.add(f.reason() + ": " + f.message()));
    return messages;
  }

  /** The status must still be written and must report the error. */
  @Test
  void unexpectedExceptionIsReportedAsAFailure() {
    writer.error = Optional.of(new IllegalArgumentException("no server"));
    assertThat(execute(ANNOTATE, PRUNE))
        .containsExactly(
            "UnexpectedError: annotate PVC data-zk-0: unexpected error:"
                + " java.lang.IllegalArgumentException: no server");
    assertThat(writer.calls).containsExactly("annotate");
  }

  @Test
  void noPodIsDeletedWhileARemainingVoterFailsTheWriteCheck() {
    writer.result(
        "write check", new WriteResult.Failed(Reason.VOTER_NOT_SYNCED, "zk-1 is cut off"));
    assertThat(execute(DELETE)).containsExactly("VoterNotSynced: zk-1 is cut off");
    assertThat(writer.calls).isEmpty();
  }

  @Test
  void actionsRunInPlanOrderAndOnlyChangesAreReported() {
    writer.result("prune", WriteResult.unchanged());
    assertThat(execute(ANNOTATE, SUPERUSER, PRUNE))
        .containsExactly("done: annotate PVC data-zk-0", "done: create the superuser Secret");
    assertThat(writer.calls).containsExactly("annotate", "create", "prune");
  }

  /** The failed write may be a prerequisite of a later deletion. */
  @Test
  void executionStopsAfterTheFirstFailure() {
    writer.result("annotate", new WriteResult.Failed(Reason.API_REFUSED, "403 Forbidden"));
    assertThat(execute(ANNOTATE, SUPERUSER, DELETE)).containsExactly("ApiRefused: 403 Forbidden");
    assertThat(writer.calls).containsExactly("annotate");
  }

  @Test
  void rejectedMetadataIsReportedOnlyIfTheSpecNeedsIt() {
    writer.result("metadata", new WriteResult.Failed(Reason.API_REFUSED, "403 Forbidden"));

    assertThat(execute(new Action.UpdateMetadata("Pod", "zk-0", "u", Map.of(), Map.of(), true)))
        .isEmpty();
    assertThat(
            execute(new Action.UpdateMetadata("Secret", "zk-ca", "u", Map.of(), Map.of(), false)))
        .containsExactly("ApiRefused: 403 Forbidden");
  }

  @Test
  void executionContinuesIfAPerMemberServiceIsRejected() {
    var ensemble = Ensembles.three();
    var desired =
        Renderings.of(ensemble, Topologies.formed(ensemble), DesiredResourcesCase.SCRIPTS);
    writer.result("apply", new WriteResult.Failed(Reason.API_REFUSED, "403 exceeded quota"));
    assertThat(execute(new Action.Apply(desired.voterServices().getFirst()), SUPERUSER))
        .containsExactly("done: create the superuser Secret");
    assertThat(execute(new Action.Apply(desired.clientService()), SUPERUSER))
        .containsExactly("ApiRefused: 403 exceeded quota");
  }

  @Test
  void actionsAfterAFailedDisruptiveActionStillRun() {
    writer.result("delete", new WriteResult.Failed(Reason.API_REFUSED, "403 Forbidden"));
    assertThat(execute(DELETE, PRUNE))
        .containsExactly("done: " + ActionDescription.of(PRUNE), "ApiRefused: 403 Forbidden");
    assertThat(writer.calls).containsExactly("check", "delete", "prune");
  }

  /** A stale read must not cause the deletion of a live pod or PVC. */
  @Test
  void preconditionsAreCheckedBeforeAPodIsDeleted() {
    assertThat(execute(DELETE)).containsExactly("done: delete pod zk-0 (it has ended)");
    assertThat(writer.calls).containsExactly("check", "delete");
  }

  @Test
  void preconditionsAreCheckedBeforeExpandingAPvcOrOrphaningPods() {
    var grow = new Action.GrowClaim("data-zk-0", "u", "7", "1Gi", "2Gi", "put it back");
    var orphan = new Action.OrphanPods("zk", "u", "7", "its templates cannot be changed");
    assertThat(execute(grow, orphan))
        .containsExactly(
            "done: expand PVC data-zk-0 from 1Gi to 2Gi",
            "done: delete StatefulSet zk but keep its pods");
    assertThat(writer.calls).containsExactly("check", "grow data-zk-0", "check", "orphan zk");
  }

  @Test
  void podIsNotDeletedIfTheStateHasChanged() {
    writer.difference = Optional.of("the spec has changed");
    assertThat(execute(DELETE))
        .containsExactly(
            "SituationChanged: delete pod zk-0 (it has ended): skipped, because the spec has"
                + " changed; the operator will plan again");
    assertThat(writer.calls).containsExactly("check");
  }

  @Test
  void barrierAndPreconditionCheckPrecedeAScaleDown() {
    assertThat(execute(REMOVE)).containsExactly("done: remove pods (zk-3 left)");
    assertThat(writer.calls).containsExactly("barrier", "check", "resize to 3");
  }

  @Test
  void noPodIsRemovedIfTheBarrierFails() {
    writer.result("barrier", new WriteResult.Failed(Reason.OUTCOME_UNKNOWN, "no answer"));
    assertThat(execute(REMOVE)).containsExactly("OutcomeUnknown: no answer");
    assertThat(writer.calls).containsExactly("barrier");
  }

  @Test
  void preconditionsAreCheckedBeforeAReconfigOrAScaleUp() {
    var config = new QuorumConfig(1L << 32, Topologies.servers(Ensembles.three()));
    var leave =
        new Action.Reconfigure(
            new MemberId(3),
            MembershipChange.leave(new MemberId(3)),
            config,
            List.of(),
            "zk-2 leaves");
    execute(leave);
    execute(new Action.AddPod(new MemberId(4), Optional.empty(), set(4), "zk-3 is made"));
    writer.difference = Optional.of("the spec has changed");
    execute(leave);
    assertThat(writer.calls)
        .containsExactly("check", "reconfigure", "check", "resize to 4", "check");
  }

  private static StatefulSet set(int replicas) {
    return new StatefulSetBuilder().withNewSpec().withReplicas(replicas).endSpec().build();
  }

  /** A writer that returns configured results and records its calls. */
  private static final class FakeClusterWriter implements ClusterWriter {
    private final List<String> calls = new ArrayList<>();
    private final Map<String, WriteResult> results = new TreeMap<>();
    private Optional<String> difference = Optional.empty();
    private Optional<RuntimeException> error = Optional.empty();

    void result(String call, WriteResult result) {
      results.put(call, result);
    }

    private WriteResult answer(String call) {
      calls.add(call);
      error.ifPresent(e -> {
        throw e;
      });
      return results.getOrDefault(call, WriteResult.changed());
    }

    @Override
    public WriteResult apply(Action.Apply action) {
      return answer("apply");
    }

    @Override
    public WriteResult checkRemainingVoters(Action action) {
      return results.getOrDefault("write check", WriteResult.unchanged());
    }

    @Override
    public WriteResult saveForRollback(Action.SaveForRollback action) {
      return answer("save for rollback");
    }

    @Override
    public WriteResult adopt(Action.AdoptObject action) {
      return answer("take in");
    }

    @Override
    public WriteResult createSuperuser(Action.CreateSuperuser action) {
      return answer("create");
    }

    @Override
    public WriteResult rotateCas(Action.AdvanceCaRotation action) {
      return answer("change authorities");
    }

    @Override
    public WriteResult copyCredentials(Action.CopyCredentials action) {
      return answer("change authorities");
    }

    @Override
    public WriteResult createCertificates(Action.CreateCertificates action) {
      return answer("create");
    }

    @Override
    public WriteResult annotatePvc(Action.AnnotatePvc action) {
      return answer("annotate");
    }

    @Override
    public WriteResult updateMetadata(Action.UpdateMetadata action) {
      return answer("metadata");
    }

    @Override
    public WriteResult updatePvc(Action.UpdatePvc action) {
      return answer("update");
    }

    @Override
    public WriteResult answerBootstrap(Action.AnswerBootstrap action) {
      return answer("answer");
    }

    @Override
    public WriteResult retryStart(Action.RetryStart action) {
      return answer("retry");
    }

    @Override
    public WriteResult prune(Action.Prune action) {
      return answer("prune");
    }

    @Override
    public WriteResult deletePod(Action.DeletePod action) {
      return answer("delete");
    }

    @Override
    public WriteResult evictPod(Action.EvictPod action) {
      return answer("evict");
    }

    @Override
    public WriteResult reconfigure(Action.Reconfigure action) {
      return answer("reconfigure");
    }

    @Override
    public WriteResult commitBarrier(Action action, List<String> through) {
      return answer("barrier");
    }

    @Override
    public WriteResult replaceVolumes(Action.ReplaceVolumes action) {
      return answer("replace volumes");
    }

    @Override
    public WriteResult deleteUnboundPvcs(Action.RecreateUnboundPvcs action) {
      return answer("delete unbound PVCs");
    }

    @Override
    public WriteResult scaleStatefulSet(Action action, StatefulSet set) {
      return answer("resize to " + set.getSpec().getReplicas());
    }

    @Override
    public WriteResult expandPvc(Action.GrowClaim action) {
      return answer("grow " + action.pvc());
    }

    @Override
    public WriteResult orphanPods(Action.OrphanPods action) {
      return answer("orphan " + action.statefulSet());
    }

    @Override
    public Optional<String> findChangeSincePlan() {
      calls.add("check");
      return difference;
    }
  }
}
