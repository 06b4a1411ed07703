package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.model.Reason;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every diagnostic rule is complete and consistent with the others. */
class DiagnosticRulesTest {
  static List<DiagnosticRule> rules() {
    return DiagnosticRules.all();
  }

  @Test
  void ruleIdsAndNamesAreUnique() {
    assertThat(DiagnosticRules.all())
        .extracting(DiagnosticRule::id)
        .doesNotHaveDuplicates()
        .isSorted();
    assertThat(DiagnosticRules.all()).extracting(DiagnosticRule::name).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @MethodSource("rules")
  void ruleNameIsCamelCaseAndDiffersFromAllReasons(DiagnosticRule rule) {
    assertThat(rule.id()).matches("D\\d\\d");
    assertThat(rule.name()).matches("([A-Z][a-z]+)+");
    assertThat(Arrays.stream(Reason.values()).map(Reason::text)).doesNotContain(rule.name());
  }

  @ParameterizedTest
  @MethodSource("rules")
  void ruleHasSymptomImpactRemedyAndCommand(DiagnosticRule rule) {
    var advice = rule.advice();
    assertThat(advice.symptom()).isNotBlank().matches("[a-z].*[^.]");
    assertThat(advice.impact()).isNotBlank().matches("[A-Z].*[^.]");
    assertThat(advice.remedy()).isNotBlank().matches("[A-Z].*[^.]");
    assertThat(advice.command()).startsWith("kubectl ").contains("{namespace}");
    assertThat(advice.withNames("", "", "").toString()).doesNotContainPattern("\\{[a-z]+}");
  }

  /** Users may run the command before they have read the rest of the advice. */
  @ParameterizedTest
  @MethodSource("rules")
  void suggestedCommandIsReadOnly(DiagnosticRule rule) {
    assertThat(rule.advice().command())
        .matches("kubectl (get|describe|logs|zk (status|top|tree|clients|sizing)) [^;|&>]*");
  }

  @ParameterizedTest
  @MethodSource("rules")
  void onlyPerMemberRulesUseThePodPlaceholder(DiagnosticRule rule) {
    if (!rule.check().isPerMember()) {
      assertThat(rule.advice().toString()).doesNotContain("{pod}");
    }
  }

  @ParameterizedTest
  @MethodSource("rules")
  void criticalLimitIsAboveTheWarningThreshold(DiagnosticRule rule) {
    rule.thresholdMeasure()
        .flatMap(m -> m.critical().stream().boxed().findFirst())
        .ifPresent(critical ->
            assertThat(critical).isGreaterThan(rule.thresholdMeasure().orElseThrow().threshold()));
  }

  @ParameterizedTest
  @MethodSource("rules")
  void consequencesNameExistingRules(DiagnosticRule rule) {
    assertThat(rule.consequences()).allMatch(name -> DiagnosticRules.findByName(name).isPresent());
  }

  /** In a cycle every problem would be a consequence, and none would be the root cause. */
  @ParameterizedTest
  @MethodSource("rules")
  void consequencesHaveNoCycles(DiagnosticRule rule) {
    Set<String> reached = new HashSet<>();
    collectConsequences(rule, reached);
    assertThat(reached).doesNotContain(rule.name());
  }

  private static void collectConsequences(DiagnosticRule rule, Set<String> reached) {
    for (String name : rule.consequences()) {
      if (reached.add(name)) {
        collectConsequences(DiagnosticRules.findByName(name).orElseThrow(), reached);
      }
    }
  }
}
