package dev.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ApplicationSummary;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.VolumeSizes;
import dev.quorate.ensemble.diagnosis.DiagnosisFixtures;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.status.ComputedStatuses;
import dev.quorate.ensemble.status.ProblemStatusFixtures;
import dev.quorate.local.api.store.Json;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.SrvrReport.Latency;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Builds the facts of a cluster as the CLI sees them, starting from a status that the operator's
 * code computes.
 */
final class ClusterFactsFixture {
  static final OperatorHealth ACTIVE_OPERATOR = new OperatorHealth(List.of(), List.of());
  static final Instant NOW = Instant.parse("2026-07-01T12:07:30Z");

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final double MIB = 1 << 20;
  private static final int GENERATION = 4;
  private static final int MINUTES_WITHOUT_POD = 7;

  private final ObjectNode resource = MAPPER.createObjectNode();
  private final Map<String, PodSummary> pods = new TreeMap<>();
  private final Map<String, Probed<LiveMember>> live = new LinkedHashMap<>();
  private final Map<String, VolumeSizes> volumes = new TreeMap<>();
  private final List<ApplicationSummary> applications = new ArrayList<>();
  private final List<ApplicationSummary> backups = new ArrayList<>();
  private Optional<String> podsUnknownReason = Optional.empty();

  private ClusterFactsFixture() {
    resource.put("apiVersion", "zookeeper.quorate.dev/v1beta1").put("kind", "ZookeeperCluster");
    resource
        .putObject("metadata")
        .put("name", "zk")
        .put("namespace", "ns")
        .put("generation", GENERATION)
        .put("creationTimestamp", "2026-07-01T11:58:00Z");
    var spec = resource.putObject("spec").put("version", "3.9.5").put("replicas", 3);
    spec.putObject("storage").putObject("data").put("size", "10Gi");
  }

  /** Returns a cluster that no operator has reconciled. */
  static ClusterFactsFixture withoutStatus() {
    return new ClusterFactsFixture();
  }

  /**
   * Returns a cluster with the status of a {@code StatusGoldenTest} situation, and no diagnosed
   * problems.
   */
  static ClusterFactsFixture of(String situation) {
    return withoutDiagnosis(situation).withCondition("DiagnosisClear", "True", "NoProblemFound");
  }

  /**
   * Returns a cluster with that status as a newly started operator reports it, before any
   * diagnosis.
   */
  static ClusterFactsFixture withoutDiagnosis(String situation) {
    var clusterFactsFixture = new ClusterFactsFixture();
    clusterFactsFixture.resource.set("status", ComputedStatuses.of(situation));
    return clusterFactsFixture;
  }

  /** Adds three healthy members: zk-1 is the leader, and zk-2 is two transactions behind. */
  ClusterFactsFixture healthy() {
    return withPod("zk-0", 0)
        .withPod("zk-1", 0)
        .withPod("zk-2", 1)
        .withLiveMember("zk-0", ServerMode.FOLLOWER, 0x300000a17L, 41)
        .withLiveMember("zk-1", ServerMode.LEADER, 0x300000a17L, 52)
        .withLiveMember("zk-2", ServerMode.FOLLOWER, 0x300000a15L, 39);
  }

