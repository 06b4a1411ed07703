package dev.quorate.cli.screen;

import dev.quorate.api.AdvisoryStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.ProblemStatus;
import dev.quorate.cli.cluster.ApplicationSummary;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LastChange;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.SeverityTone;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.ensemble.diagnosis.rule.HeapForecast;
import dev.quorate.ensemble.state.CaRotation;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The problems of a ZookeeperCluster as the operator reports them, together with the operator's
 * health, which shows whether that report can be trusted. It is the input of the {@code doctor}
 * command and the web console.
 *
 * @param advisories known defects of the running ZooKeeper version, for information only
 * @param notReady empty if the members run with the current spec
 * @param requests describes the destructive requests that may still run or are ignored
 * @param applications the users and znodes that are not ready or not protected
 * @param failingBackups the schedules and restore checks that are neither ready nor just starting
 * @param unread which resources could not be listed, and why
 */
public record ClusterCheckup(
    String namespace,
    String cluster,
    OperatorHealth operator,
    Optional<OutdatedStatus> outdated,
    Optional<String> missingDiagnosisReason,
    Optional<Outage> outage,
    Optional<NotReady> notReady,
    List<ProblemStatus> problems,
    List<AdvisoryStatus> advisories,
    List<String> requests,
    Optional<Condition> specWarnings,
    List<ApplicationSummary> applications,
    List<ApplicationSummary> failingBackups,
    List<String> unread,
    Instant now) {
  /**
   * No period is appended to a message that ends in a command, because the user will copy the
   * command.
   */
  private static final Pattern ENDS_IN_COMMAND = Pattern.compile("(:|run|see|with) kubectl [^;]*$");

  /** The problems that have a runbook, but no diagnostic rule. */
  private static final Set<String> NOTICES = Set.of(CaRotation.PROBLEM, PendingRevocation.PROBLEM);

  public static ClusterCheckup of(ClusterFacts facts, OperatorHealth operator) {
    return of(facts, operator, List.of(), null);
  }

  /** Also includes the open requests, and the change that may have broken the ensemble or null. */
  public static ClusterCheckup of(
      ClusterFacts facts, OperatorHealth operator, List<String> requests, LastChange change) {
    return new ClusterCheckup(
        facts.namespace(),
        facts.name(),
        operator,
        OutdatedStatus.of(facts, operator),
        OperatorHealth.missingDiagnosisReason(facts),
        // An outdated status does not show whether the cluster is ready.
        operator.problems().isEmpty() ? Outage.of(facts) : Optional.empty(),
        operator.problems().isEmpty() ? NotReady.of(facts, change) : Optional.empty(),
        facts.problems(),
        facts.advisories(),
        requests,
        facts.condition(ConditionType.SPEC_WARNINGS).filter(Conditions::isTrue),
        facts.applications().stream().filter(a -> !a.isHealthy()).toList(),
        facts.failingBackups(),
        facts.unread().stream().filter(reason -> !requests.contains(reason)).toList(),
        facts.now());
  }

  /** Returns whether nothing needs attention and the status can be trusted. */
  public boolean isClear() {
    return operator.problems().isEmpty()
        && missingDiagnosisReason.isEmpty()
        && outdated.isEmpty()
        && outage.isEmpty()
        && notReady.isEmpty()
        && applications.stream().noneMatch(ApplicationSummary::hasProblem)
        && failingBackups.isEmpty()
        && problems.stream().noneMatch(SeverityTone::isSerious);
  }

  /**
   * Returns the problems to show. A problem of the replicated data appears once for all members.
   */
  public List<ProblemStatus> distinctProblems() {
    return problems.stream().filter(p -> occurrencesOf(p).getFirst().equals(p)).toList();
  }

  /** Members can differ in their heap, so the advice that suffices for all of them comes first. */
  private List<ProblemStatus> occurrencesOf(ProblemStatus problem) {
    if (!DiagnosticRules.isAboutReplicatedData(problem.rule())) {
      return List.of(problem);
    }
    return problems.stream()
        .filter(p -> problem.rule().equals(p.rule()) && Objects.equals(problem.level(), p.level()))
        .sorted(Comparator.comparingLong(ClusterCheckup::recommendedHeap).reversed())
        .toList();
  }

  private static long recommendedHeap(ProblemStatus problem) {
    return HeapForecast.recommendedHeapMebibytes(String.valueOf(problem.message()));
  }

  /** Returns the problems that no other listed problem causes, in their original order. */
  public List<ProblemStatus> rootCauses() {
    return distinctProblems().stream().filter(this::isRootCause).toList();
  }

  /** Returns the root causes of the outage; none if there is no outage. */
  public List<ProblemStatus> outageCauses() {
    if (outage.isEmpty()) {
      return List.of();
    }
    return rootCauses().stream()
        .filter(cause ->
            problems.stream()
                .anyMatch(p ->
                    Objects.equals(p.rule(), cause.rule()) && isRootCause(p) && leadsToOutage(p)))
        .toList();
  }

  private boolean leadsToOutage(ProblemStatus problem) {
    return DiagnosticRules.NO_QUORUM.equals(problem.rule())
        || consequencesOf(problem).stream().anyMatch(this::leadsToOutage);
  }

  /** Returns the root causes that are not among the {@link #outageCauses}. */
  public List<ProblemStatus> otherCauses() {
    var ofOutage = outageCauses();
    return rootCauses().stream().filter(cause -> !ofOutage.contains(cause)).toList();
  }

  private boolean isRootCause(ProblemStatus problem) {
    return problem.causedBy() == null
        || problem.causedBy().equals(problem.rule())
        || problems.stream().noneMatch(p -> problem.causedBy().equals(p.rule()));
  }

  /**
   * Returns the problems that this one causes. If several problems have the same rule, the
   * consequences belong to the first of them.
   */
  public List<ProblemStatus> consequencesOf(ProblemStatus cause) {
    boolean isFirst =
        problems.stream()
            .filter(p -> Objects.equals(p.rule(), cause.rule()))
            .findFirst()
            .filter(cause::equals)
            .isPresent();
    return isFirst
        ? distinctProblems().stream()
            .filter(p -> !isRootCause(p) && Objects.equals(p.causedBy(), cause.rule()))
            .toList()
        : List.of();
  }

  /** Returns the message of a problem as a complete sentence. */
  public static String toSentence(ProblemStatus problem) {
    return toSentence(problem.message());
  }

  static String toSentence(String text) {
    var message = Objects.toString(text, "");
    return message.isEmpty()
            || message.endsWith(".")
            || message.endsWith("?")
            || ENDS_IN_COMMAND.matcher(message).find()
        ? message
        : message + ".";
  }

  /** Formats the affected member and the duration of a problem, to follow its name. */
  public static String formatMemberAndAge(ProblemStatus problem, Instant now) {
    return formatMembersAndAge(List.of(problem), now);
  }

  /** Like {@link #formatMemberAndAge}, for one of the {@link #distinctProblems}. */
  public String formatMembersAndAge(ProblemStatus problem) {
    return formatMembersAndAge(occurrencesOf(problem), now);
  }

  private static String formatMembersAndAge(List<ProblemStatus> occurrences, Instant now) {
    var members =
        occurrences.stream().map(ProblemStatus::member).filter(Objects::nonNull).sorted().toList();
    var suffix = members.isEmpty() ? "" : " (%s)".formatted(String.join(", ", members));
    return "%s, for %s".formatted(suffix, HumanFormat.age(occurrences.getFirst().since(), now));
  }

  /**
   * Returns the command that explains a problem; empty for a rule that this version of the CLI does
   * not know.
   */
  public static Optional<String> explainCommand(ProblemStatus problem) {
    return Optional.ofNullable(problem.rule())
        .filter(rule -> NOTICES.contains(rule) || DiagnosticRules.findByName(rule).isPresent())
        .map(CommandHints::explain);
  }
}
