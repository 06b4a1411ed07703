package dev.quorate.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Compares figures with their baselines, and appends the rows to a file, which {@code
 * dev/benchmark} copies to the performance page.
 */
final class PageRows {
  private static final Path FILE = Path.of("target/benchmark-rows.md");

  private final ResultTable table;

  /** Something to measure, and its name on the page. */
  record Figure(String label, Callable<Duration> measurement) {}

  PageRows(ResultTable table) {
    this.table = table;
  }

  /**
   * Adds a row for each figure. The figures and their baseline take turns, so that all see the same
   * machine.
   */
  void compare(int znodes, int runs, Figure baseline, Figure... figures) throws Exception {
    List<Duration> baselineTimes = new ArrayList<>();
    var times = new LinkedHashMap<String, List<Duration>>();
    for (int run = 0; run < runs; run++) {
      for (var figure : figures) {
        times
            .computeIfAbsent(figure.label(), _ -> new ArrayList<>())
            .add(figure.measurement().call());
      }
      baselineTimes.add(baseline.measurement().call());
    }
    var reference = Samples.millis(baselineTimes);
    for (var entry : times.entrySet()) {
      add(entry.getKey(), znodes, Samples.millis(entry.getValue()), baseline.label(), reference);
    }
    table.addRow("Baseline: " + baseline.label(), reference);
  }

  private void add(String label, int znodes, Samples figure, String baselineLabel, Samples baseline)
      throws IOException {
    table.addRow("%s, %d znodes".formatted(label, znodes), figure);
    var row =
        String.format(
            Locale.ROOT,
            "| %s | %,d | %s | %s: %s | %.2f |%n",
            label,
            znodes,
            format(figure),
            baselineLabel,
            format(baseline),
            figure.median() / baseline.median());
    Files.writeString(FILE, row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static String format(Samples millis) {
    boolean isShort = millis.median() < 100;
    int divisor = isShort ? 1 : 1000;
    return "%s %s (%s to %s)"
        .formatted(
            ResultFormatter.format(millis.median() / divisor),
            isShort ? "ms" : "s",
            ResultFormatter.format(millis.min() / divisor),
            ResultFormatter.format(millis.max() / divisor));
  }
}
