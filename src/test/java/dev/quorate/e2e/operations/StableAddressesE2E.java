package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.scenario.load.SequentialWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Runs rolling restarts while clients connect by pod DNS names, alternately with and without stable
 * addresses. Each variant runs once by default; {@code -Dquorate.pairs=5} runs it five times.
 */
@Tag("node")
class StableAddressesE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-names";
  private static final String SETTING = "QUORATE_LASTING_POD_NAMES";
  private static final String SLICE = "endpointslice/zk-members-lasting";
  private static final Duration DNS_CACHE_TTL = Duration.ofSeconds(30);
  private static final int CLIENTS = 4;

  private final List<SequentialWriter> podNameClients = new ArrayList<>();

  @BeforeAll
  void install() throws Exception {
    startEnsembleUnderLoad(NAMESPACE);
    cluster.kubectl("apply", "-f", "deploy/lasting-pod-names");
    for (int i = 0; i < CLIENTS; i++) {
      podNameClients.add(
          new SequentialWriter(IntStream.range(0, 3).mapToObj(n -> host("zk-" + n)).toList()));
    }
  }

  @AfterAll
  void stopClients() {
    podNameClients.forEach(SequentialWriter::close);
    cluster.kubectl("delete", "-f", "deploy/lasting-pod-names");
  }

  private static String host(String pod) {
    return "%s.zk-members.%s.svc.cluster.local".formatted(pod, NAMESPACE);
  }

  private static List<String> resolve(String pod) throws UnknownHostException {
    return Stream.of(InetAddress.getAllByName(host(pod))).map(InetAddress::getHostAddress).toList();
  }

  private void awaitStableAddresses(int voters) {
    for (int n = 0; n < voters; n++) {
      String pod = "zk-" + n;
      String address = kubectl("get", "service/zk-member-" + n, "-o", "jsonpath={.spec.clusterIP}");
      await(() -> assertThat(resolve(pod)).containsExactly(address));
    }
  }

  private void awaitPodAddress(String pod) {
    await(() -> assertThat(resolve(pod)).containsExactly(zk.addresses().get(pod)));
  }

  private void enableStableAddresses() {
    var before = zk.podFingerprints();
    env.operator().setEnv(SETTING, "true");
    // DNS may have answered from a cache, and an idle operator checks again only after minutes, so
    // trigger a reconciliation.
    await(() -> {
      kubectl("annotate", "--overwrite", "service/zk-client", "example.com/look=" + Instant.now());
      assertThat(kubectl("get", "service/zk-members", "-o", "jsonpath={.spec.selector}"))
          .contains("observer");
    });
    var cacheExpiry = Instant.now().plus(DNS_CACHE_TTL);
    awaitStableAddresses(3);
    await("cached pod addresses have expired", () -> Instant.now().isAfter(cacheExpiry));
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  /** Follows the steps in the documentation. */
  private void disableStableAddresses() {
    env.operator().setEnv(SETTING, "false");
    await(() ->
        assertThat(kubectl("get", "service/zk-members", "-o", "jsonpath={.spec.selector}"))
            .doesNotContain("observer"));
    kubectl("delete", SLICE);
    IntStream.range(0, 3).forEach(n -> awaitPodAddress("zk-" + n));
  }

  /**
   * Runs a rolling restart and returns whether the operator waited for cached addresses to expire
   * in clients.
   */
  private boolean restartAndCheckIfWaited(String description, TestReporter reporter) {
    var before = zk.uids();
    var start = Instant.now();
    var waited = new AtomicBoolean();
    kubectl("rollout", "restart", "statefulset/zk");
    await(
        "three new pods",
        () -> {
          waited.compareAndSet(
              false, zk.message("Ready").contains("clients cache the old IP addresses"));
          return zk.uids().size() == 3 && zk.uids().stream().noneMatch(before::contains);
        });
    zk.awaitReady();
    reporter.publishEntry(
        description,
        "%s, longest pause of a client by pod names %d ms"
            .formatted(
                load.formatTimings(start),
                podNameClients.stream()
                    .mapToLong(client -> client.longestPause(start).toMillis())
                    .max()
                    .orElseThrow()));
    return waited.get();
  }

  @Test
  @Order(1)
  void rollingRestartDoesNotWaitForDnsCachesWithStableAddresses(TestReporter reporter) {
    for (int pair = 0; pair < Integer.getInteger("quorate.pairs", 1); pair++) {
      enableStableAddresses();
      assertThat(restartAndCheckIfWaited("names last", reporter)).as("waited").isFalse();
      disableStableAddresses();
      restartAndCheckIfWaited("names lead to pods", reporter);
    }
  }

  @Test
  @Order(2)
  void newVotersGetStableAddressesAndObserversKeepPodAddresses() {
    enableStableAddresses();
    zk.patchSpec("{\"replicas\": 5, \"observers\": {\"replicas\": 1}}");
    await("all have a pod", () -> zk.addresses().size() == 6);
    zk.awaitCondition("Ready", "True EnsembleReady");
    awaitStableAddresses(5);
    awaitPodAddress("zk-observer-0");

    zk.patchSpec("{\"replicas\": 3, \"observers\": null}");
    zk.awaitReady();
    await(() ->
        assertThat(kubectl("get", SLICE, "-o", "jsonpath={.endpoints[*].hostname}"))
            .isEqualTo("zk-0 zk-1 zk-2"));
  }

  @Test
  @Order(3)
  void deletedEndpointSliceIsRecreated() {
    kubectl("delete", SLICE);
    await(() ->
        assertThat(kubectl("get", SLICE, "-o", "jsonpath={.endpoints[*].hostname}"))
            .isEqualTo("zk-0 zk-1 zk-2"));
    awaitStableAddresses(3);
  }

  @Test
  @Order(4)
  void rollingRestartWaitsForSlowlyTerminatingPod(TestReporter reporter) {
    enableStableAddresses();
    try (var deletions = new PodDeletionRecorder(zk);
        var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.followers().getLast())) {
      assertThat(restartAndCheckIfWaited("names last, a pod is held", reporter))
          .as("waited")
          .isFalse();
      await(() -> assertThat(deletions.othersReady()).containsExactly(2L, 2L, 2L));
    }
  }

  @Test
  @Order(5)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    for (var client : podNameClients) {
      assertThat(client.stopAndGetPaths()).isSorted();
    }
    load.assertGuaranteesKept(reporter);
  }
}
