package dev.quorate.prometheus;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.artifacts.ChartAlertRules;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.HostName;
import dev.quorate.scenario.load.WritePause;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a real Prometheus with the shipped rules and scrape interval, and records the critical
 * alerts of the ensembles in one namespace. It works on the local cluster and on the test node.
 */
public final class AlertWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AlertWatch.class);
  private static final int POLL_SECONDS = 2;
  private static final String CONFIG =
      """
      global: {scrape_interval: 15s, scrape_timeout: 10s}
      rule_files: [rules.yaml]
      scrape_configs:
        - {job_name: quorate, honor_labels: true, file_sd_configs: [{files: [operators.json]}]}
        - {job_name: zookeeper, file_sd_configs: [{files: [members.json]}]}
      """;

  private final Path folder;
  private final KubernetesClient client;
  private final Supplier<Map<String, String>> operators;
  private final PrometheusServer prometheus;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Map<Episode, Instant> lastSeen = new ConcurrentHashMap<>();
  private Map<Map<String, String>, Episode> firing = Map.of();

  private record Episode(String ensemble, String alert, Instant start) {}

  /**
   * Starts Prometheus.
   *
   * @param folder a new folder for its configuration, data and log
   * @param client lists the members in its default namespace
   * @param operators supplies the current {@code host:port} of each operator replica by its name
   */
  public AlertWatch(Path folder, KubernetesClient client, Supplier<Map<String, String>> operators)
      throws IOException {
    this.folder = Files.createDirectories(folder);
    this.client = client;
    this.operators = operators;
    ChartAlertRules.render(folder).write(folder.resolve("rules.yaml"));
    Files.writeString(folder.resolve("prometheus.yaml"), CONFIG);
    discoverTargets();
    prometheus = PrometheusServer.start(folder);
    var _ = timer.scheduleWithFixedDelay(this::poll, 0, POLL_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns the {@code host:port} of the pods that a PodMonitor for this port would scrape. */
  public static Map<String, String> targets(List<Pod> pods, int port) {
    return pods.stream()
        .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(),
                pod -> HostName.withPort(pod.getStatus().getPodIP(), port)));
  }

  /** Waits until Prometheus has scraped both the operator and the ensemble's leader. */
  public void awaitMonitored(String ensemble) {
    var query =
        "quorate:needs_leader{ensemble='%s'} == 1 and on (namespace, ensemble) quorate:has_leader"
            .formatted(ensemble);
    Eventually.holds(query, () -> prometheus.value(query).isPresent());
  }

  /** Whether a critical alert of the ensemble is pending or firing. */
  public boolean hasCriticalAlert(String ensemble) {
    return prometheus
        .value("ALERTS{severity='critical',ensemble='%s'}".formatted(ensemble))
        .isPresent();
  }

  /** Whether an alert for an outage of the ensemble is pending or firing. */
  public boolean hasOutageAlert(String ensemble) {
    return prometheus
        .value(
            "ALERTS{alertname=~'Zookeeper(NoQuorum|QuorumUnknown)',ensemble='%s'}"
                .formatted(ensemble))
        .isPresent();
  }

  /** Judges the pauses by the critical alerts that began to fire in the given period. */
  public AlertVerdict judge(String ensemble, List<WritePause> pauses, Instant from, Instant until) {
    return new AlertVerdict(
        pauses,
        lastSeen.keySet().stream()
            .filter(episode -> episode.ensemble().equals(ensemble))
            .filter(episode -> !episode.start().isBefore(from) && episode.start().isBefore(until))
            .sorted(Comparator.comparing(Episode::start))
            .map(episode ->
                new AlertVerdict.Alert(episode.alert(), episode.start(), lastSeen.get(episode)))
            .toList());
  }

  private void poll() {
    try {
      recordAlerts();
      discoverTargets();
    } catch (IOException | RuntimeException e) {
      LOG.warn("could not read the alerts or the scrape targets; retrying", e);
    }
  }

  private void recordAlerts() {
    var alerts = prometheus.query("ALERTS{severity='critical',alertstate='firing'}");
    var now = Instant.now();
    Map<Map<String, String>, Episode> current = new HashMap<>();
    for (var alert : alerts) {
      var labels = alert.labels();
      var episode =
          firing.getOrDefault(
              labels, new Episode(labels.get("ensemble"), labels.get("alertname"), now));
      current.put(labels, episode);
      lastSeen.put(episode, now);
    }
    firing = current;
  }

  /** Replaces Kubernetes service discovery, which the Prometheus of the tests lacks. */
  private void discoverTargets() throws IOException {
    var members = client.pods().withLabel(Labels.ROLE).list().getItems();
    writeTargets("members.json", client.getNamespace(), targets(members, 7000));
    writeTargets("operators.json", "quorate-system", operators.get());
  }

  private void writeTargets(String file, String namespace, Map<String, String> addresses)
      throws IOException {
    var groups = JsonNodeFactory.instance.arrayNode();
    addresses.forEach((pod, address) -> {
      var group = groups.addObject();
      group.putArray("targets").add(address);
      group.putObject("labels").put("namespace", namespace).put("pod", pod);
    });
    var draft = Files.writeString(folder.resolve("targets.tmp"), groups.toString());
    Files.move(draft, folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() {
    timer.close();
    prometheus.close();
  }
}
