package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/**
 * The thresholds of an ensemble's diagnostic rules, and the settings of the performance probe,
 * which measures each member with client requests ({@code spec.diagnosis}).
 */
@ResourcePart
public record DiagnosisSpec(
    @JsonPropertyDescription(
            "Overrides the thresholds of diagnostic rules, by rule name. For example,"
                + " SlowLogDisk: 50 reports an average fsync time above 50 ms. See"
                + " docs/reference/diagnostic-rules.md. Default: the operator's thresholds.")
        @Size(max = 50)
        @ValidationRule(
            value = "self.all(k, k in [" + THRESHOLDS + "])",
            message =
                "diagnosis.thresholds: a key is not a rule with a threshold; use a rule from"
                    + " docs/reference/diagnostic-rules.md, such as SlowLogDisk")
        @ValidationRule(
            value = "self.all(k, self[k] >= 0.0 && (self[k] < 100.0 || !(k in [" + SHARES + "])))",
            message =
                "diagnosis.thresholds: values must not be negative, and percentages must be below"
                    + " 100, for example DiskFilling: 80")
        @Change(Cost.NOTHING)
        Map<String, Double> thresholds,
    @JsonPropertyDescription(
            "A probe that sends client requests to each member to measure latency and"
                + " availability.")
        PerformanceProbeSpec performanceProbe) {

  /** The rules whose threshold is a percentage. */
  public static final String SHARES =
      "'DiskFilling', 'FileDescriptors', 'HeapPressure', 'ProcessorLimit', 'ZxidRollOver'";

  /** All rules that have a numeric threshold. */
  public static final String THRESHOLDS =
      SHARES
          + ", 'AuthFailures', 'ConnectionChurn', 'ConnectionImbalance', 'ConnectionLimit',"
          + " 'ContainerRestarted', 'DataDivergence', 'DataTooLarge', 'EphemeralSurge', 'HeapFilling',"
          + " 'LaggingMember', 'LeaderFlapping', 'LongPauses', 'OversizeData', 'PendingSyncs', 'ProbeSlow',"
          + " 'QuotaNearlyUsed', 'RequestQueue', 'SaslLoginFailures', 'SessionsExpiring', 'SlowElection', 'SlowLogDisk', 'SlowReads',"
          + " 'SlowSnapshots', 'SlowSync', 'SlowWrites', 'SyncLoops', 'ThrottlingActive',"
          + " 'TooManyNodes', 'TooManyWatches', 'UnrecoverableError', 'WatchStorm'";
}
