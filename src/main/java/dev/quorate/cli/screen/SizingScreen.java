package dev.quorate.cli.screen;

import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.TextPage;
import dev.quorate.cli.text.Tone;
import java.util.List;
import java.util.Locale;

/** Renders the output of the {@code sizing} command. */
public final class SizingScreen {
  private SizingScreen() {}

  public static List<String> of(SizingReport report, ColorMode colorMode) {
    var table = new Table("FIELD", "CURRENT", "RECOMMENDED");
    for (var row : report.recommendations()) {
      table.addRow(
          row.field(),
          row.current(),
          row.recommended() == null
              ? Cell.of(Tone.GOOD, "enough")
              : Cell.of(Tone.WARNING, row.recommended()));
    }
    return new TextPage(colorMode)
        .paragraph(
            String.format(
                Locale.ROOT,
                "%s in %s holds %,d znodes with %s of data, and %,d watches. They occupy about %s"
                    + " of each member's heap. Recent transactions add about %s, or up to %s if clients keep"
                    + " repeating their largest write.",
                report.name(),
                report.namespace(),
                report.znodes(),
                HumanFormat.bytes((double) report.dataBytes()),
                report.watches(),
                HumanFormat.bytes((double) report.heapBytes()),
                HumanFormat.bytes((double) report.commitLogHeapBytes()),
                HumanFormat.bytes((double) report.largestCommitLogHeapBytes())))
        .blankLine()
        .table(table)
        .toLines();
  }
}
