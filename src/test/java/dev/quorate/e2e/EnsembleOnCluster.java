package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One ensemble in an end-to-end test. Gives access to its resource, its status and its running
 * members.
 */
public final class EnsembleOnCluster {
  private static final String DAMAGE_FILES =
      "for f in /data/version-2/snapshot.* /data/version-2/log.*; do echo corrupt >\"$f\"; done";

  private final RealCluster cluster;
  private final String namespace;
  private final String name;

  public EnsembleOnCluster(RealCluster cluster, String namespace, String name) {
    this.cluster = cluster;
    this.namespace = namespace;
    this.name = name;
  }

  public void apply(String yaml) {
    cluster.kubectlWithInput(yaml, "-n", namespace, "apply", "-f", "-");
  }

  public Resource<ZookeeperCluster> resource() {
    return cluster.client().resources(ZookeeperCluster.class).inNamespace(namespace).withName(name);
  }

  /** Returns the condition as {@code True EnsembleReady}, or an empty string if it is missing. */
  public String condition(String type) {
    return reportedStatus().condition(type);
  }

  public String message(String type) {
    return reportedStatus().message(type);
  }

  private ReportedStatus reportedStatus() {
    return ReportedStatus.of(resource().get());
  }

  /**
   * Waits until the status is Ready for the current generation and the servers confirm that. The
   * status alone can be stale right after a fault.
   */
  public void awaitReady() {
    awaitReadyWithObservers(0);
  }

  /** Waits for up to three rolling restarts, which take longer than one ordinary wait. */
  public void awaitEncrypted() {
    cluster.kubectlIn(
        namespace, "wait", "--for=condition=Encrypted", "--timeout=10m", "zkc/" + name);
    awaitReady();
  }

  /** Keeps the end of a migration from restarting members. */
  public void turnMemberTlsOff() {
    patchSpec("{\"memberTls\":false}");
    awaitReady();
  }

  public void awaitReadyWithObservers(int observers) {
    cluster.await(name + " is Ready", namespace, () -> isReady(observers));
  }

  private boolean isReady(int observers) {
    var resource = resource().get();
    return ReportedStatus.of(resource).isReady()
        && servingCount() == resource.getSpec().replicas() + observers;
  }

  /** Waits until the status describes the current spec. */
  public void awaitObservedGeneration() {
    long generation = resource().get().getMetadata().getGeneration();
    cluster.await(
        namespace,
        () -> assertThat(resource().get().getStatus().observedGeneration()).isEqualTo(generation));
  }

  /** Pauses and resumes the ensemble, which proves that the operator has reconciled it. */
  public void awaitReconciliation() {
    patchSpec("{\"paused\":true}");
    awaitCondition("Paused", "True Paused");
    patchSpec("{\"paused\":null}");
    awaitCondition("Paused", "False AsExpected");
    awaitReady();
  }

  /** Waits until a condition has a value such as {@code False ImageUnavailable}. */
  public void awaitCondition(String type, String value) {
    cluster.await(namespace, () -> assertThat(condition(type)).as(type).isEqualTo(value));
  }

  /** Waits until the message of a condition contains all the given parts. */
  public void awaitMessage(String type, String... parts) {
    cluster.await(namespace, () -> assertThat(message(type)).contains(parts));
  }

  /** Deletes the resource and waits until only its PVCs are left. */
  public void delete() {
    resource().delete();
    awaitGone();
  }

  /** Waits until only the PVCs of the ensemble are left. */
  public void awaitGone() {
    cluster.await(
        name + " is gone",
        namespace,
        () -> resource().get() == null && pods().isEmpty() && services().isEmpty());
  }

  private List<? extends HasMetadata> services() {
    return cluster
        .client()
        .services()
        .inNamespace(namespace)
        .withLabels(Labels.clusterSelector(name))
        .list()
        .getItems();
  }

  public List<String> pvcNames() {
    return pvcs().stream().map(c -> c.getMetadata().getName()).sorted().toList();
  }

  /** Returns the name and UID of each PVC that is not being deleted. */
  public List<String> livePvcs() {
    return pvcs().stream()
        .filter(pvc -> !pvc.isMarkedForDeletion())
        .map(pvc -> pvc.getMetadata().getName() + " " + pvc.getMetadata().getUid())
        .sorted()
        .toList();
  }

  private List<? extends HasMetadata> pvcs() {
    return cluster
        .client()
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withLabels(Labels.clusterSelector(name))
        .list()
        .getItems();
  }

  /** Deletes the PVCs of a cluster that has already been deleted. */
  public void deleteVolumes() {
    cluster.kubectl("-n", namespace, "delete", "pvc", "--wait", "-l", Labels.CLUSTER + "=" + name);
  }

