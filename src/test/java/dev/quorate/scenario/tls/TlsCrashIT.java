package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.CrashTrigger.AfterWrite;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.OperatorCrashRunner;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.TlsTestClients;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills the operator after every write while the members switch to TLS. The next operator resumes
 * the switch.
 */
@Tag("crash")
class TlsCrashIT extends EnsembleTestBase {

  /**
   * Each of the three stages writes a configuration and a StatefulSet, and evicts three members.
   */
  private static final int MIN_CRASHES = 15;

  private OperatorCrashRunner operators;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    useCluster(RunningCluster.withOperator("tls-crash"));
    operators = new OperatorCrashRunner(cluster, ZK);
    operators.applyWithoutCrashes(threeVoters("memberTls: false"));
    startLoad();
  }

  @Test
  @Order(1)
  void tlsSwitchCompletesWhenOperatorIsKilledAfterEachWrite(TestReporter reporter) {
    long epoch = liveMembers.epoch();
    int crashes =
        operators
            .applyWithCrashes(threeVoters("tls: {clients: Accepted}"), () -> new AfterWrite(1))
            .size();

    reporter.publishEntry("deaths", Integer.toString(crashes));
    assertThat(crashes).isGreaterThanOrEqualTo(MIN_CRASHES);
    assertThat(user.condition(ZK, "Encrypted")).isEqualTo("True AsExpected");
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(3);
    assertThat(TlsTestClients.write(cluster, "zk-0")).isEmpty();
  }
}
