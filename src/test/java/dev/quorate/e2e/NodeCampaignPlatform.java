package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Labels;
import dev.quorate.scenario.CampaignPlatform;
import dev.quorate.scenario.CampaignStep;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.OperatorMetrics;
import dev.quorate.testing.ReconcileStreak;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs a campaign on the test node, with the operator in its Deployment. */
final class NodeCampaignPlatform implements CampaignPlatform {
  /** These steps need control of the API server, or of a volume between two pods. */
  static final Set<CampaignStep> UNSUPPORTED =
      Set.of(CampaignStep.STALE_CACHE, CampaignStep.TRUNCATE_LOG, CampaignStep.FLIP_BIT);

  private static final String NAMESPACE = "default";
  private static final int METRICS_PORT = 8080;

  private final RealCluster cluster = RealCluster.connect();
  private final InstalledOperator operator = InstalledOperator.installCurrent(cluster);
  private final EnsembleOnCluster zk = new EnsembleOnCluster(cluster, NAMESPACE, "zk");
  private final Map<String, Instant> evictionsByUid = new ConcurrentHashMap<>();
  private final Watch evictionWatch = zk.watchPods(new EvictionWatcher());
  private final Path folder;

  NodeCampaignPlatform(String name) {
    OPERATOR_SETTINGS.forEach(operator::setEnv);
    try {
      folder = Files.createDirectories(Path.of("target", "scenarios", name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class EvictionWatcher implements Watcher<Pod> {
    @Override
    public void eventReceived(Action action, Pod pod) {
      if (pod.getStatus().getConditions().stream()
          .anyMatch(condition -> "EvictionByEvictionAPI".equals(condition.getReason()))) {
        evictionsByUid.putIfAbsent(pod.getMetadata().getUid(), Instant.now());
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new IllegalStateException("the pod watch has closed", cause);
    }
  }

  @Override
  public KubernetesClient client() {
    return cluster.client();
  }

  @Override
  public Path kubeconfig() {
    return cluster.kubeconfig();
  }

  @Override
  public Path folder() {
    return folder;
  }

  @Override
  public String diagnostics() {
    return cluster.diagnostics(NAMESPACE);
  }

  @Override
  public void awaitReconciles(int count) {
    await(() -> assertThat(operatorMetrics().successfulReconciles()).isPositive());
    var streak = new ReconcileStreak(this::operatorMetrics);
    await("the operator reconciles", () -> streak.hasHeldFor(count, () -> true));
  }

  private OperatorMetrics operatorMetrics() {
    var pod =
        client()
            .pods()
            .inNamespace(InstalledOperator.NAMESPACE)
            .withName(operator.activeReplica())
            .get();
    return new OperatorMetrics(pod.getStatus().getPodIP(), METRICS_PORT);
  }

  @Override
  public void awaitReconcilesWithoutWrites(int count) {
    await(() -> {
      var before = resourceVersions();
      awaitReconciles(count);
      assertThat(resourceVersions()).isEqualTo(before);
    });
  }

  private String resourceVersions() {
    return cluster.kubectlIn(
        NAMESPACE,
        "get",
        "zkc,sts,pods,pvc,pdb,services,configmaps,secrets",
        "-o=jsonpath={.items[*].metadata.resourceVersion}");
  }

  @Override
  public long evictionsSince(Instant time) {
    return evictionsByUid.values().stream().filter(time::isBefore).count();
  }

  @Override
  public Map<String, String> serverSettings(String pod, String address) {
    return MemberModes.settings(address);
  }

  @Override
  public void restartOperator() {
    operator.failOver();
  }

  @Override
  public void kill(List<String> pods) {
    var addresses = zk.addresses();
    pods.forEach(pod -> GrayFault.findServerProcess(addresses.get(pod)).destroyForcibly());
  }

  @Override
  public AutoCloseable freeze(String pod) throws IOException {
    return GrayFault.FROZEN_PROCESS.inject(zk.addresses().get(pod), "");
  }

  /** The cordon keeps a replacement from copying the data of a pod that is about to go. */
  @Override
  public void loseData(List<String> pods, boolean isPersistent) {
    var nodes = zk.nodes();
    cluster.cordon(nodes);
    try {
      for (var pod : pods) {
        if (isPersistent) {
          cluster.kubectlIn(NAMESPACE, "delete", "pvc", "data-" + pod, "--wait=false");
        }
        zk.deletePod(pod);
      }
    } finally {
      cluster.uncordon(nodes);
    }
  }

  @Override
  public boolean canKillFromInsidePod() {
    return true;
  }

  @Override
  public void inject(CampaignStep step) throws IOException {
    switch (step) {
      case CORRUPT_DATA -> zk.corruptDataOf(zk.leader());
      case PARTITION_FOLLOWERS -> partitionFollowers();
      default -> throw new IllegalArgumentException("the test node does not support " + step);
    }
  }

  /**
   * One of the followers crashes, and cannot rejoin without the other. The requested restart of
   * that other follower must wait, because it would end the quorum.
   */
  private void partitionFollowers() throws IOException {
    var addresses = zk.addresses();
    var crashing = zk.followers().getFirst();
    var other = zk.followers().getLast();
    try (var _ = GrayFault.PARTITION.inject(addresses.get(crashing), addresses.get(other))) {
      kill(List.of(crashing));
      zk.awaitMessage("Ready", crashing);
      var pods = zk.uids();
      cluster.kubectlIn(NAMESPACE, "annotate", "pod", other, Labels.RESTART + "=true");
      awaitReconciles(5);
      assertThat(zk.uids()).as("pods during the partition").isEqualTo(pods);
      assertThat(zk.modes()).contains("leader", "follower");
    }
  }

  @Override
  public void close() {
    evictionWatch.close();
    zk.delete();
    cluster.kubectlIn(NAMESPACE, "delete", "zookeeperbackups,pvc", "--all");
    operator.uninstall();
    cluster.deleteCrds();
    cluster.close();
  }
}
