package dev.quorate.cli.screen;

import dev.quorate.api.AdvisoryStatus;
import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.LeaderStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.ProblemStatus;
import dev.quorate.api.QuorumStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ApplicationSummary;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ConditionTone;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.SeverityTone;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.TextPage;
import dev.quorate.cli.text.Tone;
import dev.quorate.model.kubernetes.ConditionType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the output of {@code status} for one ZookeeperCluster: its conditions, members and
 * problems, and what the operator is waiting for.
 */
public final class ClusterScreen {
  private static final String INDENT = "  ";

  private static final int MAX_APPLICATION_ROWS = 10;
  private static final String PLACEHOLDER = "-";

  private final ClusterFacts facts;
  private final OperatorHealth operator;
  private final Optional<OutdatedStatus> outdated;
  private final CommandHints commandHints;
  private final TextPage textPage;

  private ClusterScreen(ClusterFacts facts, OperatorHealth operator, ColorMode colorMode) {
    this.facts = facts;
    this.operator = operator;
    this.outdated = OutdatedStatus.of(facts, operator);
    this.commandHints = new CommandHints(facts.namespace(), facts.name());
    this.textPage = new TextPage(colorMode);
  }

  public static List<String> of(ClusterFacts facts, OperatorHealth operator, ColorMode colorMode) {
    return new ClusterScreen(facts, operator, colorMode).lines();
  }

  private List<String> lines() {
    addHeadline();
    addConditions();
    addMembers();
    addApplications(facts.applications());
    addBackups();
    facts.unread().forEach(reason -> textPage.blankLine().paragraph(reason));
    addProblems();
    addBlockers();
    addRollout();
    facts.plan().ifPresent(this::addPlan);
    addAdvisories();
    return textPage.toLines();
  }

  private void addHeadline() {
    List<String> parts = new ArrayList<>();
    var title = textPage.bold(facts.name()) + " in " + facts.namespace();
    if (outdated.isPresent()) {
      outdated.get().addTo(textPage, title + "   ", operator);
      textPage.section(outdated.get().lastKnownTitle(facts.now()) + ":");
    } else {
      parts.add(title);
      parts.add(formatReadiness());
    }
    facts
        .status()
        .map(ZookeeperClusterStatus::version)
        .ifPresent(version -> parts.add("ZooKeeper " + version));
    facts
        .status()
        .map(ZookeeperClusterStatus::quorum)
        .map(QuorumStatus::summary)
        .ifPresent(summary -> parts.add("quorum " + summary));
    parts.add(formatLeader());
    textPage.line(String.join("   ", parts));
    facts
        .status()
        .map(ZookeeperClusterStatus::endpoint)
        .ifPresent(endpoint -> textPage.line("clients connect to " + endpoint));
    facts
        .condition(ConditionType.RESTORED)
        .ifPresent(restored ->
            textPage.paragraph(
                "%s ago, the operator %s"
                    .formatted(
                        HumanFormat.age(restored.lastTransitionTime(), facts.now()),
                        restored.message())));
    if (facts.status().isEmpty()) {
      textPage.paragraph(
          "The operator has not written a status yet. To find the cause: " + commandHints.doctor());
    }
  }

  private String formatReadiness() {
    if (NotReady.of(facts, null).filter(notReady -> notReady.since() == null).isPresent()) {
      return textPage.style(Tone.WARNING, OutdatedStatus.LABEL);
    }
    return facts
        .condition(ConditionType.READY)
        .map(c ->
            textPage.style(
                ConditionTone.of(c),
                ConditionTone.isHealthy(c) ? "ready" : "not ready: " + c.reason()))
        .orElse(textPage.style(Tone.WARNING, "no status"));
  }

  private String formatLeader() {
    var currentLeader = facts.reportedLeader().orElse(null);
    if (currentLeader == null) {
      return textPage.style(Tone.BAD, "no leader");
    }
    Optional<LeaderStatus> latest =
        facts
            .status()
            .map(ZookeeperClusterStatus::leaderHistory)
            .filter(history -> !history.isEmpty())
            .map(List::getFirst)
            .filter(change -> Objects.equals(change.to(), currentLeader));
    return "leader "
        + currentLeader
        + latest.map(change -> " for " + HumanFormat.age(change.time(), facts.now())).orElse("");
  }