  private List<Pod> pods() {
    return cluster
        .client()
        .pods()
        .inNamespace(namespace)
        .withLabels(Labels.clusterSelector(name))
        .withLabel(Labels.ROLE)
        .list()
        .getItems();
  }

  /** Watches the ensemble's pods, starting with events for the existing ones. */
  public Watch watchPods(Watcher<Pod> watcher) {
    return cluster
        .client()
        .pods()
        .inNamespace(namespace)
        .withLabels(Labels.clusterSelector(name))
        .watch(watcher);
  }

  /** Returns the IP addresses by pod name, for the pods that have one. */
  public SortedMap<String, String> addresses() {
    SortedMap<String, String> addresses = new TreeMap<>();
    pods().stream()
        .filter(p -> p.getStatus() != null && p.getStatus().getPodIP() != null)
        .forEach(p -> addresses.put(p.getMetadata().getName(), p.getStatus().getPodIP()));
    return addresses;
  }

  /** Returns the modes of all members, sorted by pod name. */
  public List<String> modes() {
    return addresses().values().stream().map(MemberModes::modeAt).toList();
  }

  private long servingCount() {
    return modes().stream().filter(mode -> !mode.equals(MemberModes.NONE)).count();
  }

  /** Waits until every member is serving and returns the leader. */
  public String leader() {
    return awaitPodsWithMode("leader").getFirst();
  }

  /** Waits until every member is serving and returns the followers. */
  public List<String> followers() {
    return awaitPodsWithMode("follower");
  }

  private List<String> awaitPodsWithMode(String mode) {
    return Eventually.awaitPresent(
        "a leader, and what every member is",
        () -> {
          SortedMap<String, String> modes = new TreeMap<>();
          addresses().forEach((pod, address) -> modes.put(pod, MemberModes.modeAt(address)));
          return Optional.of(modes)
              .filter(m -> m.containsValue("leader") && !m.containsValue(MemberModes.NONE))
              .map(m -> m.keySet().stream().filter(pod -> m.get(pod).equals(mode)).toList());
        });
  }

  /** Returns the name, UID and container restart count of each pod. */
  public List<String> podFingerprints() {
    return pods().stream()
        .map(p ->
            "%s %s, %d restarts"
                .formatted(
                    p.getMetadata().getName(),
                    p.getMetadata().getUid(),
                    p.getStatus().getContainerStatuses().stream()
                        .mapToInt(ContainerStatus::getRestartCount)
                        .sum()))
        .sorted()
        .toList();
  }

  /** Runs a script in the member's container. */
  public void exec(String member, String script) {
    cluster.kubectl("-n", namespace, "exec", member, "--", "/bin/bash", "-c", script);
  }

  /** Makes the member's data unreadable and restarts its container. */
  public void corruptDataOf(String member) {
    exec(member, DAMAGE_FILES + "; kill -TERM 1");
  }

  /** Makes the member's data unreadable for its next start. */
  public void damageFilesOf(String member) {
    exec(member, DAMAGE_FILES);
  }

  public void deletePod(String member) {
    cluster.kubectl("-n", namespace, "delete", "pod", member);
  }

  /**
   * Sends a single eviction request, as a drain does. The client library would retry until it is
   * allowed.
   */
  public Kubectl.Output evict(String pod) {
    return cluster.tryKubectl(
        """
        {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}
        """
            .formatted(pod),
        "create",
        "--raw",
        "/api/v1/namespaces/%s/pods/%s/eviction".formatted(namespace, pod),
        "-f",
        "-");
  }

  /**
   * Drains the ensemble's pods from the nodes, one node after another, as far as possible within
   * the timeout.
   */
  public Kubectl.Output drain(List<String> nodes, String timeout) {
    List<String> command = new ArrayList<>(List.of("drain"));
    command.addAll(nodes);
    command.add("--pod-selector=%s=%s".formatted(Labels.CLUSTER, name));
    command.add("--delete-emptydir-data");
    command.add("--timeout=" + timeout);
    return cluster.tryKubectl("", command.toArray(String[]::new));
  }

  /** Merges the given JSON fields into the spec. */
  public void patchSpec(String spec) {
    cluster.kubectl(
        "-n",
        namespace,
        "patch",
        "zkc",
        name,
        "--type=merge",
        "-p",
        "{\"spec\":%s}".formatted(spec));
  }

  /** Returns the pod UIDs. */
  public List<String> uids() {
    return pods().stream().map(p -> p.getMetadata().getUid()).toList();
  }

  public List<Instant> podCreationTimes() {
    return pods().stream().map(p -> Instant.parse(p.getMetadata().getCreationTimestamp())).toList();
  }

  /** Returns the nodes that the members run on. */
  public List<String> nodes() {
    return pods().stream().map(p -> p.getSpec().getNodeName()).distinct().toList();
  }
}
