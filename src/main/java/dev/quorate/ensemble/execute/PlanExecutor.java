package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;
import dev.quorate.runtime.write.ApiRejection;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Performs the actions of a plan in order, one at a time. After a write that the API server has
 * rejected, it skips the actions that depend on that write. After any other failure it stops,
 * unless the failed action is disruptive or optional, because no later action depends on those. The
 * automatic expansion of a nearly full volume runs even after such a stop.
 */
public final class PlanExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(PlanExecutor.class);

  public ExecutionResult execute(Plan plan, ClusterWriter writer) {
    var executionProgress = new ExecutionProgress(plan.rejectionPolicy().prerequisites());
    for (Action action : plan.actions()) {
      if (executionProgress.allows(action)) {
        var result = logResult(action, attempt(action, writer));
        executionProgress.record(action, result);
        if (isRejectedExpansion(result)) {
          tryAlternativeExpansions(
              plan.rejectionPolicy().fallbackExpansions(), writer, executionProgress);
        }
      }
    }
    return executionProgress.executionResult();
  }

  /** A quota may allow a smaller expansion, and an admission policy may reject only one PVC. */
  private static void tryAlternativeExpansions(
      List<Action.GrowClaim> alternatives,
      ClusterWriter writer,
      ExecutionProgress executionProgress) {
    for (var expansion : alternatives) {
      var action = new Action.AutoExpandPvc(expansion);
      var result = attempt(action, writer);
      if (!isRejectedExpansion(result)) {
        executionProgress.record(action, logResult(action, result));
        return;
      }
    }
  }

  private static boolean isRejectedExpansion(WriteResult result) {
    return result instanceof WriteResult.Failed failed
        && failed.reason() == Reason.VOLUME_CANNOT_GROW;
  }

  private static WriteResult logResult(Action action, WriteResult result) {
    switch (result) {
      case WriteResult.Unchanged _ -> {}
      case WriteResult.Changed _ ->
          LOG.atInfo().addKeyValue("action", ActionDescription.of(action)).log("done");
      case WriteResult.Failed(Reason reason, String message) ->
          LOG.atLevel(reason == Reason.SITUATION_CHANGED ? Level.INFO : Level.WARN)
              .addKeyValue("action", ActionDescription.of(action))
              .addKeyValue("reason", reason.text())
              .log(message);
    }
    return result;
  }

  /**
   * Converts an unexpected exception to a failure, so that the status is still written and reports
   * it.
   */
  private static WriteResult attempt(Action action, ClusterWriter writer) {
    try {
      return perform(action, writer);
    } catch (RuntimeException e) {
      ApiRejection.rethrowIfNamespaceTerminating(e);
      LOG.atError()
          .addKeyValue("action", ActionDescription.of(action))
          .setCause(e)
          .log("unexpected");
      return new WriteResult.Failed(
          Reason.UNEXPECTED_ERROR,
          "%s: unexpected error: %s".formatted(ActionDescription.of(action), e));
    }
  }

  private static WriteResult perform(Action action, ClusterWriter writer) {
    return switch (action) {
      case Action.Apply apply -> writer.apply(apply);
      case Action.CreateSuperuser create -> writer.createSuperuser(create);
      case Action.CreateCertificates create -> writer.createCertificates(create);
      case Action.CopyCredentials copy -> writer.copyCredentials(copy);
      case Action.AdvanceCaRotation change -> writer.rotateCas(change);
      case Action.AnnotatePvc annotate -> writer.annotatePvc(annotate);
      case Action.UpdatePvc update -> writer.updatePvc(update);
      case Action.UpdateMetadata update -> writer.updateMetadata(update);
      case Action.SaveForRollback save -> writer.saveForRollback(save);
      case Action.AdoptObject take -> writer.adopt(take);
      case Action.AnswerBootstrap answer -> writer.answerBootstrap(answer);
      case Action.RetryStart retry -> writer.retryStart(retry);
      case Action.AutoExpandPvc(var expansion) -> writer.expandPvc(expansion);
      case Action.Prune prune -> writer.prune(prune);
      case Action.DeletePod delete ->
          withQuorumCheck(delete, writer, () -> writer.deletePod(delete));
      case Action.EvictPod evict -> withQuorumCheck(evict, writer, () -> writer.evictPod(evict));
      case Action.Reconfigure change ->
          withQuorumCheck(change, writer, () -> writer.reconfigure(change));
      case Action.AddPod add -> withPreconditions(add, writer, () -> addPod(add, writer));
      case Action.GrowClaim grow -> withPreconditions(grow, writer, () -> writer.expandPvc(grow));
      case Action.OrphanPods orphan ->
          withPreconditions(orphan, writer, () -> writer.orphanPods(orphan));
      case Action.StopMembers stop ->
          withPreconditions(stop, writer, () -> writer.scaleStatefulSet(stop, stop.statefulSet()));
      case Action.BeginHistory begin ->
          withPreconditions(begin, writer, () -> beginHistory(begin, writer));
      case Action.DeleteVolumes delete ->
          writer
              .commitBarrier(delete, delete.contacts())
              .andThen(
                  () -> withPreconditions(delete, writer, () -> deleteVolumes(delete, writer)));
      case Action.RecreateUnboundPvcs recreate ->
          withPreconditions(recreate, writer, () -> recreateUnboundPvcs(recreate, writer));
      case Action.RemovePods remove -> removePods(remove, writer);
      case Action.ReplaceVolumes replace ->
          writer
              .commitBarrier(replace, replace.contacts())
              .andThen(
                  () -> withPreconditions(replace, writer, () -> writer.replaceVolumes(replace)));
    };
  }

  /** A member that leaves the join queue is a change, although its StatefulSet stays the same. */
  private static WriteResult addPod(Action.AddPod add, ClusterWriter writer) {
    var queued =
        add.membership().map(Action.Apply::new).map(writer::apply).orElse(WriteResult.unchanged());
    var scaled = queued.andThen(() -> writer.scaleStatefulSet(add, add.statefulSet()));
    return scaled instanceof WriteResult.Unchanged ? queued : scaled;
  }

  private static WriteResult beginHistory(Action.BeginHistory begin, ClusterWriter writer) {
    var recorded = begin.pvcRecord().map(writer::annotatePvc).orElse(WriteResult.unchanged());
    return recorded
        .andThen(() -> writer.apply(new Action.Apply(begin.membership())))
        .andThen(() -> writer.scaleStatefulSet(begin, begin.statefulSet()));
  }

  private static WriteResult recreateUnboundPvcs(
      Action.RecreateUnboundPvcs recreate, ClusterWriter writer) {
    return writer
        .deleteUnboundPvcs(recreate)
        .andThen(() -> recreate.pod().map(writer::prune).orElse(WriteResult.unchanged()));
  }

  private static WriteResult deleteVolumes(Action.DeleteVolumes delete, ClusterWriter writer) {
    for (var pvc : delete.pvcs()) {
      if (writer.prune(pvc) instanceof WriteResult.Failed failed) {
        return failed;
      }
    }
    return WriteResult.changed();
  }

  /** The uncached precondition check is the last step before the pods are removed. */
  private static WriteResult removePods(Action.RemovePods remove, ClusterWriter writer) {
    var fenced = remove.fence().map(writer::reconfigure).orElse(WriteResult.unchanged());
    Supplier<WriteResult> scale = () -> writer.scaleStatefulSet(remove, remove.statefulSet());
    return fenced
        .andThen(() -> writer.commitBarrier(remove, remove.contacts()))
        .andThen(() -> withPreconditions(remove, writer, scale));
  }

  private static WriteResult withQuorumCheck(
      Action action, ClusterWriter writer, Supplier<WriteResult> write) {
    return writer
        .checkRemainingVoters(action)
        .andThen(() -> withPreconditions(action, writer, write));
  }

  private static WriteResult withPreconditions(
      Action action, ClusterWriter writer, Supplier<WriteResult> write) {
    boolean addsMember =
        action instanceof Action.Reconfigure reconfigure && reconfigure.addsMember();
    var difference = addsMember ? writer.findChangeBeforeJoin() : writer.findChangeSincePlan();
    return difference.map(change -> ActionDescription.skipped(action, change)).orElseGet(write);
  }
}
