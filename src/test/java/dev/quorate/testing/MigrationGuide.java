package dev.quorate.testing;

import java.nio.file.Path;
import java.util.stream.Collectors;

/** Reads the commands from the migration page, so that tests run exactly what users read. */
public final class MigrationGuide {
  private static final Path PAGE = Path.of("docs/how-to/migrate.md");

  private MigrationGuide() {}

  /**
   * Returns the content of all fenced code blocks between {@code <!-- name -->} and {@code <!-- end
   * -->}, without the indentation of the fences. Every line ends with a newline.
   */
  public static String block(String name) {
    var marker = "<!-- " + name + " -->";
    var blocks =
        CodeBlock.readAll(PAGE).stream()
            .dropWhile(block -> !block.introduction().contains(marker))
            .toList();
    if (blocks.isEmpty()) {
      throw new IllegalArgumentException("no code block follows " + marker + " in " + PAGE);
    }
    return blocks.getFirst().text()
        + blocks.stream()
            .skip(1)
            .takeWhile(block -> !block.introduction().contains("<!-- end -->"))
            .map(CodeBlock::text)
            .collect(Collectors.joining());
  }
}