  ClusterFactsFixture withCondition(String type, String status, String reason) {
    for (JsonNode condition : resource.at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        ((ObjectNode) condition).put("status", status).put("reason", reason).put("message", "");
      }
    }
    return this;
  }

  ClusterFactsFixture withoutCondition(String type) {
    var conditions = resource.at("/status/conditions").elements();
    while (conditions.hasNext()) {
      if (conditions.next().path("type").asText().equals(type)) {
        conditions.remove();
      }
    }
    return this;
  }

  /** Sets a field of the status, or of an object inside it. */
  ClusterFactsFixture withStatusField(String pointer, String field, JsonNode value) {
    ((ObjectNode) resource.at("/status" + pointer)).set(field, value);
    return this;
  }

  /** Sets a top-level field of the status from YAML. */
  ClusterFactsFixture withStatusField(String field, String yaml) {
    try {
      return withStatusField("", field, Json.parseYaml(yaml));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ClusterFactsFixture deleted() {
    resource.withObject("/metadata").put("deletionTimestamp", "2026-07-01T12:07:00Z");
    return this;
  }

  ClusterFactsFixture withProblem(String yaml) {
    try {
      resource.withObject("/status").withArray("problems").add(Json.parseYaml(yaml));
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Removes the pod of zk-2, and adds only the problems that this causes. */
  ClusterFactsFixture withZk2Missing() {
    pods.remove("zk-2");
    live.remove("zk-2");
    var problems = ProblemStatusFixtures.of(DiagnosisFixtures.withoutPod(3, MINUTES_WITHOUT_POD));
    return withCondition("DiagnosisClear", "False", problems.getFirst().rule())
        .withStatusField("", "problems", MAPPER.valueToTree(problems));
  }

  ClusterFactsFixture withPod(String name, int restarts) {
    pods.put(
        name,
        new PodSummary(
            name,
            Optional.empty(),
            PodSummary.RUNNING,
            true,
            restarts,
            "node-a",
            Optional.empty(),
            false,
            false,
            Optional.empty()));
    volumes.put(name, new VolumeSizes(OptionalDouble.of(10 * 1024 * MIB), OptionalDouble.empty()));
    return this;
  }

  ClusterFactsFixture withPod(PodSummary pod) {
    pods.put(pod.name(), pod);
    return this;
  }

  ClusterFactsFixture withoutPod(String name) {
    pods.remove(name);
    live.remove(name);
    return this;
  }

  ClusterFactsFixture withLiveMember(String pod, ServerMode mode, long zxid, long connections) {
    live.put(
        pod,
        Probed.known(
            new LiveMember(
                mode,
                zxid,
                new Latency(0, 0.42, 12),
                connections,
                0,
                OptionalDouble.of(820 * MIB),
                OptionalDouble.of(820 * MIB))));
    return this;
  }

  ClusterFactsFixture withUnreachableMember(String pod, String reason) {
    live.put(pod, Probed.unknown(reason));
    return this;
  }

  ClusterFactsFixture withPodsUnknown(String reason) {
    podsUnknownReason = Optional.of(reason);
    live.clear();
    return this;
  }

  ClusterFactsFixture withVolumes(String pod, OptionalDouble data, OptionalDouble log) {
    volumes.put(pod, new VolumeSizes(data, log));
    return this;
  }

  ClusterFactsFixture withAnnotation(String key, String value) {
    resource.withObject("/metadata").withObject("/annotations").put(key, value);
    return this;
  }

  ClusterFactsFixture withGeneration(int generation) {
    resource.withObject("/metadata").put("generation", generation);
    return this;
  }

  /** Records that the spec was written at this time. */
  ClusterFactsFixture withSpecWrittenAt(String time) {
    resource
        .withObject("/metadata")
        .withArray("managedFields")
        .addObject()
        .put("manager", "kubectl")
        .put("time", time);
    return this;
  }

  ClusterFactsFixture withSpecField(String pointer, JsonNode value) {
    resource.withObject("/spec").set(pointer, value);
    return this;
  }

  /** Adds two applications that are ready, one that is not, and a backup. */
  ClusterFactsFixture withApplications() {
    backups.add(
        new ApplicationSummary(
            "ns", "zkbackup/nightly-1", "2026-01-01T02:00:00Z", true, "BackupCompleted", null));
    applications.add(
        new ApplicationSummary(
            "shop",
            "zkznode/late",
            "/shop/orders",
            false,
            "PathTaken",
            "/shop/orders belongs to ZookeeperZnode shop/orders; choose another spec.path"));
    applications.add(
        new ApplicationSummary(
            "shop", "zkuser/orders", "x509:CN=orders.shop", true, "UserReady", null));
    applications.add(
        new ApplicationSummary("shop", "zkznode/orders", "/shop/orders", true, "ZnodeReady", null));
    return this;
  }

  ClusterFactsFixture withApplication(ApplicationSummary application) {
    applications.add(application);
    return this;
  }

  ClusterFacts facts() {
    try {
      return new ClusterFacts(
          MAPPER.treeToValue(resource, ZookeeperCluster.class),
          podsUnknownReason
              .<Probed<Map<String, PodSummary>>>map(Probed::unknown)
              .orElseGet(() -> Probed.known(pods)),
          live,
          volumes,
          applications,
          backups,
          List.of(),
          List.of(),
          NOW);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
