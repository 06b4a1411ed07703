package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.local.controllers.LabelMatcher;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.GoldenFile;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code deploy/monitoring}, which is for users who have the Prometheus operator but do not
 * use Helm.
 */
class MonitoringFilesTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final Path FOLDER = Path.of("deploy/monitoring");

  @Test
  void alertRulesEqualThoseOfTheChart(@TempDir Path folder) throws IOException {
    var rule =
        ChartAlertRules.renderPrometheusRule(
            folder, "{metrics: {prometheusRule: {enabled: true}}}");
    rule.setMetadata(new ObjectMetaBuilder().withName("quorate").build());

    // Only the chart knows the operator's namespace.
    rule.<List<Map<String, String>>>get("spec", "groups", 0, "rules")
        .forEach(each ->
            each.put("expr", each.get("expr").replace("{namespace=\"quorate-system\"}", "")));
    GoldenFile.at(FOLDER + "/rules.yaml")
        .assertUpToDate(
            "# Generated from the chart. To refresh it:\n# %s\n%s"
                .formatted(GoldenFile.refreshCommand(getClass()), YAML.asYaml(rule)),
            getClass());
  }

  @Test
  void podMonitorsSelectTheOperatorAndTheMembers() throws IOException {
    var deployment =
        YAML.unmarshal(Files.readString(Path.of("deploy/base/deployment.yaml")), Deployment.class);
    var ensemble = Ensembles.three();
    var members =
        Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());

    assertThat(scrapedPorts(deployment.getSpec().getTemplate())).containsExactly("quorate http");
    assertThat(scrapedPorts(members.voters().getSpec().getTemplate()))
        .containsExactly("zookeeper metrics");
  }

  /**
   * Members that reject plaintext can be scraped only under the host names in their certificate.
   */
  @Test
  void podMonitorScrapesEncryptedMetricsByHostName() throws IOException {
    var tlsSettings =
        new TlsSettings(
            true, Collections.emptySortedSet(), Optional.empty(), false, TlsMetrics.REQUIRED);
    var ensemble = Ensembles.of(3).version("3.10.0").tls(tlsSettings).build();
    var pod =
        Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath())
            .voters()
            .getSpec()
            .getTemplate();
    assertThat(scrapedPorts(pod)).containsExactly("zookeeper metrics-tls");

    var relabeling = monitors().getLast().get("spec", "podMetricsEndpoints", 1, "relabelings", 0);
    var labels = List.of("zk-0", ensemble.names().cluster(), ensemble.names().namespace());
    var address =
        String.join(";", labels)
            .replaceFirst(
                ((Map<?, ?>) relabeling).get("regex").toString(),
                ((Map<?, ?>) relabeling).get("replacement").toString());
    assertThat(address).matches("zk-0\\..*:7000");
    assertThat(CertificateHostNames.all(ensemble))
        .contains(address.replace("zk-0.", "*.").replace(":7000", ""));
  }

  @Test
  void everyMemberEndpointAddsTheEnsembleLabel() throws IOException {
    var relabeling =
        Map.of(
            "sourceLabels",
            List.of("__meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster"),
            "targetLabel",
            "ensemble");

    assertThat(
            monitors()
                .getLast()
                .<List<Map<String, List<Object>>>>get("spec", "podMetricsEndpoints"))
        .hasSize(2)
        .allSatisfy(endpoint -> assertThat(endpoint.get("relabelings")).contains(relabeling));
  }

  /** Returns each PodMonitor that selects the pod, with the port that it scrapes. */
  private static List<String> scrapedPorts(PodTemplateSpec template) throws IOException {
    var pod = new PodBuilder().withMetadata(template.getMetadata()).build();
    var ports =
        template.getSpec().getContainers().stream()
            .flatMap(container -> container.getPorts().stream())
            .map(ContainerPort::getName)
            .toList();
    return monitors().stream()
        .filter(monitor -> LabelMatcher.matches(selector(monitor), pod))
        .flatMap(monitor ->
            monitor.<List<Map<String, Object>>>get("spec", "podMetricsEndpoints").stream()
                .map(endpoint -> endpoint.get("port"))
                .filter(ports::contains)
                .map(port -> monitor.getMetadata().getName() + " " + port))
        .toList();
  }

  private static List<GenericKubernetesResource> monitors() throws IOException {
    return YAML.unmarshal(Files.readString(FOLDER.resolve("monitors.yaml")));
  }

  private static LabelSelector selector(GenericKubernetesResource monitor) {
    return YAML.convertValue(monitor.get("spec", "selector"), LabelSelector.class);
  }
}
