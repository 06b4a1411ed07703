package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades, downgrades and upgrades one ensemble across minor versions under client load. It ends
 * on a version that includes the zxid in watch events (since 3.9, ZOOKEEPER-4655).
 */
@Tag("versions")
class VersionsIT extends EnsembleTestBase {

  @BeforeAll
  void startEnsembleOnOldestVersion() throws Exception {
    startEnsembleUnderLoad("versions", threeVoters("3.8.5", ""));
  }

  private String version() {
    return user.status(ZK).orElseThrow().version();
  }

  /**
   * An upgrade is complete when all members run the new version, because the operator stores no
   * upgrade state.
   */
  @ParameterizedTest
  @Order(1)
  @CsvSource({"3.8.5, 3.9.5", "3.9.5, 3.8.8", "3.8.8, 3.9.7", "3.9.7, 3.10.0", "3.10.0, 3.9.6"})
  void eachVersionChangeCausesOneElectionAndStatusShowsBothVersions(
      String from, String to, TestReporter reporter) {
    cluster.await(() -> assertThat(version()).isEqualTo(from));
    var shown =
        assertRollingRestart(from + " to " + to, () -> user.apply(threeVoters(to, "")), reporter);
    assertThat(shown).contains(from + " → " + to);
    cluster.await(() -> assertThat(version()).isEqualTo(to));
    user.awaitEvents(ZK, "VersionChanged");
  }
}
