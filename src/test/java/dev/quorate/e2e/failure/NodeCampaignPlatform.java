package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.e2e.Command;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.local.controllers.Directories;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.prometheus.AlertWatch;
import dev.quorate.scenario.campaign.CampaignPlatform;
import dev.quorate.scenario.campaign.CampaignStep;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.OperatorMetrics;
import dev.quorate.testing.ReconcileStreak;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a campaign on the test node, with the operator in its Deployment. If the cluster has worker
 * nodes, only the platform that may fail them uses them, and the others use the control plane node.
 */
final class NodeCampaignPlatform implements CampaignPlatform {
  /** These steps need control of the API server, or of a volume between two pods. */
  static final Set<CampaignStep> UNSUPPORTED =
      Set.of(CampaignStep.STALE_CACHE, CampaignStep.TRUNCATE_LOG, CampaignStep.FLIP_BIT);

  private static final Logger LOG = LoggerFactory.getLogger(NodeCampaignPlatform.class);
  private static final int METRICS_PORT = 8080;
  private static final String FINALIZER = "test.quorate.dev/campaign";

  private final RealCluster cluster;
  private final CampaignNamespace namespace;
  private final InstalledOperator operator;
  private final EnsembleOnCluster zk;
  private final boolean mayFailNodes;
  private final Path folder;
  private final Map<String, Instant> evictionsByUid = new ConcurrentHashMap<>();
  private final Watch evictionWatch;

  private NodeCampaignPlatform(
      RealCluster cluster, boolean mayFailNodes, Path folder, Map<String, String> settings)
      throws IOException {
    this.cluster = cluster;
    this.mayFailNodes = mayFailNodes;
    this.folder = folder;
    namespace = new CampaignNamespace(cluster);
    operator = namespace.create(settings);
    zk = new EnsembleOnCluster(cluster, cluster.client().getNamespace(), "zk");
    evictionWatch = zk.watchPods(new EvictionWatcher());
  }

  /**
   * Installs an operator for the namespace of the campaign's worker.
   *
   * @param settings the environment variables of the operator
   */
  static NodeCampaignPlatform start(
      RealCluster cluster, int worker, String name, Map<String, String> settings) {
    try {
      var folder = Path.of("target", "scenarios", name);
      Directories.delete(folder);
      var kubeconfig = Files.createDirectories(folder).resolve("kubeconfig");
      return new NodeCampaignPlatform(
          cluster.forNamespace("campaign-" + worker, kubeconfig), worker == 0, folder, settings);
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

  /** Less JIT compilation saves CPU time on a small machine. */
  @Override
  public String adapt(String manifest) {
    var object = client().getKubernetesSerialization().unmarshal(manifest, ObjectNode.class);
    object.withObject("/metadata").put("namespace", client().getNamespace());
    if (object.path("kind").asText().equals("ZookeeperCluster")) {
      object.withArray("/spec/jvm/options").add("-XX:TieredStopAtLevel=1");
      if (!mayFailNodes) {
        CampaignNamespace.placeOnControlPlane(object.withObject("/spec/pod"));
      }
    }
    return object.toString();
  }

  @Override
  public void saveEvidence() throws IOException {
    namespace.saveEvidence(folder);
  }

  @Override
  public Path folder() {
    return folder;
  }

  @Override
  public String diagnostics() {
    return cluster.diagnostics(client().getNamespace());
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
            .inNamespace(cluster.operatorNamespace())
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
    return cluster.kubectl(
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
  public Map<String, String> operatorAddresses() {
    var pods = client().pods().inNamespace(cluster.operatorNamespace()).list().getItems();
    return AlertWatch.targets(pods, METRICS_PORT);
  }

  @Override
  public void restartOperator() {
    operator.failOver();
  }

  @Override
  public void kill(List<String> pods) {
    var addresses = zk.addresses();
    var servers = pods.stream().map(addresses::get).map(GrayFault::findServerProcess).toList();
    servers.forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public AutoCloseable freeze(String pod) throws IOException {
    return GrayFault.FROZEN_PROCESS.inject(zk.addresses().get(pod), "");
  }

  /** The finalizer keeps a replacement from copying the data of a pod that is about to go. */
  @Override
  public void loseData(List<String> pods, boolean isPersistent) {
    var resources = pods.stream().map(client().pods()::withName).toList();
    var merge = PatchContext.of(PatchType.JSON_MERGE);
    resources.forEach(
        pod -> pod.patch(merge, "{\"metadata\":{\"finalizers\":[\"%s\"]}}".formatted(FINALIZER)));
    if (isPersistent) {
      pods.forEach(pod -> client().persistentVolumeClaims().withName("data-" + pod).delete());
    }
    resources.forEach(pod -> pod.delete());
    // The kubelet sets the grace period to 0 when the containers have stopped.
    await(() ->
        assertThat(resources)
            .allMatch(pod -> pod.get().getMetadata().getDeletionGracePeriodSeconds() == 0));
    resources.forEach(pod -> pod.patch(merge, "{\"metadata\":{\"finalizers\":null}}"));
  }

  @Override
  public void damageFiles(String pod) {
    zk.damageFilesOf(pod);
  }

  @Override
  public AutoCloseable failNode(CampaignStep fault, String node) {
    try {
      switch (fault) {
        case REBOOT_NODE, POWER_OFF_NODE -> WorkersTestBase.worker("power-off", node);
        case DISCONNECT_NODE -> WorkersTestBase.worker("disconnect", node);
        // After an election, the PDB blocks evictions for three minutes.
        case DRAIN_NODE ->
            cluster.kubectl("drain", node, "--delete-emptydir-data", "--timeout=10m");
        default -> throw new IllegalArgumentException(fault + " is not a node fault");
      }
      return () -> repairNode(node);
    } catch (AssertionError e) {
      repairNode(node);
      throw e;
    }
  }

  private void repairNode(String node) {
    WorkersTestBase.worker("power-on", node);
    cluster.uncordon(List.of(node));
    var resource = client().nodes().withName(node);
    await(() -> {
      assertThat(resource.isReady()).as("%s is ready", node).isTrue();
      assertThat(resource.get().getSpec().getTaints()).isEmpty();
    });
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
    try (var _ = isolate(addresses.get(other), addresses.get(crashing))) {
      kill(List.of(crashing));
      zk.awaitMessage("Ready", crashing);
      var pods = zk.uids();
      cluster.kubectl("annotate", "pod", other, Labels.RESTART + "=true");
      awaitReconciles(5);
      assertThat(zk.uids()).as("pods during the partition").isEqualTo(pods);
      assertThat(zk.modes()).contains("leader", "follower");
    }
  }

  /** The rules are in the pod's own network, because the traffic may not pass this node. */
  private static GrayFault.Repair isolate(String address, String peer) {
    var network = "--net=/proc/%d/ns/net".formatted(GrayFault.findServerProcess(address).pid());
    Consumer<String> iptables =
        operation -> {
          Command.run(
              "nsenter", network, "iptables", "-w", operation, "INPUT", "-s", peer, "-j", "DROP");
          Command.run(
              "nsenter", network, "iptables", "-w", operation, "OUTPUT", "-d", peer, "-j", "DROP");
        };
    iptables.accept("-I");
    return () -> iptables.accept("-D");
  }

  /** The next platform of this worker deletes the namespaces again if that fails here. */
  @Override
  public void close() {
    try (cluster;
        namespace) {
      evictionWatch.close();
    } catch (RuntimeException | AssertionError e) {
      LOG.warn("the namespaces of the campaign were not deleted", e);
    }
  }
}
