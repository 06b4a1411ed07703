package dev.quorate.cli.screen;

import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.TextPage;
import dev.quorate.model.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats the Markdown documentation for a terminal, for the {@code explain} command. It wraps long
 * lines, prints tables as lists, and indents code instead of fencing it.
 */
public final class ManualFormatter {
  private static final Pattern LIST_ITEM = Pattern.compile("( *)(?:[0-9]+\\.|[-*]) +");
  private static final Pattern QUOTE_MARK = Pattern.compile("^( *)> ?");
  private static final Pattern CALL_OUT = Pattern.compile("\\[!([A-Z])([A-Z]+)\\]");
  private static final Pattern BOLD = Pattern.compile("\\*\\*([^*]+)\\*\\*");
  private static final Pattern TABLE_SEPARATOR = Pattern.compile("\\|[-:| ]+");
  private static final String BACKTICK = "`";
  private static final String FENCE = "```";
  private static final String CODE_INDENT = "    ";

  /** Matches a link to a page in a different folder of docs, which is printed with its path. */
  private static final Pattern PAGE_LINK =
      Pattern.compile("\\[([^\\]]+)\\]\\(\\.\\./(\\w[^)#]*)[^)]*\\)");

  /** Matches any link within the documentation, which cannot be followed in a terminal. */
  private static final Pattern LINK = Pattern.compile("\\[([^\\]]+)\\]\\((?!https?:)[^)]+\\)");

  /** The header of the table column that names the reason of a member state. */
  private static final String REASON_COLUMN = "Reason";

  private final TextPage textPage = new TextPage(ColorMode.PLAIN);
  private final StringBuilder paragraph = new StringBuilder();

  /** The text before the opening fence of the current code block; empty outside of code. */
  private Optional<String> codePrefix = Optional.empty();

  private boolean isInTableBody;

  private ManualFormatter() {}

  /** Formats a Markdown page. */
  public static List<String> format(List<String> markdown) {
    var manualFormatter = new ManualFormatter();
    markdown.stream().filter(line -> !isComment(line)).forEach(manualFormatter::addLine);
    manualFormatter.flushParagraph();
    return manualFormatter.textPage.toLines();
  }

  private static boolean isComment(String line) {
    return line.startsWith("<!--") && line.endsWith("-->");
  }

  private void addLine(String line) {
    var unquoted = QUOTE_MARK.matcher(line).replaceFirst("$1");
    var text = unquoted.strip();
    if (text.startsWith(FENCE)) {
      flushParagraph();
      codePrefix =
          codePrefix.isPresent()
              ? Optional.empty()
              : Optional.of(line.substring(0, line.indexOf(FENCE)));
    } else if (codePrefix.isPresent()) {
      addCode(codePrefix.get(), line);
    } else if (text.startsWith("|")) {
      addTableRow(unquoted);
    } else {
      isInTableBody = false;
      addProse(unquoted);
    }
  }

  private void addCode(String prefix, String line) {
    var code = line.substring(Math.min(prefix.length(), line.length()));
    textPage.line(code.isBlank() ? "" : indentOf(prefix) + CODE_INDENT + code);
  }

  /** Adds a row as a list item. The header is left out. */
  private void addTableRow(String line) {
    flushParagraph();
    if (TABLE_SEPARATOR.matcher(line.strip()).matches()) {
      isInTableBody = true;
    } else if (isInTableBody) {
      var cells = parseCells(line).stream().filter(cell -> !cell.isEmpty()).toList();
      paragraph.append(indentOf(line)).append("- ").append(String.join(": ", cells));
    }
  }

  private void addProse(String line) {
    var callOut = CALL_OUT.matcher(line.strip());
    if (line.isBlank()) {
      flushParagraph();
      textPage.blankLine();
    } else if (line.startsWith("#")) {
      flushParagraph();
      textPage.line(line);
    } else if (callOut.matches()) {
      flushParagraph();
      var title = callOut.group(1) + callOut.group(2).toLowerCase(Locale.ROOT);
      paragraph.append(indentOf(line)).append(title).append(':');
    } else if (paragraph.isEmpty() || LIST_ITEM.matcher(line).lookingAt()) {
      flushParagraph();
      paragraph.append(line);
    } else {
      paragraph.append(' ').append(line.strip());
    }
  }

  private void flushParagraph() {
    if (!paragraph.isEmpty()) {
      var text = withoutMarkup(paragraph);
      Matcher item = LIST_ITEM.matcher(text);
      textPage.paragraph(
          indentOf(text), item.lookingAt() ? " ".repeat(item.end()) : indentOf(text), text);
      paragraph.setLength(0);
    }
  }

  private static String withoutMarkup(CharSequence markdown) {
    var withPaths = PAGE_LINK.matcher(markdown).replaceAll("$1 (docs/$2)");
    var withoutLinks = LINK.matcher(withPaths).replaceAll("$1");
    return BOLD.matcher(withoutLinks).replaceAll("$1");
  }

  private static String indentOf(CharSequence line) {
    return " ".repeat((int) line.chars().takeWhile(c -> c == ' ').count());
  }

  private static List<String> parseCells(String row) {
    var text = row.strip();
    return Arrays.stream(text.substring(1, text.length() - 1).split("(?<!\\\\)\\|", -1))
        .map(cell -> cell.strip().replace("\\|", "|"))
        .toList();
  }

  /**
   * Explains a condition, reason or member state, using its first row in the status reference.
   * Returns empty for an unknown term.
   */
  public static Optional<List<String>> explainTerm(String term, List<String> statusPage) {
    String firstCell = BACKTICK + term + BACKTICK;
    List<String> header = List.of();
    List<String> previousRow = List.of();
    for (String line : statusPage) {
      List<String> row = line.startsWith("|") ? parseCells(line) : List.of();
      if (TABLE_SEPARATOR.matcher(line).matches()) {
        header = previousRow;
      } else if (!row.isEmpty() && row.getFirst().equalsIgnoreCase(firstCell)) {
        return Optional.of(formatRow(header, row));
      }
      previousRow = row;
    }
    return Optional.empty();
  }

  private static List<String> formatRow(List<String> header, List<String> row) {
    List<String> lines = new ArrayList<>(List.of("# " + row.getFirst().replace(BACKTICK, "")));
    for (int i = 1; i < row.size(); i++) {
      if (!row.get(i).isEmpty()) {
        lines.addAll(List.of("", "%s: %s".formatted(header.get(i), row.get(i))));
      }
    }
    // The row of a member state has no remedy, but it names a reason that has one.
    int reasonColumn = header.indexOf(REASON_COLUMN);
    if (reasonColumn > 0) {
      Reason.parse(row.get(reasonColumn).replace(BACKTICK, ""))
          .ifPresent(reason -> lines.addAll(List.of("", "What to do: " + reason.remedy())));
    }
    return format(lines);
  }
}
