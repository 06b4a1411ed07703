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
import java.util.function.Function;

/**
 * A cluster that runs one sequence after another, and compares each result with a fresh ensemble of
 * the same spec. After a failure it keeps its files, and continues with a new cluster.
 */
final class CampaignCluster implements AutoCloseable {
  private static final Map<CampaignSpec, SortedMap<String, Object>> FRESH_STATES =
      new ConcurrentHashMap<>();

  private final String name;
  private final Function<String, CampaignPlatform> platforms;
  private int failures;
  private CampaignPlatform cluster;

  CampaignCluster(String name, Function<String, CampaignPlatform> platforms) {
    this.platforms = platforms;
    this.name = name;
  }

  /** Returns what went wrong; empty if the sequence has passed. */
  Optional<String> run(CampaignSequence sequence) {
    if (cluster == null) {
      cluster = platforms.apply("campaign-%s-%d".formatted(name, failures));
      user().apply(Manifests.BACKUP_PVC);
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

  private ClusterUser user() {
    return new ClusterUser(cluster.client(), cluster::diagnostics);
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
    user().apply(spec.manifest());
    user().awaitReady(ZK);
    if (!FRESH_STATES.containsKey(spec)) {
      cluster.awaitReconcilesWithoutWrites(2);
      FRESH_STATES.put(spec, describe());
    }
  }

  private SortedMap<String, Object> describe() {
    var members = new MemberQueries(cluster.client(), ZK);
    var state = EndState.ofEnsemble(cluster.client(), members.pods());
    members
        .addresses()
        .forEach((pod, address) ->
            state.put("settings of " + pod, cluster.serverSettings(pod, address)));
    return state;
  }

  private void delete() {
    var client = cluster.client();
    client.resources(ZookeeperBackup.class).inNamespace("default").delete();
    user().delete(ZK);
    var pvcs = client.persistentVolumeClaims().inNamespace("default").withLabel(Labels.CLUSTER, ZK);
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
