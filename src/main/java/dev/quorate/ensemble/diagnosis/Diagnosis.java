package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.ConsecutiveSamples;
import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.rule.RuleCheck;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.EvaluationGap;
import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.diagnosis.sample.RejectedRequest;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The immutable diagnosis of one ensemble: its recent samples (periodic readings of its members'
 * state and metrics) and the state of each diagnostic rule. {@link #next} evaluates all rules on a
 * new sample, and {@link #problems} returns what is wrong.
 *
 * @param samples the recent samples, or empty before the first one
 * @param sampleCount the number of samples so far
 * @param states the state of each rule and member that is pending or firing
 */
public record Diagnosis(
    Optional<RecentSamples> samples, int sampleCount, Map<Subject, RuleState> states) {
  /** The maximum number of problems, which keeps the status small. */
  public static final int MAX_PROBLEMS = 20;

  /** The number of samples (one minute) after which most problems would have been detected. */
  public static final int MIN_SAMPLES = 4;

  /** The message for an unknown result before there are {@link #MIN_SAMPLES} samples. */
  public static final String TOO_EARLY = "the operator has not collected enough samples";

  /** Longer than the time between two reads of a log, so that no disconnect is missed. */
  private static final Duration DISCONNECT_WINDOW = Duration.ofMinutes(2);

  private static final Diagnosis EMPTY = new Diagnosis(Optional.empty(), 0, Map.of());

  public Diagnosis {
    states = Map.copyOf(states);
  }

  /**
   * A rule together with the member that it is evaluated for; the member is empty for the ensemble.
   */
  record Subject(String rule, Optional<MemberId> member) {}

  /** Returns the diagnosis before the first sample. */
  public static Diagnosis empty() {
    return EMPTY;
  }

  /**
   * Returns the diagnosis after one more sample. A sample that is not later than the newest one is
   * ignored.
   */
  public Diagnosis next(EnsembleSample sample) {
    if (samples.isPresent() && !sample.at().isAfter(samples.get().latest().at())) {
      return this;
    }
    var recent = samples.map(r -> r.next(sample)).orElseGet(() -> RecentSamples.first(sample));
    var thresholds = sample.context().thresholds();
    Map<Subject, RuleState> next = new LinkedHashMap<>();
    List<Subject> unknown = new ArrayList<>();
    for (DiagnosticRule rule : DiagnosticRules.all()) {
      for (RuleCheck.Result result :
          rule.check().evaluate(recent, rule.severityLimits(thresholds))) {
        var subject = new Subject(rule.name(), result.member());
        var state = nextState(subject, result.evaluation(), sample, rule.consecutiveSamples());
        if (!state.isInactive()) {
          next.put(subject, state);
        }
        if (result.evaluation() instanceof Evaluation.Unknown) {
          unknown.add(subject);
        }
      }
    }
    return new Diagnosis(
        Optional.of(recent.withGaps(unexplainedGaps(unknown, sample))), sampleCount + 1, next);
  }

  /** No data is expected from a member or an ensemble that is already reported as down. */
  private List<EvaluationGap> unexplainedGaps(List<Subject> unknown, EnsembleSample sample) {
    if (!sample.formed() || firingRules().stream().anyMatch(FiringRule::isOutage)) {
      return List.of();
    }
    return unknown.stream()
        .filter(subject ->
            subject.member().stream().allMatch(id -> sample.members().get(id).health().isSynced()))
        .map(subject ->
            new EvaluationGap(
                subject.rule(), subject.member().map(sample.context().resourceNames()::pod)))
        .toList();
  }

  private RuleState nextState(
      Subject subject, Evaluation evaluation, EnsembleSample sample, ConsecutiveSamples required) {
    var previous =
        required.endsWithPod()
                && subject.member().filter(id -> hasLostItsPod(id, sample)).isPresent()
            ? RuleState.INACTIVE
            : states.getOrDefault(subject, RuleState.INACTIVE);
    return previous.next(evaluation, sample.at(), required);
  }

  private boolean hasLostItsPod(MemberId id, EnsembleSample sample) {
    var before = samples.map(recent -> recent.latest().members().get(id)).map(MemberSample::podUid);
    return !before.equals(Optional.ofNullable(sample.members().get(id)).map(MemberSample::podUid));
  }

  /** Returns the {@link #MAX_PROBLEMS} most severe problems, root causes first. */
  public List<Problem> problems() {
    return samples.map(this::problems).orElse(List.of());
  }

  private List<Problem> problems(RecentSamples recent) {
    var resourceNames = recent.latest().context().resourceNames();
    var analysis = new RootCauseAnalysis(firingRules(), recent.latest());
    return analysis.selectMostSevere(MAX_PROBLEMS).stream()
        .map(firing ->
            firing.toProblem(resourceNames, analysis.findCause(firing), logOf(recent, firing)))
        .toList();
  }

  private static LogEvidence logOf(RecentSamples recent, FiringRule firing) {
    var member = firing.member().map(recent.latest().members()::get);
    return member.map(MemberSample::log).orElse(LogEvidence.NONE);
  }

  /**
   * Returns the members whose logs may hold more evidence, each with the names of the rules
   * concerned. These are members that have a problem, and members that are not synced while the
   * ensemble has a problem. After clients have lost connections, any serving member may have
   * rejected a request. Members without a pod have no log and are left out.
   */
  public SortedMap<MemberId, Set<String>> membersNeedingLogs() {
    SortedMap<MemberId, Set<String>> rulesByMember = new TreeMap<>();
    if (samples.isEmpty()) {
      return rulesByMember;
    }
    var firings = firingRules();
    boolean lostConnections = haveClientsLostConnections(samples.get());
    for (var member : samples.get().latest().members().values()) {
      Set<String> rules = new TreeSet<>();
      firings.stream()
          .filter(firing -> needsLog(firing, member))
          .forEach(firing -> rules.add(firing.rule().name()));
      if (lostConnections && member.serving().isPresent()) {
        rules.add(RejectedRequest.RULE);
      }
      if (!rules.isEmpty()) {
        rulesByMember.put(member.id(), rules);
      }
    }
    return rulesByMember;
  }

  /** A disconnected client either resumes its session on any member, or lets it expire. */
  private static boolean haveClientsLostConnections(RecentSamples recent) {
    return recent.latest().members().values().stream()
        .map(member ->
            recent.totalIncrease(
                member,
                DISCONNECT_WINDOW,
                DiagnosticMetric.SESSIONS_RESUMED,
                DiagnosticMetric.SESSIONS_EXPIRED))
        .anyMatch(disconnects -> disconnects.orElse(0) > 0);
  }

  private boolean needsLog(FiringRule firing, MemberSample member) {
    var synced = samples.orElseThrow().latest().quorum().synced();
    return firing.severity() != Severity.INFO
        && member.observed().pod().isPresent()
        && firing.member().map(member.id()::equals).orElse(!synced.contains(member.id()));
  }

  private List<FiringRule> firingRules() {
    List<FiringRule> firings = new ArrayList<>();
    states.forEach((subject, state) -> {
      if (state.reported().isPresent()) {
        var rule = DiagnosticRules.findByName(subject.rule()).orElseThrow();
        var since = state.firstMatchAt().orElseThrow();
        firings.add(new FiringRule(rule, subject.member(), since, state.reported().get()));
      }
    });
    return firings;
  }

  /** Returns the rules that may be silent only because there are too few samples so far. */
  public Set<String> undecidedRules() {
    return DiagnosticRules.all().stream()
        .filter(rule -> sampleCount <= rule.consecutiveSamples().samplesUntilDecided())
        .map(DiagnosticRule::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Whether there is no warning and no critical problem. The result is unknown until there are
   * enough samples, and while no server responds.
   */
  public Probed<Boolean> isClear() {
    if (firingRules().stream().anyMatch(firing -> firing.severity() != Severity.INFO)) {
      return Probed.known(false);
    }
    if (sampleCount < MIN_SAMPLES) {
      return Probed.unknown(TOO_EARLY);
    }
    return samples.orElseThrow().latest().hasAnyServerResponded()
        ? Probed.known(true)
        : Probed.unknown("no member responds to the operator");
  }
}
