package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.prometheus.AlertVerdict;
import dev.quorate.prometheus.AlertWatch;
import dev.quorate.scenario.load.WritePause;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the critical alerts of a real Prometheus with the write pauses of one sequence. */
final class CampaignAlerts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignAlerts.class);

  private final AlertWatch watch;

  CampaignAlerts(CampaignPlatform cluster) throws IOException {
    var folder = Files.createTempDirectory(cluster.folder().toAbsolutePath(), "prometheus-");
    watch = new AlertWatch(folder, cluster.client(), cluster::operatorAddresses);
  }

  void awaitMonitored() {
    watch.awaitMonitored(ZK);
  }

  /**
   * Checks that nothing paged before the first fault, that every long pause paged, and that all
   * alerts resolve.
   */
  void assertMatch(List<WritePause> pauses, Instant firstFault, Instant repairedAt) {
    Awaitility.await("the end of all critical alerts")
        .atMost(AlertVerdict.TIME_TO_RESOLVE)
        .until(() -> !watch.hasCriticalAlert(ZK));
    var verdict = watch.judge(ZK, pauses, Instant.MIN, Instant.MAX);
    LOG.info("longest write pause and critical alerts: {}", verdict.describe());
    assertThat(verdict.violationsOfFault(repairedAt)).isEmpty();
    assertThat(watch.judge(ZK, pauses, Instant.MIN, firstFault).violationsOfPlannedOperation())
        .isEmpty();
  }

  @Override
  public void close() {
    watch.close();
  }
}
