package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.TlsTestClients;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades a TLS ensemble under client load to ZooKeeper versions that verify the host names of
 * members, and downgrades it to one that does not. Metrics are also encrypted on the one version
 * that supports it.
 */
@Tag("versions")
class TlsVersionsIT extends EnsembleTestBase {
  private static final String TLS = "tls: {clients: Accepted}";
  private static final String TLS_FOR_METRICS = "tls: {clients: Accepted, metrics: Required}";

  @BeforeAll
  void startTlsEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("tls-versions", threeVoters("3.9.5", TLS));
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({"3.9.5, 3.9.7", "3.9.7, 3.9.5", "3.9.5, 3.10.0", "3.10.0, 3.9.6"})
  void eachVersionChangeCausesOneElection(String from, String to, TestReporter reporter)
      throws Exception {
    boolean metrics = to.equals("3.10.0");
    var manifest = threeVoters(to, metrics ? TLS_FOR_METRICS : TLS);
    assertRollingRestart(from + " to " + to, () -> user.apply(manifest), reporter);
    user.awaitCondition(ZK, "Encrypted", "True AsExpected");
    assertThat(TlsTestClients.write(cluster, "zk-0")).isEmpty();
    assertThat(TlsTestClients.scrapeMetrics(cluster, "zk-0", metrics)).isPresent();
    assertThat(TlsTestClients.scrapeMetrics(cluster, "zk-0", !metrics)).isEmpty();
  }
}
