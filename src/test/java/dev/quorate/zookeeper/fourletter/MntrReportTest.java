package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MntrReportTest {
  private static final List<MntrGauge> LEADER_ONLY =
      List.of(
          MntrGauge.LEARNERS,
          MntrGauge.SYNCED_FOLLOWERS,
          MntrGauge.SYNCED_NON_VOTING_FOLLOWERS,
          MntrGauge.PENDING_SYNCS,
          MntrGauge.LEADER_UPTIME);

  static Stream<Arguments> leaders() {
    return RecordedAnswers.versions().stream()
        .flatMap(version ->
            Stream.of("leader", "leader-prometheus").map(state -> Arguments.of(version, state)));
  }

  @ParameterizedTest
  @MethodSource("leaders")
  void bothMetricsProvidersYieldTheSameValues(String version, String state) {
    var mntr = recorded(version, state);

    assertThat(mntr.count(MntrGauge.QUORUM_SIZE)).hasValue(3);
    assertThat(mntr.count(MntrGauge.LEARNERS)).hasValue(3);
    assertThat(mntr.count(MntrGauge.SYNCED_FOLLOWERS)).hasValue(2);
    assertThat(mntr.count(MntrGauge.SYNCED_NON_VOTING_FOLLOWERS)).hasValue(0);
    assertThat(mntr.count(MntrGauge.SYNCED_OBSERVERS)).hasValue(1);
    assertThat(mntr.count(MntrGauge.ZNODE_COUNT)).hasValue(7);
    assertThat(mntr.count(MntrGauge.EPHEMERALS_COUNT)).hasValue(1);
    assertThat(mntr.count(MntrGauge.ELECTION_COUNT)).hasValue(1);
    assertThat(mntr.count(MntrGauge.LOOKING_COUNT)).hasValue(1);
    assertThat(mntr.value(MntrGauge.AVG_LATENCY)).isPresent();
    assertThat(mntr.average("fsynctime")).isPresent();
    assertThat(mntr.average("election_time").orElseThrow()).isPositive();
    assertThat(mntr.average("readlatency")).as("nothing was measured").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader", "leader-prometheus"})
  void leaderReportsEveryGaugeExceptTheObserverMasterId(String state) {
    for (var version : RecordedAnswers.versions()) {
      assertThat(absentGauges(version, state)).containsExactly(MntrGauge.OBSERVER_MASTER_ID);
    }
  }

  @ParameterizedTest
  @CsvSource({"follower", "follower-prometheus", "observer", "observer-prometheus", "standalone"})
  void leaderOnlyGaugesAreAbsentOnOtherMembers(String state) {
    for (var version : RecordedAnswers.versions()) {
      assertThat(absentGauges(version, state)).containsAll(LEADER_ONLY);
    }
  }

  @Test
  void observerReportsItsObserverMasterId() {
    assertThat(recorded("3.9.5", "observer").count(MntrGauge.OBSERVER_MASTER_ID)).isPresent();
  }

  @Test
  void anyMetricIsFoundByItsKey() {
    assertThat(recorded("3.9.5", "leader").value("p99_readlatency")).hasValue(0);
    assertThat(recorded("3.9.5", "leader-prometheus").value("jvm_memory_bytes_used{area=\"heap\"}"))
        .isPresent();
    assertThat(recorded("3.9.5", "leader").value("no_such_figure")).isEmpty();
  }

  @Test
  void nanIsTreatedAsAbsent() {
    var mntr = recorded("3.9.5", "leader-prometheus");

    assertThat(mntr.value("readlatency{quantile=\"0.5\"}")).isEmpty();
    assertThat(report("zk_max_latency\tNaN\n").value(MntrGauge.MAX_LATENCY)).isEmpty();
  }

  @Test
  void averageIsComputedFromSumAndCount() {
    assertThat(report("zk_cnt_fsynctime\t4\nzk_sum_fsynctime\t10\n").average("fsynctime"))
        .hasValueCloseTo(2.5, within(1e-9));
    assertThat(report("zk_fsynctime_count\t4.0\nzk_fsynctime_sum\t10.0\n").average("fsynctime"))
        .hasValueCloseTo(2.5, within(1e-9));
  }

  @Test
  void textUnderAnUnknownKeyIsTolerated() {
    assertThat(report("zk_mood\tsunny\n").value("mood")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zk_synced_followers~two | synced_followers is not a number: 'two'",
        "zk_election_time_count~? | election_time_count is not a number: '?'",
        "synced_followers~2 | unexpected key in the mntr response: 'synced_followers'",
        "zk_synced_followers 2 | invalid line: 'zk_synced_followers 2'",
        "zk_server_state~leader | a field appears twice: 'zk_server_state'"
      })
  void invalidResponseIsUnreadableWithAReason(String line, String expectedMessage) {
    assertThat(read(line.replace('~', '\t') + "\n"))
        .isEqualTo(new ParsedResponse.Unreadable<>(expectedMessage));
  }

  @Test
  void keyedMetricIsReadInBothProviderFormats() {
    var mntr =
        report(
            """
            zk_app_used\t7
            zk_used{key="web"}\t8.0
            zk_used{key="none"}\tmany
            zk_used{key="}\t9
            zk_used\t10
            """);
    assertThat(mntr.valuesByKey("used")).isEqualTo(Map.of("app", 7.0, "web", 8.0));
  }

  private static List<MntrGauge> absentGauges(String version, String state) {
    var mntr = recorded(version, state);
    return Arrays.stream(MntrGauge.values())
        .filter(mntrGauge -> mntr.value(mntrGauge).isEmpty())
        .toList();
  }

  private static MntrReport recorded(String version, String state) {
    return report(MntrReport.read(RecordedAnswers.read(version, state, FourLetterCommand.MNTR)));
  }

  private static MntrReport report(String lines) {
    return report(read(lines));
  }

  private static MntrReport report(ParsedResponse<MntrReport> parsedResponse) {
    assertThat(parsedResponse).isInstanceOf(ParsedResponse.Report.class);
    return ((ParsedResponse.Report<MntrReport>) parsedResponse).value();
  }

  private static ParsedResponse<MntrReport> read(String lines) {
    var start = "zk_version\t3.9.5-293c, built on 2026-02-11 20:18 UTC\nzk_server_state\tleader\n";
    return MntrReport.read(new FourLetterResponse.Text(start + lines));
  }
}
