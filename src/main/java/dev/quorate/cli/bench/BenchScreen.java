package dev.quorate.cli.bench;

import dev.quorate.cli.bench.BenchReport.Latencies;
import dev.quorate.cli.bench.BenchReport.LatencyBucket;
import dev.quorate.cli.bench.BenchReport.RequestStats;
import dev.quorate.cli.bench.BenchReport.TimeSlice;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.TextPage;
import dev.quorate.cli.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Renders the output of the {@code bench} command: the announced workload, the reasons for not
 * starting, and the results.
 */
public final class BenchScreen {
  private static final int MAX_BAR_WIDTH = 24;
  private static final int MAX_REASONS = 20;

  private final BenchReport report;
  private final TextPage textPage;

  private BenchScreen(BenchReport report, ColorMode colorMode) {
    this.report = report;
    this.textPage = new TextPage(colorMode);
  }

  /** Formats the reasons why the run does not start. */
  public static String formatBlockers(CommandHints commandHints, List<String> reasons) {
    var textPage =
        new TextPage(ColorMode.PLAIN)
            .line(
                "The benchmark did not start because %s may be unhealthy:"
                    .formatted(commandHints.cluster()));
    reasons.stream().limit(MAX_REASONS).forEach(reason -> textPage.paragraph("  ", reason));
    if (reasons.size() > MAX_REASONS) {
      textPage.line("  and %d more".formatted(reasons.size() - MAX_REASONS));
    }
    textPage.line("Nothing was written. To diagnose the ensemble: " + commandHints.doctor());
    return String.join("\n", textPage.toLines());
  }

  /** Formats the message that announces the workload before the run starts. */
  public static List<String> formatStartMessage(Workload workload, String path) {
    return new TextPage(ColorMode.PLAIN)
        .paragraph(
            ("Sending %d requests/s for %d s, after a warm-up of 1 s: %d%% reads, %s of"
                    + " %s below %s. Press Ctrl-C to stop and delete the znodes.")
                .formatted(
                    workload.rate(),
                    workload.seconds(),
                    workload.reads(),
                    pluralize(workload.nodes(), "znode"),
                    HumanFormat.bytes(workload.size()),
                    path))
        .blankLine()
        .toLines();
  }

  public static List<String> of(BenchReport report, ColorMode colorMode) {
    var screen = new BenchScreen(report, colorMode);
    screen.addHeader();
    screen.textPage.blankLine().table(screen.statsTable());
    if (!report.shares().isEmpty()) {
      screen.textPage.blankLine().table(screen.latencyTable());
      screen.textPage.blankLine().table(screen.timelineTable());
    }
    screen.textPage.blankLine();
    screen.addNotes();
    return screen.textPage.toLines();
  }

  private static String pluralize(int number, String noun) {
    return number == 1 ? "1 " + noun : number + " " + noun + "s";
  }

  private void addHeader() {
    var clients =
        report.clients().entrySet().stream()
            .map(e -> "%d on %s".formatted(e.getValue(), e.getKey()))
            .collect(Collectors.joining(", "));
    textPage.line(
        "%s in %s   %s of load   %s: %s"
            .formatted(
                textPage.bold(report.name()),
                report.namespace(),
                seconds(report.lasted()),
                pluralize(report.workload().clients(), "client"),
                clients));
    report
        .stopped()
        .forEach(reason -> textPage.line(textPage.style(Tone.BAD, "stopped early: ") + reason));
  }

  private static String seconds(double seconds) {
    return HumanFormat.number(seconds) + " s";
  }

  private Table statsTable() {
    var table = new Table("", "DONE", "FAILED", "PER SECOND", "MIN", "MEDIAN", "P95", "P99", "MAX");
    table.addRow(statsTable("reads", report.reads()));
    table.addRow(statsTable("writes", report.writes()));
    return table;
  }

