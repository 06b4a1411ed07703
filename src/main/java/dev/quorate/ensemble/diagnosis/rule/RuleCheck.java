package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.model.quorum.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The check of a diagnostic rule. It is evaluated on the recent samples (periodic readings of the
 * members), either once for the ensemble or once for each member.
 */
public sealed interface RuleCheck
    permits RuleCheck.OfEnsemble, RuleCheck.PerMember, ThresholdMeasure {

  /** Returns one result for the ensemble, or one for each member. */
  List<Result> evaluate(RecentSamples samples, SeverityLimits severityLimits);

  default boolean isPerMember() {
    return this instanceof PerMember;
  }

  /**
   * The evaluation for one member or for the ensemble.
   *
   * @param member empty for the ensemble
   */
  record Result(Optional<MemberId> member, Evaluation evaluation) {}

  /** A check that is evaluated once for the whole ensemble. */
  record OfEnsemble(Function<RecentSamples, Evaluation> evaluator) implements RuleCheck {
    @Override
    public List<Result> evaluate(RecentSamples samples, SeverityLimits severityLimits) {
      return List.of(new Result(Optional.empty(), evaluator.apply(samples)));
    }
  }

  /** A check that is evaluated for each member. */
  record PerMember(BiFunction<RecentSamples, MemberSample, Evaluation> evaluator)
      implements RuleCheck {
    @Override
    public List<Result> evaluate(RecentSamples samples, SeverityLimits severityLimits) {
      return samples.latest().members().values().stream()
          .map(m -> new Result(Optional.of(m.id()), evaluator.apply(samples, m)))
          .toList();
    }
  }
}
