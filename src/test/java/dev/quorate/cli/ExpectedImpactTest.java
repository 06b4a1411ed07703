package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.screen.PlanScreen;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpectedImpactTest {
  private static final ExpectedImpact ROLLING_RESTART = new ExpectedImpact(70, 6500);

  private static ClusterFacts facts(String situation) {
    return ClusterFactsFixture.of(situation)
        .withStatusField(
            "estimates",
            "{writePauseMillis: 6500, memberRestartSeconds: 20, memberJoinSeconds: 30,"
                + " rollingRestartSeconds: 70}")
        .facts();
  }

  private static Probed<List<ClientConnection>> client(String address, int timeoutMillis) {
    return Probed.known(
        List.of(new ClientConnection(address, "0x1", "PING", 1, 0, 0, 0, timeoutMillis)));
  }

  @Test
  void writesPauseOnlyIfTheLeaderIsAffected() {
    assertThat(ExpectedImpact.ofRestart(facts("ready"), "zk-1").orElseThrow().describe("It"))
        .isEqualTo("It takes about 20s. Writes pause for about 6.5s.");
    assertThat(ExpectedImpact.ofReplacement(facts("ready"), "zk-2").orElseThrow().describe("It"))
        .isEqualTo("It takes about 35s. Writes do not pause.");
  }

  @Test
  void anyMemberMayBeTheLeaderWhileTheStatusNamesNone() {
    var facts =
        ClusterFactsFixture.of("ready")
            .withStatusField(
                "estimates",
                "{writePauseMillis: 6500, memberRestartSeconds: 20, memberJoinSeconds: 30,"
                    + " rollingRestartSeconds: 70}")
            .withStatusField("quorum", "{voters: 3, majority: 2}")
            .facts();

    assertThat(ExpectedImpact.ofRestart(facts, "zk-1")).contains(new ExpectedImpact(20, 6500));
  }

  @Test
  void planTakesAsLongAsItsRollingRestartAndItsTwoJoins() {
    var facts = facts("waiting-for-approval");
    assertThat(ExpectedImpact.ofPlan(facts, facts.plan().orElseThrow()))
        .contains(new ExpectedImpact(70 + 2 * 30, 6500));
  }

  /** The estimate of a rolling restart includes the spec's soak time. */
  private static ClusterFacts factsWithCanary(String steps) {
    return ClusterFactsFixture.of("ready")
        .withSpecField(
            "rollout", JsonNodeFactory.instance.objectNode().put("canarySoakSeconds", 600))
        .withStatusField(
            "estimates",
            "{writePauseMillis: 6500, memberRestartSeconds: 20, memberJoinSeconds: 30,"
                + " rollingRestartSeconds: 660}")
        .withStatusField("plan", "{hash: h, approval: Approved, steps: [%s]}".formatted(steps))
        .facts();
  }

  private static String restart(int ordinal, String canary) {
    return "{number: %d, action: Restart, subject: zk-%d, canary: %s},"
        .formatted(ordinal + 1, ordinal, canary);
  }

  private static long planSeconds(ClusterFacts facts) {
    return ExpectedImpact.ofPlan(facts, facts.plan().orElseThrow()).orElseThrow().durationSeconds();
  }

  private static String planText(ClusterFacts facts) {
    return String.join(" ", PlanScreen.of(facts, ColorMode.PLAIN)).replaceAll(" +", " ");
  }

  @Test
  void planIncludesWhatRemainsOfARunningCanary() {
    var until = ClusterFactsFixture.NOW.plusSeconds(590);
    var facts =
        factsWithCanary(
            restart(1, "{member: zk-0, soakSeconds: 600, until: '%s'}".formatted(until))
                + restart(2, "null"));

    assertThat(planSeconds(facts)).isEqualTo(590 + 2 * 20);
    assertThat(planText(facts)).contains("canary: first zk-0 must stay healthy for another 9m");
  }

  @Test
  void planIncludesAFutureCanaryOnce() {
    var facts =
        factsWithCanary(
            restart(0, "null")
                + restart(1, "{member: zk-0, soakSeconds: 600}")
                + restart(2, "null"));

    assertThat(planSeconds(facts)).isEqualTo(600 + 3 * 20);
    assertThat(planText(facts)).contains("canary: first zk-0 must stay healthy for 10m");
  }

  @Test
  void planWithoutACanaryDoesNotIncludeTheSoakTime() {
    var facts = factsWithCanary(restart(0, "null") + restart(1, "null") + restart(2, "null"));

    assertThat(planSeconds(facts)).isEqualTo(3 * 20);
  }

  @Test
  void statusOfAnOlderOperatorGivesNoEstimate() {
    var facts = ClusterFactsFixture.of("ready").withStatusField("estimates", "{}").facts();
    assertThat(ExpectedImpact.ofRollingRestart(facts)).isEmpty();
  }

  @Test
  void sessionsWithAShorterTimeoutThanThePauseAreReported() {
    var patient = client("10.0.0.1:4000", 30_000);
    assertThat(ROLLING_RESTART.checkSessionTimeouts(Map.of("zk-0", patient))).isEmpty();
    assertThat(
            ROLLING_RESTART.checkSessionTimeouts(
                Map.of("zk-0", patient, "zk-1", client("10.0.0.2:4000", 4000))))
        .get()
        .asString()
        .contains("1 session(s)", "The shortest is 4s, of the client 10.0.0.2.");
  }

  @Test
  void unreadableTimeoutsAreNotAssumedToBeLongEnough() {
    assertThat(ROLLING_RESTART.checkSessionTimeouts(Map.of("zk-0", Probed.unknown("forbidden"))))
        .get()
        .asString()
        .startsWith("The session timeouts could not be read from zk-0.");
  }

  @Test
  void pauseIsNeverLongerThanTheOperation() {
    assertThat(new ExpectedImpact(6, 6600).describe("It"))
        .isEqualTo("It takes about 6.6s. Writes pause for about 6.6s.");
    assertThat(new ExpectedImpact(150, 150_600).describe("It"))
        .isEqualTo("It takes about 2m. Writes pause for about 2m.");
  }
}
