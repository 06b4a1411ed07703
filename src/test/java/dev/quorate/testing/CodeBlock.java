package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A fenced code block of a Markdown page.
 *
 * @param line the line of the opening fence, counted from 1
 * @param text the content, without the indentation of the list item that contains it
 * @param introduction the prose between the previous block and this one
 */
public record CodeBlock(Path page, int line, String language, String text, String introduction) {
  private static final Pattern FENCED = Pattern.compile("(?ms)^( *)```(\\w*)\n(.*?)^\\1```$");

  /** Returns the blocks of a page in their order. */
  public static List<CodeBlock> readAll(Path page) {
    String markdown = read(page);
    List<CodeBlock> blocks = new ArrayList<>();
    var fenced = FENCED.matcher(markdown);
    for (int previousEnd = 0; fenced.find(); previousEnd = fenced.end()) {
      blocks.add(
          new CodeBlock(
              page,
              (int) markdown.substring(0, fenced.start()).lines().count() + 1,
              fenced.group(2),
              fenced.group(3).indent(-fenced.group(1).length()),
              markdown.substring(previousEnd, fenced.start())));
    }
    return blocks;
  }

  /** Returns the text of the first block of the page that contains this part. */
  public static String containing(Path page, String part) {
    return readAll(page).stream()
        .map(CodeBlock::text)
        .filter(text -> text.contains(part))
        .findFirst()
        .orElseThrow();
  }

  private static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return page + ":" + line;
  }
}
