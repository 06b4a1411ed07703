package dev.quorate.ensemble.validation;

import static java.util.stream.Collectors.joining;

import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable.Advisory;
import dev.quorate.testing.GeneratedBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that docs/reference/compatibility.md lists every known advisory and explains whether it
 * affects members.
 */
class AdvisoriesPageTest {

  @Test
  void advisoriesPageListsEveryAdvisory() throws IOException {
    var rows =
        ValidationTables.fromClasspath().versions().advisories().stream()
            .map(AdvisoriesPageTest::row)
            .collect(joining("\n"));
    new GeneratedBlock(Path.of("docs/reference/compatibility.md"), "advisories")
        .assertUpToDate(
            "| Advisory | Impact | Fixed in | Affects Quorate members |\n|---|---|---|---|\n"
                + rows,
            getClass());
  }

  private static String row(Advisory advisory) {
    return "| %s | %s | %s | %s |"
        .formatted(
            advisory.id(),
            advisory.about(),
            advisory.fixed().stream().map(Object::toString).collect(joining(", ")),
            Optional.ofNullable(advisory.prevented())
                .map(reason -> "No: " + reason)
                .or(() ->
                    Optional.ofNullable(advisory.needs())
                        .map(key -> "Only with `%s: true` in `spec.config`".formatted(key)))
                .orElse("Yes"));
  }
}
