package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.ApiServer;
import dev.quorate.testing.GoldenFile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lints the charts, and renders them for several sets of values. */
@Tag("slow")
class ChartsTest {
  /** The kinds of the Prometheus operator, and kinds that only a real API server supports. */
  private static final Set<String> UNSUPPORTED_KINDS =
      Set.of(
          "ServiceMonitor",
          "PodMonitor",
          "PrometheusRule",
          "ValidatingAdmissionPolicy",
          "ValidatingAdmissionPolicyBinding");

  static Stream<Chart> charts() {
    return Stream.of(Chart.QUORATE, Chart.CRDS, Chart.CLUSTER);
  }

  static Stream<ChartCase> cases() throws IOException {
    return Stream.concat(
        ChartCase.of(Chart.QUORATE).stream(), ChartCase.of(Chart.CLUSTER).stream());
  }

  @ParameterizedTest
  @MethodSource("charts")
  void chartPassesStrictLint(Chart chart) {
    var result = chart.lint();

    assertThat(result.getMessages())
        .allMatch(line -> line.contains("icon is recommended") || !line.startsWith("["));
    assertThat(result.isFailed()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void renderedObjectsMatchTheGoldenFiles(ChartCase release) throws IOException {
    if (Boolean.getBoolean("quorate.refresh")) {
      release.files().overwriteExpected(release.rendered());
    }

    assertThat(release.rendered())
        .as("%s is stale; run: %s", release.folder(), GoldenFile.refreshCommand(getClass()))
        .isEqualTo(release.files().expected());
  }

  @ParameterizedTest
  @MethodSource("cases")
  void apiServerAcceptsAllRenderedObjects(ChartCase release) throws IOException {
    try (var server = ApiServer.start();
        KubernetesClient client = server.client()) {
      for (String kind : Set.of("clusters", "users", "znodes", "backupschedules")) {
        client
            .load(
                Files.newInputStream(
                    Path.of("crds/zookeeper%s.zookeeper.quorate.dev.yaml".formatted(kind))))
            .serverSideApply();
      }
      for (String namespace : Set.of("quorate-system", "team-a", "team-b")) {
        client.resource(namespace(namespace)).create();
      }
      for (HasMetadata object : release.objects()) {
        if (!UNSUPPORTED_KINDS.contains(object.getKind())) {
          client.resource(object).fieldManager("helm").forceConflicts().serverSideApply();
          assertThat(client.resource(object).get()).isNotNull();
        }
      }
    }
  }

  private static Namespace namespace(String name) {
    return new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build();
  }
}
