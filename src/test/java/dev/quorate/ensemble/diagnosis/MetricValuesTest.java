package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the metrics from recorded responses of real servers. */
class MetricValuesTest {
  private static final Path RECORDED = Path.of("src/test/resources/zookeeper/words");

  static List<String> versions() throws IOException {
    try (var folders = Files.list(RECORDED)) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    }
  }

  private static ServerReport recordedReport(String version, String state) throws IOException {
    var folder = RECORDED.resolve(version).resolve(state);
    return ServerReport.of(
        new MemberReports(
            SrvrReport.read(
                new FourLetterResponse.Text(Files.readString(folder.resolve("srvr.txt")))),
            MntrReport.read(
                new FourLetterResponse.Text(Files.readString(folder.resolve("mntr.txt")))),
            ConfReport.read(
                new FourLetterResponse.Text(Files.readString(folder.resolve("conf.txt"))))));
  }

  private static Set<DiagnosticMetric> unknownMetrics(MetricValues metrics) {
    return Arrays.stream(DiagnosticMetric.values())
        .filter(metric -> metrics.get(metric).isEmpty())
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(DiagnosticMetric.class)));
  }

  /** The provider's summaries have no quantiles until something has been measured. */
  @ParameterizedTest
  @MethodSource("versions")
  void leaderWithPrometheusProviderReportsAllButQuantiles(String version) throws IOException {
    assertThat(unknownMetrics(recordedReport(version, "leader-prometheus").metrics()))
        .containsExactlyInAnyOrder(DiagnosticMetric.READ_P99, DiagnosticMetric.UPDATE_P99);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void defaultProviderReportsNoHeapAndNoCpu(String version) throws IOException {
    assertThat(unknownMetrics(recordedReport(version, "leader").metrics()))
        .containsExactlyInAnyOrder(
            DiagnosticMetric.OLD_HEAP_USED,
            DiagnosticMetric.OLD_HEAP_LARGEST,
            DiagnosticMetric.PROCESSOR_TIME);
  }

  /** Appends quota lines in the format of each metrics provider. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "leader            | zk_app_quota_count_limit_per_namespace          | zk_app_quota_count_usage_per_namespace",
        "leader-prometheus | zk_quota_bytes_limit_per_namespace{key=\"app\"} | zk_quota_bytes_usage_per_namespace{key=\"app\"}"
      })
  void quotaClosestToItsLimitIsReported(String state, String limit, String usage)
      throws IOException {
    var none = mntr("3.9.5", state);
    var all = none + limit + "\t200.0\n" + usage + "\t150.0\n";
    var unlimited = none + limit + "\t-1\n" + usage + "\t150\n";
    assertThat(quota(none)).hasValue(0);
    assertThat(quota(unlimited)).hasValue(0);
    assertThat(quota(all)).hasValue(75);
    assertThat(
            quota(
                all + limit.replace("app", "b") + "\t100\n" + usage.replace("app", "b") + "\t99\n"))
        .hasValue(99);
  }

  private static OptionalDouble quota(String mntr) {
    var report =
        (ParsedResponse.Report<MntrReport>) MntrReport.read(new FourLetterResponse.Text(mntr));
    return MetricValues.of(report.value()).get(DiagnosticMetric.QUOTA_USED);
  }

  private static String mntr(String version, String state) throws IOException {
    return Files.readString(RECORDED.resolve(version).resolve(state).resolve("mntr.txt"));
  }

  @Test
  void serverWithoutQuorumReportsNothing() throws IOException {
    var report = recordedReport("3.9.5", "out-of-quorum");
    assertThat(unknownMetrics(report.metrics())).hasSize(DiagnosticMetric.values().length);
    assertThat(report.settings()).isEmpty();
    assertThat(report).isEqualTo(ServerReport.EMPTY);
  }

  @Test
  void reportHasTheEffectiveSettings() throws IOException {
    var settings = recordedReport("3.9.5", "leader").settings().orElseThrow();
    assertThat(ConfReport.number(settings, "initLimit")).hasValue(20);
    assertThat(ConfReport.number(settings, "dataDir")).isEmpty();
    assertThat(ConfReport.number(settings, "no such thing")).isEmpty();
  }

  @Test
  void unknownValueDiffersFromZero() {
    var some = MetricValues.of(Map.of(DiagnosticMetric.ZNODES, 0.0));
    assertThat(some.get(DiagnosticMetric.ZNODES)).hasValue(0);
    assertThat(some.get(DiagnosticMetric.WATCHES)).isEmpty();
    assertThat(
            some.increaseOf(
                DiagnosticMetric.ZNODES, MetricValues.of(Map.of(DiagnosticMetric.ZNODES, 4.0))))
        .isEmpty();
    assertThat(some.increaseOf(DiagnosticMetric.WATCHES, some)).isEmpty();
    assertThat(some)
        .isEqualTo(MetricValues.of(Map.of(DiagnosticMetric.ZNODES, 0.0)))
        .isNotEqualTo(MetricValues.NONE);
  }

  @Test
  void unreadableResponseGivesUnknownValues() {
    var unreadable = new ParsedResponse.Unreadable<MntrReport>("not a field");
    assertThat(
            ServerReport.of(
                new MemberReports(
                    new ParsedResponse.NotServing<>(),
                    unreadable,
                    new ParsedResponse.NotServing<>())))
        .isEqualTo(ServerReport.EMPTY);
  }

  /** The files have the heap metrics of servers with a heap of 614 MiB, on Java 17 and 25. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "g1",
        "serial",
        "parallel",
        "zgc",
        "zgc-generational",
        "shenandoah",
        "shenandoah-generational",
        "epsilon"
      })
  void heapIsKnownWithEveryCollector(String collector) throws IOException {
    var text = Files.readString(RECORDED.resolveSibling("collectors").resolve(collector + ".txt"));
    var report =
        (ParsedResponse.Report<MntrReport>) MntrReport.read(new FourLetterResponse.Text(text));
    var values = MetricValues.of(report.value());

    assertThat(values.get(DiagnosticMetric.OLD_HEAP_USED).orElseThrow()).isBetween(7e7, 4e8);
    assertThat(values.get(DiagnosticMetric.OLD_HEAP_LARGEST).orElseThrow()).isBetween(4e8, 6.5e8);
  }
}
