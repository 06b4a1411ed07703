package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;

/** Base class for tests that need the three worker nodes of {@code QUORATE_WORKERS=3}. */
@Tag("workers")
public abstract class WorkersTestBase extends NodeTestBase {
  public static final List<String> WORKERS = List.of("worker-1", "worker-2", "worker-3");

  /** Injects or ends a fault; see the script for the commands. */
  public static void worker(String... arguments) {
    Command.run(
        Stream.concat(Stream.of("dev/node/worker"), Stream.of(arguments)).toArray(String[]::new));
  }

  public final String nodeOf(String member) {
    return kubectl("get", "pod", member, "-o=jsonpath={.spec.nodeName}");
  }

  /** Replaces the ensemble with a new one on volumes of the given class. */
  protected final void startEnsembleOn(String storageClass) throws Exception {
    startEnsembleWith("size: 1Gi\n      storageClassName: " + storageClass);
  }

  /** Replaces the ensemble with a new one, whose manifest has this YAML after {@code data:}. */
  protected final void startEnsembleWith(String storage) throws Exception {
    zk.delete();
    zk.deleteVolumes();
    zk.apply(TestEnvironment.threeMemberManifest().replace("size: 1Gi", storage));
    zk.awaitReady();
  }

  /** Follows the manual: restarts a member that shares a node, so that it moves to the free one. */
  protected final void spreadMembers() {
    zk.awaitReady();
    while (zk.nodes().size() < WORKERS.size()) {
      var member =
          zk.followers().stream()
              .filter(pod ->
                  zk.addresses().keySet().stream()
                      .anyMatch(other -> !other.equals(pod) && nodeOf(other).equals(nodeOf(pod))))
              .findFirst()
              .orElseThrow();
      var before = zk.uids();
      kubectl("annotate", "pod", member, Labels.RESTART + "=true");
      await(
          "the restart of " + member,
          () -> zk.uids().size() == before.size() && !zk.uids().equals(before));
      zk.awaitReady();
    }
  }

  /** Runs the steps under client load, and checks that the clients lost nothing. */
  protected final void underLoad(TestReporter reporter, Steps steps) throws Exception {
    try (var clients = ClientLoad.start(zk::addresses)) {
      var start = Instant.now();
      steps.run(clients);
      zk.awaitReady();
      reporter.publishEntry("duration", clients.formatTimings(start));
      clients.assertGuaranteesKept(reporter);
    }
  }

  /** What a test does while the clients run. */
  public interface Steps {
    void run(ClientLoad clients) throws Exception;
  }

  protected final void awaitMoreWrites(ClientLoad clients) {
    int before = clients.acknowledged();
    await("more writes", () -> clients.acknowledged() > before + 50);
  }

  /** Waits until {@code kubectl zk doctor} prints all the given parts, and reports its output. */
  protected final void awaitDoctor(TestReporter reporter, String... parts) {
    await(() -> {
      var output = cli("doctor", "zk").out();
      assertThat(output.replaceAll("\\s+", " ")).contains(parts);
      reporter.publishEntry("doctor", output);
    });
  }

  protected final CliRunner.Output cli(String... arguments) {
    return CliRunner.using(cluster.kubeconfig())
        .run(
            Stream.concat(Stream.of(arguments), Stream.of("-n", namespace()))
                .toArray(String[]::new));
  }
}