  /**
   * Adds the unhealthy conditions. DiagnosisClear is omitted if there are problems, because those
   * are listed below.
   */
  private void addConditions() {
    var unhealthy =
        facts.conditions().stream()
            .filter(c -> !ConditionTone.isHealthy(c))
            .filter(c ->
                facts.problems().isEmpty()
                    || !ConditionType.DIAGNOSIS_CLEAR.text().equals(c.type()))
            .toList();
    if (facts.conditions().isEmpty()) {
      return;
    }
    textPage.blankLine();
    if (!facts.failingBackups().isEmpty()) {
      textPage.line(textPage.style(Tone.BAD, "Backups have problems; see below."));
    } else if (unhealthy.isEmpty() && outdated.isEmpty() && facts.isReconciled()) {
      var verdict =
          facts.conditions().stream().allMatch(ConditionTone::isHealthy)
              ? "All conditions are healthy."
              : "All conditions except DiagnosisClear are healthy; see the problems below.";
      boolean needsAttention =
          facts.applications().stream().anyMatch(ApplicationSummary::hasProblem);
      textPage.paragraph(needsAttention ? verdict + " Users or znodes have problems." : verdict);
    }
    var shownMessages = new ArrayList<String>();
    unhealthy.forEach(c -> addCondition(c, shownMessages));
  }

  private void addCondition(Condition condition, List<String> shownMessages) {
    textPage.line(
        "%s is %s: %s, for %s"
            .formatted(
                textPage.style(ConditionTone.of(condition), condition.type()),
                condition.status(),
                condition.reason(),
                HumanFormat.age(condition.lastTransitionTime(), facts.now())));
    String message = Objects.toString(condition.message(), "");
    if (!message.isEmpty() && !shownMessages.contains(message)) {
      shownMessages.add(message);
      textPage.paragraph(INDENT, message);
    }
  }

  private void addMembers() {
    var table = new MemberTable(facts, outdated.isPresent());
    textPage.blankLine();
    if (table.isEmpty()) {
      textPage.line("There are no members yet.");
      return;
    }
    textPage.table(table.table());
    table.notes().forEach(textPage::paragraph);
    table.messages().forEach(message -> textPage.paragraph(INDENT, message));
  }

  private void addProblems() {
    if (facts.problems().isEmpty()) {
      return;
    }
    textPage.section(outdated.isPresent() ? "LAST KNOWN PROBLEMS" : "PROBLEMS");
    facts.problems().forEach(this::addProblem);
    textPage.line("For details and next steps: " + commandHints.doctor());
  }

  private void addProblem(ProblemStatus problem) {
    String cause = problem.causedBy() == null ? "" : ", caused by " + problem.causedBy();
    textPage.line(
        INDENT
            + textPage.style(SeverityTone.of(problem), problem.level() + " " + problem.rule())
            + ClusterCheckup.formatMemberAndAge(problem, facts.now())
            + cause);
  }

  private void addBlockers() {
    if (facts.blocked().isEmpty()) {
      return;
    }
    textPage.section(outdated.isPresent() ? "THE OPERATOR WAS WAITING" : "THE OPERATOR IS WAITING");
    facts.blocked().forEach(this::addBlocker);
  }

  private void addBlocker(BlockedStatus blocked) {
    String memberSuffix = blocked.member() == null ? "" : " (%s)".formatted(blocked.member());
    textPage.line(
        "%s%s%s, for %s"
            .formatted(
                INDENT,
                textPage.style(Tone.WARNING, blocked.reason()),
                memberSuffix,
                HumanFormat.age(blocked.since(), facts.now())));
    textPage.paragraph(INDENT + INDENT, Objects.toString(blocked.message(), ""));
  }

  private void addRollout() {
    facts
        .status()
        .map(ZookeeperClusterStatus::rollout)
        .filter(ClusterScreen::isInProgress)
        .ifPresent(this::addRollout);
  }

  /** A rollout without a reason means that members are missing, not outdated. */
  private static boolean isInProgress(RolloutStatus rollout) {
    return rollout.reason() != null && !Objects.equals(rollout.updated(), rollout.total());
  }

