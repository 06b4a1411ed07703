package dev.quorate.cli.bundle;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.PodSummaries;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.screen.ClusterCheckup;
import dev.quorate.cli.screen.ClusterScreen;
import dev.quorate.cli.screen.DoctorScreen;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.Lines;
import dev.quorate.model.SecretRedactor;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Collects the support archive of one ZookeeperCluster: its resources, status, events, logs and
 * four-letter word output. The archive lists what could not be read. It contains no secrets:
 * Secrets are never read, and everything else is redacted.
 */
public final class SupportBundle {
  private static final String ROOT = "bundle/";

  /** The name of the operator's container. */
  private static final String OPERATOR_CONTAINER = "quorate";

  /** Secrets are left out on purpose. */
  private static final List<Class<? extends HasMetadata>> OWNED_KINDS =
      List.of(
          StatefulSet.class,
          Pod.class,
          PersistentVolumeClaim.class,
          Service.class,
          ConfigMap.class,
          PodDisruptionBudget.class,
          ServiceAccount.class);

  private final ApiConnection apiConnection;
  private final CommandContext context;
  private final ZookeeperCluster cluster;
  private final PodLogReader logs;
  private final String operatorNamespace;
  private final TarGzWriter archive;
  private final List<String> unreadable = new ArrayList<>();
  private int fileCount;

  /**
   * Prepares a bundle.
   *
   * @param tail the number of lines to include from the end of each log
   * @param operatorNamespace the namespace in which the operator runs
   */
  public SupportBundle(
      ApiConnection apiConnection,
      CommandContext context,
      ZookeeperCluster cluster,
      int tail,
      String operatorNamespace,
      TarGzWriter archive) {
    this.apiConnection = apiConnection;
    this.context = context;
    this.cluster = cluster;
    this.logs = new PodLogReader(apiConnection.client(), tail);
    this.operatorNamespace = operatorNamespace;
    this.archive = archive;
  }

  /** Writes all files to the archive. Returns what could not be read, and why. */
  public List<String> collect(ClusterCheckup examination, ClusterFacts facts) throws IOException {
    add("cluster.yaml", () -> ObjectRedactor.toRedactedYaml(cluster));
    add(
        "status.txt",
        () -> Lines.join(ClusterScreen.of(facts, examination.operator(), ColorMode.PLAIN)));
    add("doctor.txt", () -> Lines.join(DoctorScreen.of(examination, ColorMode.PLAIN)));
    add("events.txt", () -> EventListing.format(apiConnection, cluster));
    List<Pod> pods = addOwnedObjects();
    for (var pod : pods) {
      addLogs("logs", pod);
      addFourLetterWordOutput(PodSummaries.of(pod));
    }
    addOperatorLogs();
    add("README.txt", this::readme);
    return List.copyOf(unreadable);
  }

  public int fileCount() {
    return fileCount;
  }

  private void add(String name, Supplier<String> content) throws IOException {
    String text;
    try {
      text = content.get();
    } catch (KubernetesClientException e) {
      unreadable.add("%s: %s".formatted(name, ApiConnection.messageOf(e)));
      return;
    }
    archive.add(ROOT + name, SecretRedactor.redact(text));
    fileCount++;
  }

  private List<Pod> addOwnedObjects() throws IOException {
    List<Pod> pods = new ArrayList<>();
    for (var type : OWNED_KINDS) {
      var kind = type.getSimpleName();
      List<? extends HasMetadata> objects;
      try {
        objects =
            apiConnection
                .resources(type)
                .withLabel(Labels.CLUSTER, cluster.getMetadata().getName())
                .list()
                .getItems();
      } catch (KubernetesClientException e) {
        unreadable.add("objects/%s: %s".formatted(kind, ApiConnection.messageOf(e)));
        continue;
      }
      for (var object : objects) {
        var name = object.getMetadata().getName();
        add(
            "objects/%s/%s.yaml".formatted(kind, name),
            () -> ObjectRedactor.toRedactedYaml(object));
        if (object instanceof Pod pod) {
          pods.add(pod);
        }
      }
    }
    return pods;
  }

  private void addLogs(String folder, Pod pod) throws IOException {
    for (var log : logs.logsOf(pod).entrySet()) {
      add("%s/%s/%s".formatted(folder, pod.getMetadata().getName(), log.getKey()), log.getValue());
    }
  }

  /**
   * Adds the operator's log, which shows what the operator did and why. The members' logs do not
   * show that.
   */
  private void addOperatorLogs() throws IOException {
    List<Pod> pods;
    try {
      pods =
          apiConnection.client().pods().inNamespace(operatorNamespace).list().getItems().stream()
              .filter(pod ->
                  pod.getSpec().getContainers().stream()
                      .anyMatch(c -> OPERATOR_CONTAINER.equals(c.getName())))
              .toList();
    } catch (KubernetesClientException e) {
      unreadable.add("operator log: " + ApiConnection.messageOf(e));
      return;
    }
    if (pods.isEmpty()) {
      unreadable.add(
          "operator log: no operator pod found in namespace %s; set --operator-namespace"
              .formatted(operatorNamespace));
    }
    for (var pod : pods) {
      addLogs("operator", pod);
    }
  }

  private void addFourLetterWordOutput(PodSummary pod) throws IOException {
    if (!pod.isRunning()) {
      return;
    }
    var texts = new LiveMemberReader(context.routes(), apiConnection).readRawOutputs(pod);
    for (var word : texts.entrySet()) {
      add("words/%s/%s.txt".formatted(pod.name(), word.getKey().text()), word::getValue);
    }
  }

  private String readme() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "ZookeeperCluster %s in %s at %s"
            .formatted(
                cluster.getMetadata().getName(),
                cluster.getMetadata().getNamespace(),
                context.clock().instant()));
    lines.add("");
    lines.add("No Secrets were read. Values that look like credentials were replaced by ***.");
    lines.add("Review the files before you share them. The operator log also mentions the");
    lines.add("other ensembles that the operator manages.");
    if (!unreadable.isEmpty()) {
      lines.add("");
      lines.add("Could not be read:");
      unreadable.forEach(item -> lines.add("  " + item));
    }
    return Lines.join(lines);
  }
}
