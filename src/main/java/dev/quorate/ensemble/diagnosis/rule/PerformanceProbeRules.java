package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.rule.RuleCheck.PerMember;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.PerformanceProbeSummary;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The diagnostic rules for the performance probe, which creates, reads and deletes a znode through
 * each member as a client would. They report members on which these requests fail or are slow. They
 * never match if the probe is disabled.
 */
public final class PerformanceProbeRules {
  private static final int MIN_CONSECUTIVE_FAILURES = 3;

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D14", "ProbeFails", ProblemArea.CLIENTS, Severity.CRITICAL)
              .withAdvice(
                  "fails the performance probe, although it reports that it is healthy",
                  "Clients of this member may get errors or timeouts",
                  "Check the NetworkPolicies for port 2181, the connection limits and the"
                      + " superuser password",
                  SuggestedCommands.LOG)
              .firesWhen(ConsecutiveSamples.of(4), new PerMember((_, m) -> checkProbeFailures(m)))
              .causing("ProbeSlow"),
          rule("D54", "ProbeSlow", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "responds slowly to the performance probe",
                  "Clients of this member probably see the same latency as the probe",
                  "Check the member's disk and CPU. If the member itself reports low latency,"
                      + " check the network between the clients and the member",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "median of the slowest request per probe round",
                          "ms",
                          (_, m) -> probeLatencyMillis(m))
                      .above(200)));

  private PerformanceProbeRules() {}

  /**
   * Matches only synced members, because other rules cover a member that reports that it does not
   * serve. The kind is constant, because the error text may differ in each round.
   */
  private static Evaluation checkProbeFailures(MemberSample member) {
    var probe = member.probe();
    return member.health().isSynced() && probe.failures() >= MIN_CONSECUTIVE_FAILURES
        ? Evaluation.match(
            Severity.CRITICAL,
            "failed rounds",
            "at least %d consecutive probe rounds failed; last error: %s"
                .formatted(MIN_CONSECUTIVE_FAILURES, probe.lastError()))
        : Evaluation.noMatch();
  }

  /** Returns 0 for a member that is not probed or not synced. */
  private static OptionalDouble probeLatencyMillis(MemberSample member) {
    return member.health().isSynced() && !member.probe().equals(PerformanceProbeSummary.NONE)
        ? member.probe().medianMillis()
        : OptionalDouble.of(0);
  }
}
