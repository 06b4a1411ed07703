package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable.ReleaseSeries;
import dev.quorate.local.process.ZooKeeperDistribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the compatibility page lists the ZooKeeper versions that the tests run, and that the
 * development page names only tests that exist.
 */
class TestedVersionsPageTest {
  private static final Path PAGE = Path.of("docs/reference/compatibility.md");
  private static final Path DEVELOPMENT_PAGE = Path.of("docs/development/README.md");
  private static final Path SOURCES = Path.of("src/test/java");
  private static final Pattern SECTION =
      Pattern.compile("(?s)\n## Tested ZooKeeper versions\n(.*?)\n## ");
  private static final Pattern RELEASE = Pattern.compile("\\d+\\.\\d+\\.\\d+");
  private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT|E2E))`");

  @Test
  void pageListsExactlyTheTestedVersions() throws IOException {
    Set<String> tested = new TreeSet<>(ZooKeeperDistribution.versions());
    tested.addAll(RecordedAnswers.versions());
    assertThat(findInVersionsSection(RELEASE)).containsExactlyElementsOf(tested);
  }

  @Test
  void developmentPageListsOnlyTestsThatExist() throws IOException {
    Set<String> sources;
    try (var files = Files.walk(SOURCES)) {
      sources = files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
    }
    assertThat(
            TEST.matcher(Files.readString(DEVELOPMENT_PAGE)).results().map(test -> test.group(1)))
        .isNotEmpty()
        .allMatch(test -> sources.contains(test + ".java"));
  }

  @Test
  void newestReleaseOfEachMinorVersionIsTested() {
    var newest =
        ValidationTables.fromClasspath().versions().lines().stream()
            .map(ReleaseSeries::newest)
            .map(Object::toString);
    assertThat(newest).isNotEmpty().isSubsetOf(ZooKeeperDistribution.versions());
  }

  private static Set<String> findInVersionsSection(Pattern pattern) throws IOException {
    var section = SECTION.matcher(Files.readString(PAGE));
    assertThat(section.find()).as("a section about versions in %s", PAGE).isTrue();
    return pattern
        .matcher(section.group(1))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
