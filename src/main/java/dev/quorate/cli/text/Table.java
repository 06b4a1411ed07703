package dev.quorate.cli.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A text table whose columns are as wide as their content, like those of kubectl. */
public final class Table {
  private static final String COLUMN_GAP = "   ";

  private final List<List<Cell>> rows = new ArrayList<>();

  public Table(String... header) {
    rows.add(Arrays.stream(header).map(text -> Cell.of(Tone.STRONG, text)).toList());
  }

  /**
   * Adds a row. A value is a {@link Cell}, null for a dash, or anything else for its plain text.
   */
  public Table addRow(Object... values) {
    rows.add(
        Arrays.stream(values)
            .map(value -> value instanceof Cell cell ? cell : Cell.of(Objects.toString(value, "-")))
            .toList());
    return this;
  }

  public Table addRow(List<?> values) {
    return addRow(values.toArray());
  }

  /** Returns all rows, starting with the header. */
  public List<List<Cell>> rows() {
    return List.copyOf(rows);
  }

  public List<String> lines(ColorMode colorMode) {
    int columns = rows.getFirst().size();
    int[] widths = new int[columns];
    for (var row : rows) {
      for (int i = 0; i < columns; i++) {
        widths[i] = Math.max(widths[i], row.get(i).width());
      }
    }
    return rows.stream().map(row -> formatRow(row, widths, colorMode)).toList();
  }

  private static String formatRow(List<Cell> row, int[] widths, ColorMode colorMode) {
    List<String> texts = new ArrayList<>();
    int last = row.size() - 1;
    for (int i = 0; i < last; i++) {
      texts.add(row.get(i).padded(colorMode, widths[i]));
    }
    texts.add(row.get(last).styled(colorMode));
    return String.join(COLUMN_GAP, texts).stripTrailing();
  }
}
