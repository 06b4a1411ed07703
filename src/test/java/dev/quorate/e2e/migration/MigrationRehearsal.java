package dev.quorate.e2e.migration;

import dev.quorate.e2e.RealCluster;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Runs the {@link MigrationScenarios} with a source that you provide, such as a real chart, on a
 * cluster that has the operator. {@code dev/rehearse} runs it; see docs/development/README.md.
 */
class MigrationRehearsal {

  @Test
  void sourceIsTakenOverAndRolledBackWithoutLoss(TestReporter reporter) throws Exception {
    var installation =
        new SourceInstallation(
            System.getProperty("source.label", "rehearsal"),
            required("name"),
            required("service"),
            (_, namespace) -> required("install") + " " + namespace);
    boolean inPlace = !Boolean.getBoolean("source.migrate");
    String options =
        System.getProperty("source.image") == null ? "" : "--image " + required("image");
    try (var cluster = RealCluster.connect();
        var migration =
            new MigrationFixture(
                cluster,
                installation,
                inPlace ? installation.name() : "ensemble",
                false,
                reporter)) {
      if (inPlace) {
        new MigrationScenarios(migration).adoptInPlace(options);
      } else {
        new MigrationScenarios(migration).migrateToNewMembers(options);
      }
    }
  }

  private static String required(String property) {
    return Objects.requireNonNull(
        System.getProperty("source." + property), "set -Dsource." + property);
  }
}
