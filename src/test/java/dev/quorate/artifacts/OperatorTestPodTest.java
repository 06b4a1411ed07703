package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.quorate.testing.RequiresLinux;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the pod that {@code helm test} starts for the operator, and its script. */
@Tag("slow")
class OperatorTestPodTest {
  private static final Path SCRIPT = Path.of("helm/quorate/files/test.sh");

  @TempDir Path folder;

  private Optional<Pod> pod(String values) throws IOException {
    return new HelmTestPodRenderer(Chart.QUORATE, folder)
        .render("quorate", "quorate-system", values);
  }

  @Test
  void podIsRestrictedAndNotLabeledAsOperator() throws IOException {
    var pod = pod("{}").orElseThrow();

    PodSecurity.assertRestricted(pod.getSpec());
    assertThat(pod.getMetadata().getLabels()).containsEntry("app.kubernetes.io/component", "test");
  }

  @Test
  void podUsesTheNodePlacementOfTheOperator() throws IOException {
    var spec =
        pod("""
        tolerations: [{key: dedicated, operator: Exists}]
        runtimeClassName: gvisor
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: pool, operator: Exists}]}}
        """)
            .orElseThrow()
            .getSpec();

    assertThat(spec.getTolerations()).hasSize(1);
    assertThat(spec.getAffinity().getNodeAffinity()).isNotNull();
    assertThat(spec.getRuntimeClassName()).isEqualTo("gvisor");
  }

  @Test
  void podLabelsAndAnnotationsAreConfigurable() throws IOException {
    var pod =
        pod("test: {podLabels: {mesh: none}, podAnnotations: {inject: disabled}}").orElseThrow();

    assertThat(pod.getMetadata().getLabels()).containsEntry("mesh", "none");
    assertThat(pod.getMetadata().getAnnotations()).containsEntry("inject", "disabled");
  }

  @Test
  void podRunsTheScriptInTheOperatorImage() throws IOException {
    var container = pod("image: {tag: '1'}").orElseThrow().getSpec().getContainers().getFirst();

    assertThat(container.getImage()).isEqualTo("quorate:1");
    assertThat(container.getArgs().getFirst().strip()).isEqualTo(Files.readString(SCRIPT).strip());
    assertThat(container.getEnv())
        .extracting(e -> e.getName() + "=" + e.getValue())
        .contains("SERVICE=quorate-metrics.quorate-system.svc", "PORT=8080");
  }

  @Test
  void podIsOmittedWithoutReplicasOrServiceOrWhenDisabled() throws IOException {
    assertThat(pod("replicas: 0")).isEmpty();
    assertThat(pod("metrics: {service: {enabled: false}}")).isEmpty();
    assertThat(pod("test: {enabled: false}")).isEmpty();
  }

  @Test
  @RequiresLinux
  void scriptSucceedsWhenAReplicaIsTheLeader() throws Exception {
    assertThat(runScript("quorate_clusters 3.0\nquorate_leading 1.0\n")).isZero();
  }

  @Test
  @RequiresLinux
  void scriptFailsWhenAllReplicasAreOnStandby() throws Exception {
    assertThat(runScript("# HELP quorate_leading 1 while …\nquorate_leading 0.0\n")).isEqualTo(1);
  }

  /** Returns the script's exit code when the only replica responds with the given metrics. */
  private static int runScript(String metrics) throws IOException, InterruptedException {
    var loopback = InetAddress.getLoopbackAddress();
    var replica = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    replica.createContext(
        "/metrics",
        exchange -> {
          var body = metrics.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    replica.start();
    try {
      var builder = new ProcessBuilder("bash", SCRIPT.toString()).redirectErrorStream(true);
      builder.environment().put("SERVICE", loopback.getHostAddress());
      builder.environment().put("PORT", Integer.toString(replica.getAddress().getPort()));
      builder.environment().put("TIMEOUT_SECONDS", "2");
      var script = builder.start();
      script.getInputStream().transferTo(System.out);
      return script.waitFor();
    } finally {
      replica.stop(0);
    }
  }
}
