package dev.quorate.execute;

import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.Outcomes;
import dev.quorate.plan.Plan;
import dev.quorate.plan.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Performs a plan: in order, one action at a time, and nothing after the first failure. What stands
 * after a disruptive action does not depend on it, and is done even if that failed; so is what
 * stands after something that members can do without.
 */
public final class Executor {
  private static final Logger LOG = LoggerFactory.getLogger(Executor.class);

  public Outcomes execute(Plan plan, ClusterWriter writer) {
    List<Action> done = new ArrayList<>();
    Optional<Outcomes.Failure> failure = Optional.empty();
    for (Action action : plan.actions()) {
      switch (attempt(action, writer)) {
        case WriteResult.Unchanged _ -> {}
        case WriteResult.Changed _ -> {
          LOG.atInfo().addKeyValue("action", ActionText.of(action)).log("done");
          done.add(action);
        }
        case WriteResult.Failed(Reason reason, String message) -> {
          LOG.atLevel(reason == Reason.SITUATION_CHANGED ? Level.INFO : Level.WARN)
              .addKeyValue("action", ActionText.of(action))
              .addKeyValue("reason", reason.text())
              .log(message);
          if (action instanceof Action.Apply apply && apply.isOptional()) {
            continue;
          }
          failure = failure.or(() -> Optional.of(new Outcomes.Failure(action, reason, message)));
          if (!action.isDisruptive()) {
            return new Outcomes(done, failure);
          }
        }
      }
    }
    return new Outcomes(done, failure);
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
      case Action.RemovePods remove -> removePods(remove, writer);
      case Action.ReplaceVolumes replace ->
          failure(writer.barrier(replace, replace.through()))
              .orElseGet(() -> ifStillSo(replace, writer, () -> writer.replaceVolumes(replace)));
    };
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
