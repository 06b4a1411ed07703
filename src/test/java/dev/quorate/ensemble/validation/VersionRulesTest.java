package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.STORAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionRulesTest {

  @ParameterizedTest(name = "running {0}, asked for {1}: {2}")
  @CsvSource({
    "3.9.4,  3.9.5,  accepted",
    "3.9.5,  3.9.4,  accepted",
    "3.8.6,  3.9.5,  accepted",
    "3.9.5,  3.8.6,  accepted",
    "3.9.7,  3.10.0, accepted",
    "3.8.7,  3.10.0, refused",
    "3.7.2,  3.10.0, refused",
    "3.10.0, 3.9.5,  accepted",
    "3.10.0, 3.8.6,  refused",
    "3.9.1,  3.9.1,  accepted",
    "3.9.0,  3.9.1,  refused",
    "3.9.3,  3.9.5,  accepted",
    "3.9.3,  3.9.3,  refused",
    "3.7.2,  3.9.5,  accepted",
    "3.7.2,  3.7.2,  refused",
  })
  void onlySafeVersionChangesAreAccepted(String running, String desired, String verdict) {
    var violations =
        ValidationFixture.violations("version: " + desired + STORAGE, version(running));

    assertThat(violations.isEmpty() ? "accepted" : "refused").isEqualTo(verdict);
    assertThat(violations).extracting(Violation::field).containsOnly(fields(violations));
  }

  @Test
  void violationForASkippedSeriesNamesTheIntermediateVersion() {
    assertThat(ValidationFixture.violations("version: 3.10.0" + STORAGE, version("3.8.7")))
        .singleElement()
        .satisfies(violation ->
            assertThat(violation.message())
                .endsWith(
                    "upgrade to 3.9.7 first, and to 3.10.0 after that rolling restart has finished"));
  }

  /** The newest release of 3.8 still has bugs that only 3.9 fixes. */
  @Test
  void newestReleaseOfTheOldestSeriesIsKnownButHasBugs() {
    var validationResult =
        ValidationFixture.VALIDATOR.validate(
            ValidationFixture.cluster("version: 3.8.8" + STORAGE),
            new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));

    assertThat(((ValidationResult.Valid) validationResult).warnings().toString())
        .contains("ZOOKEEPER-4712", "Upgrade to 3.9.7")
        .doesNotContain("is newer than", "CVE");
  }

  /**
   * The data of the last running version still exists, and an ensemble with an old version must be
   * able to start again.
   */
  @Test
  void lastRunningVersionAppliesWhileNoMemberResponds() {
    assertThat(violationsWhileMembersAreDown("3.10.0", "3.8.6"))
        .singleElement()
        .satisfies(violation -> assertThat(violation.message()).contains("skips a minor version"));
    assertThat(violationsWhileMembersAreDown("3.8.7", "3.8.6")).isEmpty();
    assertThat(violationsWhileMembersAreDown("3.9.1", "3.9.1")).isEmpty();
  }

  private static List<Violation> violationsWhileMembersAreDown(String lastRunning, String desired) {
    return violations(Optional.empty(), lastRunning, desired);
  }

  @Test
  void noMemberMaySkipASeriesDuringARollingRestart() {
    assertThat(violations(version("3.9.6"), "3.10.0", "3.8.7")).hasSize(1);
    assertThat(violations(version("3.8.7"), "3.9.6", "3.10.0")).hasSize(1);
    assertThat(violations(version("3.9.1"), "3.9.6", "3.9.1")).isEmpty();
  }

  private static List<Violation> violations(
      Optional<ZooKeeperVersion> oldest, String newest, String desired) {
    var validationResult =
        ValidationFixture.VALIDATOR.validate(
            ValidationFixture.cluster("version: " + desired + STORAGE),
            new ValidationContext(
                OperatorDefaults.builtIn(),
                oldest,
                version(newest),
                Optional.empty(),
                OptionalLong.empty(),
                UsersByAuthMethod.NONE,
                Optional.empty(),
                _ -> Optional.empty(),
                AppliedConfig.NONE,
                Optional.empty()));
    return validationResult instanceof ValidationResult.Invalid invalid
        ? invalid.violations()
        : List.of();
  }

  @Test
  void versionsBeforeTheLastDataLossFixCauseAWarning() {
    for (String version : List.of("3.9.2", "3.8.5", "3.8.6")) {
      assertThat(ValidationFixture.warnings("version: " + version + STORAGE))
          .singleElement()
          .asString()
          .startsWith(
              "SpecWarning spec.version: " + version + " has known bugs or vulnerabilities: ");
    }
  }

  @Test
  void quotedAndUnquotedVersionsAreEquivalent() {
    assertThat(ValidationFixture.validEnsemble("version: \"3.9.5\"" + STORAGE))
        .isEqualTo(ValidationFixture.validEnsemble("version: 3.9.5" + STORAGE));
  }

  private static Optional<ZooKeeperVersion> version(String text) {
    return ZooKeeperVersion.parse(text);
  }

  private static String[] fields(List<Violation> violations) {
    return violations.isEmpty() ? new String[0] : new String[] {"spec.version"};
  }
}
