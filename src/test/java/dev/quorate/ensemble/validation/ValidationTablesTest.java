package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.ensemble.validation.context.VersionTable.Advisory;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ValidationTablesTest {
  private final ValidationTables validationTables = ValidationTables.fromClasspath();

  @Test
  void defaultVersionIsNotBlockedAndHasNoOpenAdvisories() {
    VersionTable versions = validationTables.versions();

    assertThat(versions.blocked()).doesNotContainKey(versions.fallback());
    assertThat(versions.findSeries(versions.fallback()).orElseThrow().newest())
        .isGreaterThanOrEqualTo(versions.fallback());
    assertThat(versions.openAdvisories(versions.fallback(), Map.of())).isEmpty();
  }

  @Test
  void everyReleaseWithAFixIsKnown() {
    VersionTable versions = validationTables.versions();

    assertThat(versions.advisories().stream().flatMap(advisory -> advisory.fixed().stream()))
        .allSatisfy(fix ->
            assertThat(versions.findSeries(fix).orElseThrow().newest())
                .isGreaterThanOrEqualTo(fix));
  }

  @Test
  void advisoryAffectsOnlyVersionsWithoutItsFix() {
    assertThat(affectedVersions("ZOOKEEPER-4712", "3.8.6", "3.9.2", "3.9.3", "3.9.5", "3.10.0"))
        .containsExactly("3.8.6", "3.9.2");
    assertThat(affectedVersions("ZOOKEEPER-4846", "3.8.4", "3.8.5", "3.9.3", "3.9.4"))
        .containsExactly("3.8.4", "3.9.3");
    assertThat(affectedVersions("CVE-2025-58457", "3.8.6", "3.9.3", "3.9.4"))
        .containsExactly("3.9.3");
  }

  @Test
  void advisoriesThatCannotAffectMembersAreNotReported() {
    assertThat(openAdvisoryIds("3.9.2", Map.of()))
        .contains("CVE-2026-79993")
        .doesNotContain("CVE-2024-51504", "CVE-2026-24281", "CVE-2026-100252", "CVE-2026-84439");
    assertThat(openAdvisoryIds("3.9.2", Map.of("audit.enable", "true"))).contains("CVE-2026-84439");
  }

  @Test
  void fixedVersionIsInTheSameSeriesOrElseInALaterOne() {
    assertThat(validationTables.versions().openAdvisories(version("3.8.6"), Map.of()))
        .filteredOn(a -> Set.of("ZOOKEEPER-4712", "CVE-2026-79993").contains(a.id()))
        .extracting(a -> a.fixedVersion().toString())
        .containsExactly("3.9.3", "3.8.7");
  }

  @Test
  void advisoryConditionsReferToKnownConfigKeys() {
    assertThat(validationTables.versions().advisories())
        .filteredOn(a -> a.needs() != null)
        .isNotEmpty()
        .allMatch(a -> validationTables.configKeys().isKnown(a.needs()));
  }

  private List<String> openAdvisoryIds(String release, Map<String, String> config) {
    return validationTables.versions().openAdvisories(version(release), config).stream()
        .map(OpenAdvisory::id)
        .toList();
  }

  private static ZooKeeperVersion version(String text) {
    return ZooKeeperVersion.parse(text).orElseThrow();
  }

  @Test
  void everyReleaseSeriesHasAMinimumThatIsNotBlocked() {
    for (var releaseSeries : validationTables.versions().lines()) {
      assertThat(releaseSeries.minimum().releaseSeries()).isEqualTo(releaseSeries.line());
      assertThat(releaseSeries.newest()).isGreaterThanOrEqualTo(releaseSeries.minimum());
      assertThat(validationTables.versions().blocked())
          .doesNotContainKeys(releaseSeries.minimum(), releaseSeries.newest());
    }
  }

  @Test
  void noKeyIsBothKnownAndForbidden() {
    ConfigKeys keys = validationTables.configKeys();

    assertThat(keys.knownKeys()).allSatisfy(key -> assertThat(keys.findForbidden(key)).isEmpty());
    assertThat(keys.knownKeys()).hasSizeGreaterThan(100);
  }

  @Test
  void everyMisnamedKeyMapsToAKnownKey() {
    ConfigKeys keys = validationTables.configKeys();

    assertThat(keys.misnamed().values()).allSatisfy(key -> assertThat(keys.isKnown(key)).isTrue());
    assertThat(keys.misnamed().keySet()).noneSatisfy(key -> assertThat(keys.isKnown(key)).isTrue());
  }

  @Test
  void forbiddenValuesBelongToKnownKeys() {
    assertThat(validationTables.configKeys().refusedValues())
        .allSatisfy(forbidden ->
            assertThat(validationTables.configKeys().isKnown(forbidden.key())).isTrue());
  }

  @Test
  void parseErrorNamesTheInvalidPartOfTheTable() {
    assertThatThrownBy(() -> ValidationTables.parse("default: soon", "refused: []"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not a version: soon");
    assertThatThrownBy(() -> ValidationTables.parse("defaults: 3.9.5", "refused: []"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("VersionTable")
        .hasMessageContaining("defaults");
  }

  private List<String> affectedVersions(String id, String... versions) {
    Advisory advisory =
        validationTables.versions().advisories().stream()
            .filter(a -> a.id().equals(id))
            .findFirst()
            .orElseThrow();
    return List.of(versions).stream()
        .map(ZooKeeperVersion::parse)
        .map(Optional::orElseThrow)
        .filter(advisory::affects)
        .map(ZooKeeperVersion::toString)
        .toList();
  }
}
