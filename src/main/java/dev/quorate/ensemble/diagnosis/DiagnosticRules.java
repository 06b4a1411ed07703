package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.ensemble.diagnosis.rule.DiskRules;
import dev.quorate.ensemble.diagnosis.rule.LoadRules;
import dev.quorate.ensemble.diagnosis.rule.NetworkRules;
import dev.quorate.ensemble.diagnosis.rule.PerformanceProbeRules;
import dev.quorate.ensemble.diagnosis.rule.PodProblemRules;
import dev.quorate.ensemble.diagnosis.rule.ProcessRules;
import dev.quorate.ensemble.diagnosis.rule.QuorumRules;
import dev.quorate.ensemble.diagnosis.rule.SessionRules;
import dev.quorate.ensemble.diagnosis.rule.UnevaluatedRules;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The registry of all diagnostic rules, sorted by id. */
public final class DiagnosticRules {
  /** The name of the rule that reports an outage. */
  public static final String NO_QUORUM = "NoQuorum";

  private static final List<DiagnosticRule> ALL =
      Stream.of(
              QuorumRules.ALL,
              PodProblemRules.ALL,
              DiskRules.ALL,
              ProcessRules.ALL,
              NetworkRules.ALL,
              LoadRules.ALL,
              SessionRules.ALL,
              PerformanceProbeRules.ALL,
              List.of(UnevaluatedRules.RULE))
          .flatMap(List::stream)
          .sorted(Comparator.comparing(DiagnosticRule::id))
          .toList();

  private static final Map<String, DiagnosticRule> BY_NAME =
      ALL.stream().collect(Collectors.toUnmodifiableMap(DiagnosticRule::name, Function.identity()));

  private static final Set<String> ABOUT_REPLICATED_DATA =
      Set.of("TooManyNodes", "DataTooLarge", "HeapFilling");

  private DiagnosticRules() {}

  /** Returns whether the rule fires for each member, although all members hold the same data. */
  public static boolean isAboutReplicatedData(String name) {
    return name != null && ABOUT_REPLICATED_DATA.contains(name);
  }

  public static List<DiagnosticRule> all() {
    return ALL;
  }

  public static Optional<DiagnosticRule> findByName(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }
}
