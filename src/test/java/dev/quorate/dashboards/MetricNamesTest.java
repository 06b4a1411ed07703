package dev.quorate.dashboards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.zookeeper.fourletter.MetricNames;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the metric names of each ZooKeeper release against recorded responses of real servers. */
class MetricNamesTest {

  /** Each pair of recorded releases, the older one first. */
  static Stream<Arguments> pairs() {
    var releases =
        KnownMetrics.versions().stream()
            .flatMap(text -> ZooKeeperVersion.parse(text).stream())
            .sorted()
            .toList();
    return releases.stream()
        .flatMap(older ->
            releases.stream()
                .filter(newer -> newer.compareTo(older) > 0)
                .map(newer -> Arguments.of(older.toString(), newer.toString())));
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void everyMetricIsFoundInALaterRelease(String older, String newer) {
    var counters = KnownMetrics.countersOf(older);
    var present = KnownMetrics.ofMember(newer);

    assertThat(counters).hasSizeGreaterThan(40);
    assertThat(KnownMetrics.ofMember(older))
        .hasSizeGreaterThan(300)
        .allSatisfy(name ->
            assertThat(
                    counters.contains(name)
                        ? MemberPanels.counterNames(name)
                        : MetricNames.ofGauge(name))
                .containsAnyElementsOf(present));
  }

  @Test
  void oldestNameComesFirst() {
    assertThat(MemberPanels.counterNames("commit_count"))
        .isEqualTo(List.of("commit_count", "commit_count_total"));
    assertThat(MemberPanels.counterNames("process_cpu_seconds_total"))
        .isEqualTo(List.of("process_cpu_seconds_total"));
  }

  @Test
  void everyMntrAliasKeepsTheLabels() {
    assertThat(MetricNames.inMntr("jvm_memory_pool_bytes_max{pool=\"G1 Old Gen\"}"))
        .containsExactly(
            "jvm_memory_pool_bytes_max{pool=\"G1 Old Gen\"}",
            "jvm_memory_pool_max_bytes{pool=\"G1 Old Gen\"}");
    assertThat(MetricNames.inMntr("process_cpu_seconds_total"))
        .containsExactly("process_cpu_seconds_total", "process_cpu_seconds");
  }
}
