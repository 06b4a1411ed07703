package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import dev.quorate.ensemble.desired.object.Fingerprint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every source file is formatted with google-java-format. This is a test rather than a
 * Maven plugin, because the formatter parses with the JVM that it runs on, and Maven may run on an
 * older JVM.
 */
@Tag("slow")
class FormatTest {
  private static final String REFRESH =
      "./mvnw -q test -Dtest=FormatTest -Dquorate.refresh=true -Dcheckstyle.skip";

  /** The fingerprints of the files that have passed, which need not be formatted again. */
  private static final Path CACHE = Path.of("target", "format-cache");

  @Test
  void everySourceFileIsFormatted() throws Exception {
    var formatter =
        new Formatter(
            JavaFormatterOptions.builder().style(JavaFormatterOptions.Style.GOOGLE).build());
    boolean refresh = Boolean.getBoolean("quorate.refresh");
    Set<String> passed =
        Files.exists(CACHE) && !refresh ? Set.copyOf(Files.readAllLines(CACHE)) : Set.of();
    var sources = sources();
    var unformatted =
        sources.parallelStream()
            .filter(file ->
                !passed.contains(fingerprint(file)) && !isFormatted(formatter, file, refresh))
            .toList();
    if (!refresh) {
      Files.createDirectories(CACHE.getParent());
      Files.write(
          CACHE,
          sources.stream()
              .filter(file -> !unformatted.contains(file))
              .map(FormatTest::fingerprint)
              .toList());
    }
    assertThat(unformatted).as("files to format; run: %s", REFRESH).isEmpty();
  }

  /** Includes the path of the formatter's jar, which has its version. */
  private static String fingerprint(Path file) {
    try {
      var formatterJar = Formatter.class.getProtectionDomain().getCodeSource().getLocation();
      return Fingerprint.of(formatterJar + Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isFormatted(Formatter formatter, Path file, boolean refresh) {
    try {
      String source = Files.readString(file);
      // Checkstyle, which parses the file anyway, reports unused imports.
      String withoutUnusedImports =
          refresh ? RemoveUnusedImports.removeUnusedImports(source) : source;
      String ordered =
          ImportOrderer.reorderImports(withoutUnusedImports, JavaFormatterOptions.Style.GOOGLE);
      String formatted = formatter.formatSource(ordered);
      if (refresh && !formatted.equals(source)) {
        Files.writeString(file, formatted);
      }
      return refresh || formatted.equals(source);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (FormatterException e) {
      throw new IllegalArgumentException(file + " cannot be parsed", e);
    }
  }

  private static List<Path> sources() throws Exception {
    try (var files = Files.walk(Path.of("src"))) {
      return files.filter(f -> f.toString().endsWith(".java")).sorted().toList();
    }
  }
}
