package dev.quorate.cli.text;

import dev.quorate.model.ShellLine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Builds the lines of a text screen, with wrapped paragraphs and blank lines between sections. */
public final class TextPage {
  /** The column at which paragraphs wrap. Commands are never wrapped. */
  private static final int WIDTH = 80;

  /** Punctuation within a quoted argument does not end a command. */
  private static final String REST_OF_CLAUSE =
      "(?>\\\\'|(?<=[ $='])'[^']*'|.)*?(?:[;.,](?= )|(?=\\s*$))";

  /** Matches one unbreakable unit: a command, a text in backquotes, or a word. */
  private static final Pattern WORD =
      Pattern.compile(
          "[(\"]?(?:%s)%s|(?:`[^`]*`|\\S)+".formatted(ShellLine.PROGRAM, REST_OF_CLAUSE));

  private final ColorMode colorMode;
  private final List<String> lines = new ArrayList<>();

  public TextPage(ColorMode colorMode) {
    this.colorMode = colorMode;
  }

  public ColorMode colorMode() {
    return colorMode;
  }

  /** Starts a section with a title, after a blank line unless the page is empty. */
  public TextPage section(String title) {
    blankLine();
    return line(colorMode.bold(title));
  }

  public TextPage blankLine() {
    if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
      lines.add("");
    }
    return this;
  }

  public TextPage line(String line) {
    lines.add(line);
    return this;
  }

  public TextPage lines(List<String> additionalLines) {
    lines.addAll(additionalLines);
    return this;
  }

  /** Adds a paragraph, wrapped between words, with each line indented. */
  public TextPage paragraph(String indent, String text) {
    return paragraph(indent, indent, text);
  }

  public TextPage paragraph(String text) {
    return paragraph("", text);
  }

  /**
   * Adds a paragraph with a different indent after the first line. Text in backquotes is not
   * wrapped because it may be a command, and neither is a command without them.
   */
  public TextPage paragraph(String firstIndent, String nextIndent, String text) {
    var line = new StringBuilder(firstIndent);
    boolean isFirst = true;
    for (var word : WORD.matcher(text).results().map(MatchResult::group).toList()) {
      if (!isFirst && line.length() + 1 + word.length() > WIDTH) {
        lines.add(line.toString());
        line = new StringBuilder(nextIndent);
        isFirst = true;
      }
      line.append(isFirst ? "" : " ").append(word);
      isFirst = false;
    }
    lines.add(line.toString());
    return this;
  }

  public List<String> toLines() {
    return List.copyOf(lines);
  }

  public TextPage table(Table table) {
    return lines(table.lines(colorMode));
  }

  public String bold(String text) {
    return colorMode.bold(text);
  }

  public String style(Tone tone, String text) {
    return colorMode.style(tone, text);
  }
}
