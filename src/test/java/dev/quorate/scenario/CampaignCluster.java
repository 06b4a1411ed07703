package dev.quorate.scenario;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.model.Labels;
import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A local cluster that runs one sequence after another, and compares each result with a fresh
 * ensemble of the same spec. After a failure it keeps its files, and continues with a new cluster.
 */
final class CampaignCluster implements AutoCloseable {
  static final Map<String, String> OPERATOR_SETTINGS =
      Map.of("QUORATE_RESYNC", "2s", "QUORATE_DIAGNOSIS_INTERVAL", "3s");

  private static final Map<CampaignSpec, SortedMap<String, Object>> FRESH_STATES =
      new ConcurrentHashMap<>();

  private final String name;
  private int failures;
  private RunningCluster cluster;

  CampaignCluster(String name) {
    this.name = name;
  }

  /** Returns what went wrong; empty if the sequence has passed. */
  Optional<String> run(CampaignSequence sequence) {
    if (cluster == null) {
      cluster = RunningCluster.withoutOperator("campaign-%s-%d".formatted(name, failures));
      cluster.startOperator(OPERATOR_SETTINGS);
      cluster.user().apply(Manifests.BACKUP_PVC);
    }
    try {
      runAndCompare(sequence);
      return Optional.empty();
    } catch (Exception | AssertionError e) {
      var failure =
          "%s%nThe logs, volumes and client histories are in %s".formatted(e, cluster.folder());
      saveEvidence(sequence, e);
      failures++;
      close();
      return Optional.of(failure);
    }
  }

  private void runAndCompare(CampaignSequence sequence) throws Exception {
    create(sequence.spec());
    CampaignSpec last;
    try (var run = new CampaignRun(cluster, sequence.spec())) {
      last = run.perform(sequence.steps());
    }
    var state = describe();
    delete();
    if (!FRESH_STATES.containsKey(last)) {
      create(last);
      delete();
    }
    assertThat(EndState.differences(FRESH_STATES.get(last), state))
        .as("differences from a fresh ensemble")
        .isEmpty();
  }

  private void create(CampaignSpec spec) {
    cluster.user().apply(spec.manifest());
    cluster.user().awaitReady(ZK);
    if (!FRESH_STATES.containsKey(spec)) {
      cluster.awaitReconcilesWithoutWrites(2);
      FRESH_STATES.put(spec, describe());
    }
  }

  private SortedMap<String, Object> describe() {
    var members = cluster.liveMembers(ZK);
    var state = EndState.ofEnsemble(cluster.local().client(), members.pods());
    members
        .addresses()
        .forEach((pod, address) -> {
          var settings = new EffectiveSettings(cluster.local(), address, pod);
          state.put(
              "settings of " + pod,
              Stream.of("maxClientCnxns", "secureClientPort", "zookeeper.authProvider.sasl")
                  .map(settings::get)
                  .toList());
        });
    return state;
  }

  private void delete() {
    var client = cluster.local().client();
    client.resources(ZookeeperBackup.class).delete();
    cluster.user().delete(ZK);
    var pvcs = client.persistentVolumeClaims().withLabel(Labels.CLUSTER, ZK);
    pvcs.delete();
    cluster.await("no PVC is left", () -> pvcs.list().getItems().isEmpty());
  }

  private void saveEvidence(CampaignSequence sequence, Throwable failure) {
    var stackTrace = new StringWriter();
    failure.printStackTrace(new PrintWriter(stackTrace));
    try {
      Files.writeString(cluster.folder().resolve("failure.txt"), sequence + "\n" + stackTrace);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }
}