  private void addRollout(RolloutStatus rollout) {
    textPage.section("ROLLOUT");
    String member = rollout.member() == null ? "" : ", currently updating " + rollout.member();
    textPage.line(
        "%s%s of %s members run revision %s%s: %s, for %s"
            .formatted(
                INDENT,
                rollout.updated(),
                rollout.total(),
                rollout.revision(),
                member,
                rollout.reason(),
                HumanFormat.age(rollout.startedAt(), facts.now())));
  }

  private void addPlan(PlanStatus plan) {
    textPage.section("PLAN");
    int more = plan.more() == null ? 0 : plan.more();
    int steps = (plan.steps() == null ? 0 : plan.steps().size()) + more;
    textPage.line(
        "%s%s: %s, %s remaining. To review the plan: %s"
            .formatted(
                INDENT,
                plan.hash(),
                plan.approval(),
                steps == 1 ? "1 step" : steps + " steps",
                commandHints.plan()));
  }

  private void addAdvisories() {
    var shownMessages =
        Stream.concat(
            facts.conditions().stream().map(Condition::message),
            facts.problems().stream().map(ProblemStatus::message));
    var unmentioned = AdvisoryFilter.unmentioned(facts.advisories(), shownMessages);
    if (!unmentioned.isEmpty()) {
      textPage.blankLine();
      textPage.paragraph(
          "Known bugs and CVEs of this ZooKeeper version: "
              + unmentioned.stream().map(AdvisoryStatus::id).collect(Collectors.joining(", ")));
      textPage.line("For details: " + commandHints.doctor());
    }
  }

  /**
   * Renders one row for each ZookeeperUser or ZookeeperZnode of a cluster, with its readiness and
   * the reason if it is not ready.
   */
  private void addApplications(List<ApplicationSummary> applications) {
    if (applications.isEmpty()) {
      return;
    }
    textPage.blankLine();
    // Those with findings come first, and are never left out.
    long withFindings = applications.stream().filter(a -> !a.isHealthy()).count();
    var shown = applications.stream().limit(Math.max(withFindings, MAX_APPLICATION_ROWS)).toList();
    textPage.table(applicationTable(shown));
    shown.forEach(this::addFindings);
    if (applications.size() > shown.size()) {
      textPage.line(
          "%d more: kubectl get zkuser,zkznode -A".formatted(applications.size() - shown.size()));
    }
  }

  /** Returns a table of ZookeeperUsers and ZookeeperZnodes. The web console shows it too. */
  public static Table applicationTable(List<ApplicationSummary> applications) {
    var table = new Table("APPLICATIONS", "NAMESPACE", "IDENTITY OR PATH", "STATE");
    applications.forEach(application -> table.addRow(applicationRow(application)));
    return table;
  }

  private void addBackups() {
    var rows =
        Stream.concat(facts.backups().stream(), facts.failingBackups().stream())
            .distinct()
            .toList();
    if (rows.isEmpty()) {
      return;
    }
    textPage.blankLine();
    textPage.table(backupTable(rows));
    facts.unfinishedRestores().forEach(restore -> textPage.paragraph(INDENT, restore));
    facts.failingBackups().forEach(this::addFindings);
  }

  private void addFindings(ApplicationSummary summary) {
    summary
        .findings()
        .forEach(text -> textPage.paragraph(INDENT, summary.resource() + ": " + text));
  }

  /** Returns a table of backup schedules and backups. The web console shows it too. */
  public static Table backupTable(List<ApplicationSummary> backups) {
    var table = new Table("BACKUPS", "NAMESPACE", "TAKEN", "STATE");
    backups.forEach(backup -> table.addRow(applicationRow(backup)));
    return table;
  }

  private static List<Cell> applicationRow(ApplicationSummary application) {
    return List.of(
        Cell.of(application.resource()),
        Cell.of(application.namespace()),
        Cell.of(Objects.requireNonNullElse(application.subject(), PLACEHOLDER)),
        Cell.of(application.isHealthy() ? Tone.GOOD : Tone.WARNING, application.state()));
  }
}
