package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.AdvisoryStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code status.advisories} for the release that the members run. */
class AdvisoryStatusesTest {
  private static final ZooKeeperVersion RUNNING = ZooKeeperVersion.parse("3.9.6").orElseThrow();
  private static final ZooKeeperVersion FIX = ZooKeeperVersion.parse("3.9.7").orElseThrow();
  private static final AdvisoryStatus EXPECTED_STATUS =
      new AdvisoryStatus("CVE-1", "a client can read too much", "3.9.7");

  private static ReconcileSummary.Planned running(OpenAdvisory... advisories) {
    var pass = ReconcileSummaries.threeVoters(ObservedStates.healthy(3));
    var valid =
        new ValidationResult.Valid(pass.validated().ensemble(), List.of(), List.of(advisories));
    return new ReconcileSummary.Planned(valid, pass.state(), pass.plan(), pass.executionResult());
  }

  private static ZookeeperClusterStatus statusAfter(
      ZookeeperClusterStatus before, ReconcileSummary reconcileSummary) {
    return new StatusComputer()
        .compute(before, 1, reconcileSummary, reconcileSummary.state().now());
  }

  @Test
  void statusListsEachAdvisoryWithItsFixedVersion() {
    var open = new OpenAdvisory(RUNNING, "CVE-1", "a client can read too much", FIX, false);
    assertThat(statusAfter(null, running(open)).advisories()).containsExactly(EXPECTED_STATUS);
    assertThat(statusAfter(null, running()).advisories()).isNull();
  }

  @Test
  void advisoriesAreKeptWhileTheSpecIsInvalid() {
    var open = new OpenAdvisory(RUNNING, "CVE-1", "a client can read too much", FIX, true);
    var before = statusAfter(null, running(open));
    var invalid = ReconcileSummaries.invalidSpec(ObservedStates.healthy(3));
    assertThat(statusAfter(before, invalid).advisories()).containsExactly(EXPECTED_STATUS);
  }
}
