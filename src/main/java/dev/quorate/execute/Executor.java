package dev.quorate.execute;

import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.Outcomes;
import dev.quorate.plan.Plan;
import dev.quorate.plan.WriteResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Performs a plan in order, one action at a time. After a write that the API server has rejected,
 * it skips the actions that depend on that write. After any other failure it stops, unless the
 * failed action is disruptive or optional, because no later action depends on those.
 */
public final class Executor {
  private static final Logger LOG = LoggerFactory.getLogger(Executor.class);

  public Outcomes execute(Plan plan, ClusterWriter writer) {
    var progress = new Progress(plan.onRejection().prerequisites());
    for (Action action : plan.actions()) {
      if (progress.admits(action)) {
        var result = logged(action, attempt(action, writer));
        progress.record(action, result);
        if (isRejectedGrowth(result)) {
          growInstead(plan.onRejection().otherGrowth(), writer, progress);
        }
      }
    }
    return progress.outcomes();
  }

  /** A quota may have room for a smaller step, and a policy may reject only one PVC. */
  private static void growInstead(
      List<Action.GrowClaim> alternatives, ClusterWriter writer, Progress progress) {
    for (var growth : alternatives) {
      var action = new Action.GrowUnasked(growth);
      var result = attempt(action, writer);
      if (!isRejectedGrowth(result)) {
        progress.record(action, logged(action, result));
        return;
      }
    }
  }

  private static boolean isRejectedGrowth(WriteResult result) {
    return result instanceof WriteResult.Failed failed
        && failed.reason() == Reason.VOLUME_CANNOT_GROW;
  }

  private static WriteResult logged(Action action, WriteResult result) {
    switch (result) {
      case WriteResult.Unchanged _ -> {}
      case WriteResult.Changed _ ->
          LOG.atInfo().addKeyValue("action", ActionText.of(action)).log("done");
      case WriteResult.Failed(Reason reason, String message) ->
          LOG.atLevel(reason == Reason.SITUATION_CHANGED ? Level.INFO : Level.WARN)
              .addKeyValue("action", ActionText.of(action))
              .addKeyValue("reason", reason.text())
              .log(message);
    }
    return result;
  }

  /** Whatever goes wrong, the status is written, and says so. */
  private static WriteResult attempt(Action action, ClusterWriter writer) {
    try {
      return perform(action, writer);
    } catch (RuntimeException e) {
      LOG.atError().addKeyValue("action", ActionText.of(action)).setCause(e).log("unexpected");
      return new WriteResult.Failed(
          Reason.UNEXPECTED_ERROR, "%s: unexpected error: %s".formatted(ActionText.of(action), e));
    }
  }

  private static WriteResult perform(Action action, ClusterWriter writer) {
    return switch (action) {
      case Action.Apply apply -> writer.apply(apply);
      case Action.CreateSuperuser create -> writer.createSuperuser(create);
      case Action.CreateCertificates create -> writer.createCertificates(create);
      case Action.ChangeAuthorities change -> writer.changeAuthorities(change);
      case Action.AnnotateClaim annotate -> writer.annotate(annotate);
      case Action.TakeIn take -> writer.takeIn(take);
      case Action.AnswerBootstrap answer -> writer.answer(answer);
      case Action.RetryStart retry -> writer.retryStart(retry);
      case Action.GrowUnasked(var growth) -> writer.grow(growth);
      case Action.Prune prune -> writer.prune(prune);
      case Action.DeletePod delete -> ifQuorumHolds(delete, writer, () -> writer.deletePod(delete));
      case Action.EvictPod evict -> ifQuorumHolds(evict, writer, () -> writer.evictPod(evict));
      case Action.Reconfigure change ->
          ifQuorumHolds(change, writer, () -> writer.reconfigure(change));
      case Action.AddPod add -> ifStillSo(add, writer, () -> writer.resize(add, add.set()));
      case Action.GrowClaim grow -> ifStillSo(grow, writer, () -> writer.grow(grow));
      case Action.OrphanPods orphan -> ifStillSo(orphan, writer, () -> writer.orphan(orphan));
      case Action.StopMembers stop ->
          ifStillSo(stop, writer, () -> writer.resize(stop, stop.set()));
      case Action.BeginHistory begin ->
          ifStillSo(
              begin,
              writer,
              () ->
                  failure(writer.apply(new Action.Apply(begin.membership())))
                      .orElseGet(() -> writer.resize(begin, begin.set())));
      case Action.DeleteVolumes delete ->
          failure(writer.barrier(delete, delete.through()))
              .orElseGet(() -> ifStillSo(delete, writer, () -> deleteVolumes(delete, writer)));
      case Action.RemovePods remove -> removePods(remove, writer);
      case Action.ReplaceVolumes replace ->
          failure(writer.barrier(replace, replace.through()))
              .orElseGet(() -> ifStillSo(replace, writer, () -> writer.replaceVolumes(replace)));
    };
  }

  private static WriteResult deleteVolumes(Action.DeleteVolumes delete, ClusterWriter writer) {
    for (var claim : delete.claims()) {
      if (writer.prune(claim) instanceof WriteResult.Failed failed) {
        return failed;
      }
    }
    return WriteResult.changed();
  }

  /** The look at the world is the last thing before the pods go. */
  private static WriteResult removePods(Action.RemovePods remove, ClusterWriter writer) {
    return remove
        .fence()
        .flatMap(fence -> failure(writer.reconfigure(fence)))
        .or(() -> failure(writer.barrier(remove, remove.through())))
        .orElseGet(() -> ifStillSo(remove, writer, () -> writer.resize(remove, remove.set())));
  }

  private static Optional<WriteResult> failure(WriteResult result) {
    return result instanceof WriteResult.Failed ? Optional.of(result) : Optional.empty();
  }

  private static WriteResult ifQuorumHolds(
      Action action, ClusterWriter writer, Supplier<WriteResult> effect) {
    return failure(writer.checkRemainingVoters(action))
        .orElseGet(() -> ifStillSo(action, writer, effect));
  }

  private static WriteResult ifStillSo(
      Action action, ClusterWriter writer, Supplier<WriteResult> effect) {
    return writer
        .differsFromPlan()
        .<WriteResult>map(what ->
            new WriteResult.Failed(
                Reason.SITUATION_CHANGED,
                "%s: not done, because meanwhile %s".formatted(ActionText.of(action), what)))
        .orElseGet(effect);
  }
}
