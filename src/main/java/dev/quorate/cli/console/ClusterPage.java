package dev.quorate.cli.console;

import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.text;
import static j2html.TagCreator.ul;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.QuorumStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ApplicationSummary;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.screen.ClusterCheckup;
import dev.quorate.cli.screen.ClusterScreen;
import dev.quorate.cli.screen.Finding;
import dev.quorate.cli.screen.Findings;
import dev.quorate.cli.screen.MemberTable;
import dev.quorate.cli.screen.OutdatedStatus;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ConditionTone;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.Tone;
import dev.quorate.model.kubernetes.ConditionType;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The web console's page for one ensemble: its state, problems, members and request load. */
record ClusterPage(
    ClusterFacts facts,
    ClusterCheckup examination,
    RequestHistory history,
    ClusterOptions options) {

  String html(Map<String, String> breadcrumbs) {
    return Html.page(
        facts.name(),
        breadcrumbs,
        headline(),
        problems(),
        conditions(),
        members(),
        tableSection("Users and znodes", facts.applications(), ClusterScreen::applicationTable),
        tableSection("Backups", facts.backups(), ClusterScreen::backupTable),
        loadPlots());
  }

  private static DomContent tableSection(
      String title,
      List<ApplicationSummary> rows,
      Function<List<ApplicationSummary>, Table> toTable) {
    return iff(
        !rows.isEmpty(),
        section(
            h2(title),
            div(Html.of(toTable.apply(rows), cell -> text(cell.text()))).withClass("wide")));
  }

  private DomContent loadPlots() {
    var points = history.points();
    if (points.isEmpty()) {
      return section(h2("Requests and latency"), p(history.emptyMessage()).withClass("faint"));
    }
    return section(
            new Plot("Requests per second", "", "unknown", RequestHistory.Point::perSecond)
                .render(points, facts.now()),
            new Plot("Latency in ms", " ms", "no requests", RequestHistory.Point::millis)
                .render(points, facts.now()))
        .withClass("plots");
  }

  private DomContent headline() {
    List<String> parts = new ArrayList<>();
    facts.status().map(ZookeeperClusterStatus::version).ifPresent(v -> parts.add("ZooKeeper " + v));
    var quorum = facts.status().map(ZookeeperClusterStatus::quorum);
    quorum.map(QuorumStatus::summary).ifPresent(summary -> parts.add("quorum " + summary));
    quorum.map(QuorumStatus::leader).ifPresent(leader -> parts.add("leader " + leader));
    return section(
        h1(text(facts.name() + " "), Html.withTone(tone(), readyCell().text())),
        each(examination.outdated().stream().toList(), this::observedQuorum),
        p(String.join(", ", parts)),
        each(
            facts.status().map(ZookeeperClusterStatus::endpoint).stream().toList(),
            endpoint -> p(text("clients connect to "), code(endpoint))),
        p(a("Znodes").withHref("%s/znodes".formatted(facts.name()))));
  }

  private DomContent observedQuorum(OutdatedStatus outdated) {
    var summary = outdated.observed().summary();
    return each(
        p(Html.withTone(summary.tone(), summary.text())),
        ul(each(outdated.observed().findings(), finding -> li(finding))),
        h2(outdated.lastKnownTitle(facts.now())));
  }

  private Cell readyCell() {
    var reported = ConditionTone.readyCell(facts.conditions());
    boolean isOutdated =
        !examination.operator().problems().isEmpty()
            || examination.outdated().isPresent()
            || (reported.tone() == Tone.GOOD && examination.notReady().isPresent());
    return isOutdated ? Cell.of(Tone.WARNING, OutdatedStatus.LABEL) : reported;
  }

  /** Unavailable quorum is more severe than a member that is down, so it determines the color. */
  private Tone tone() {
    return facts
        .condition(ConditionType.QUORUM_AVAILABLE)
        .map(ConditionTone::of)
        .filter(tone -> tone != Tone.GOOD)
        .orElseGet(() -> readyCell().tone());
  }

  private DomContent problems() {
    var findings = new Findings(examination);
    var all =
        Stream.concat(findings.ofOperator().stream(), findings.ofEnsemble().stream()).toList();
    return section(
        h2(examination.outdated().isPresent() ? "Last known problems" : "Problems"),
        iff(examination.isClear() && all.isEmpty(), p("None.")),
        each(all, this::finding),
        each(examination.operator().notes(), note -> p(Html.withTone(Tone.WARNING, note))));
  }

  private DomContent finding(Finding finding) {
    var details = each(finding.details(), this::detail);
    if (finding.title().isEmpty()) {
      return details;
    }
    return div(
            p(
                text(finding.subject()),
                Html.of(Cell.of(finding.tone(), finding.title())),
                text(finding.qualifier())),
            details,
            each(finding.consequences(), this::finding))
        .withClass("problem");
  }

  private DomContent detail(Finding.Detail detail) {
    return switch (detail) {
      case Finding.Text(var paragraph) -> p(options.addToCommands(paragraph));
      case Finding.Command(var label, var command, _) ->
          p(text(label + ": "), code(options.addToCommands(command)));
    };
  }

  /**
   * Renders the unhealthy conditions, grouped by message, because several often have the same one.
   */
  private DomContent conditions() {
    var unhealthy =
        facts.conditions().stream()
            .filter(c -> !ConditionTone.isHealthy(c))
            .filter(c -> !ConditionType.DIAGNOSIS_CLEAR.text().equals(c.type()))
            .collect(
                Collectors.groupingBy(
                    c -> Objects.toString(c.message(), ""),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return iff(
        !unhealthy.isEmpty() || !facts.blocked().isEmpty(),
        section(
            h2("Conditions and blocked operations"),
            ul(
                each(unhealthy.entrySet(), group -> conditions(group.getKey(), group.getValue())),
                each(facts.blocked(), this::blocked))));
  }

  private DomContent conditions(String message, List<Condition> conditions) {
    return li(
        each(
            conditions,
            c ->
                each(
                    Html.withTone(ConditionTone.of(c), c.type()),
                    text(
                        " is %s (%s) for %s. "
                            .formatted(
                                c.status(),
                                c.reason(),
                                HumanFormat.age(c.lastTransitionTime(), facts.now()))))),
        text(options.addToCommands(message)));
  }

  private DomContent blocked(BlockedStatus blocked) {
    var memberPrefix = blocked.member() == null ? "" : blocked.member() + ": ";
    return li(
        Html.withTone(Tone.WARNING, blocked.reason()),
        text(" " + memberPrefix + options.addToCommands(Objects.toString(blocked.message(), ""))));
  }

  private DomContent members() {
    var table = new MemberTable(facts, examination.outdated().isPresent());
    return section(
        h2("Members"),
        div(Html.of(table.table(), cell -> text(cell.text()))).withClass("wide"),
        each(table.notes(), note -> p(note).withClass("faint")),
        each(table.messages(), message -> p(options.addToCommands(message))));
  }
}