  private static List<Cell> statsTable(String kind, RequestStats stats) {
    var latencies = stats.fromDue();
    return List.of(
        Cell.of(kind),
        Cell.of(Long.toString(stats.done())),
        Cell.of(stats.failed() > 0 ? Tone.BAD : Tone.PLAIN, Long.toString(stats.failed())),
        Cell.of(HumanFormat.number(stats.perSecond())),
        millis(latencies == null ? null : latencies.min()),
        millis(latencies == null ? null : latencies.median()),
        millis(latencies == null ? null : latencies.p95()),
        millis(latencies == null ? null : latencies.p99()),
        millis(latencies == null ? null : latencies.max()));
  }

  private static Cell millis(Double millis) {
    return Cell.of(millis == null ? "-" : millis(millis.doubleValue()));
  }

  /**
   * Shows two decimals below 10 ms, because a tenth of a millisecond matters for a fast response.
   */
  private static String millis(double millis) {
    return (millis < 10 ? String.format(Locale.ROOT, "%.2f", millis) : HumanFormat.number(millis))
        + " ms";
  }

  private Table latencyTable() {
    double max =
        report.shares().stream()
            .mapToDouble(s -> Math.max((double) s.reads(), (double) s.writes()))
            .max()
            .orElse(1);
    var table = new Table("LATENCY UP TO", "READS", "", "WRITES", "");
    for (LatencyBucket bucket : report.shares()) {
      table.addRow(
          formatBucketBound(bucket.upTo()),
          bucket.reads(),
          bar((double) bucket.reads(), max),
          bucket.writes(),
          bar((double) bucket.writes(), max));
    }
    return table;
  }

  private static String formatBucketBound(double millis) {
    return millis < 1
        ? String.format(Locale.ROOT, "%s ms", millis)
        : HumanFormat.number(millis) + " ms";
  }

  /** Any amount above zero gets at least one character. */
  private static String bar(double amount, double max) {
    int length = (int) Math.round(amount / max * MAX_BAR_WIDTH);
    return "#".repeat(amount > 0 ? Math.max(1, length) : 0);
  }

  private Table timelineTable() {
    double max = report.course().stream().mapToDouble(TimeSlice::perSecond).max().orElse(1);
    var table = new Table("SECOND", "PER SECOND", "", "SLOWEST");
    for (TimeSlice slice : report.course()) {
      boolean isSingleSecond = slice.to() - slice.from() == 1;
      table.addRow(
          isSingleSecond ? Integer.toString(slice.to()) : (slice.from() + 1) + "-" + slice.to(),
          HumanFormat.number(slice.perSecond()),
          bar(slice.perSecond(), Math.max(1, max)),
          slice.slowest() > 0 ? millis(Double.valueOf(slice.slowest())) : Cell.of("-"));
    }
    return table;
  }

  private void addNotes() {
    textPage.paragraph(
        "The connected member answers a read; a write requires the leader and"
            + " a majority. Latency is measured from the scheduled time of a"
            + " request, so it includes waiting for a free client.");
    textPage.paragraph(
        "Latency includes the tunnel through the Kubernetes API."
            + " Clients inside the Kubernetes cluster see lower latency.");
    if (report.hasBacklog()) {
      addBacklogNote();
    }
    if (report.left().isEmpty()) {
      textPage.line("All benchmark znodes were deleted.");
    } else {
      report.left().forEach(textPage::paragraph);
    }
  }

  private void addBacklogNote() {
    textPage.paragraph(
        ("%d of %d requests were not sent because no client was free: %s cannot send %d requests/s"
                + " at this latency (%s). To avoid queuing, increase --clients or reduce --rate.")
            .formatted(
                report.countUnsent(),
                report.planned(),
                pluralize(report.workload().clients(), "client"),
                report.workload().rate(),
                "median without queuing: %s for reads, %s for writes"
                    .formatted(formatMedian(report.reads()), formatMedian(report.writes()))));
  }

  private static String formatMedian(RequestStats stats) {
    Latencies latencies = stats.fromSending();
    return latencies == null ? "-" : millis(latencies.median());
  }
}
