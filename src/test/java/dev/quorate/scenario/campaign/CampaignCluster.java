package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.EndState;
import dev.quorate.scenario.MemberQueries;
import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster that runs one sequence after another, and compares each result with a fresh ensemble of
 * the same spec. After a failure it keeps its files, and continues with a new cluster.
 */
final class CampaignCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignCluster.class);

  /** The key is the manifest, because the platforms of a campaign may adapt it differently. */
  private static final Map<String, SortedMap<String, Object>> FRESH_STATES =
      new ConcurrentHashMap<>();

  private final String name;
  private final Function<String, CampaignPlatform> platforms;
  private int failures;
  private boolean hasFailed;
  private CampaignPlatform cluster;

  CampaignCluster(String name, Function<String, CampaignPlatform> platforms) {
    this.platforms = platforms;
    this.name = name;
  }

  /** Returns what went wrong; empty if the sequence has passed. */
  Optional<String> run(CampaignSequence sequence) {
    if (hasFailed) {
      close();
      hasFailed = false;
    }
    try {
      if (cluster == null) {
        LOG.info("starting the operator");
        cluster = platforms.apply("campaign-%s-%d".formatted(name, failures));
        user().apply(Manifests.BACKUP_PVC);
      }
      runAndCompare(sequence);
      return Optional.empty();
    } catch (Exception | AssertionError e) {
      if (cluster == null) {
        return Optional.of("the cluster did not start: " + e);
      }
      var failure =
          "%s%nThe logs, volumes and client histories are in %s".formatted(e, cluster.folder());
      saveEvidence(sequence, e);
      failures++;
      hasFailed = true;
      return Optional.of(failure);
    }
  }

  private ClusterUser user() {
    return new ClusterUser(cluster);
  }

  private void runAndCompare(CampaignSequence sequence) throws Exception {
    create(sequence.spec());
    CampaignSpec last;
    try (var run = new CampaignRun(cluster, sequence.spec())) {
      last = run.perform(sequence.steps());
    }
    // The PDB can block evictions until the operator has seen the clients leave.
    var pdb = cluster.client().policy().v1().podDisruptionBudget().withName(ZK);
    cluster.await(
        () -> assertThat(pdb.get().getSpec().getMaxUnavailable().getIntVal()).isPositive());
    var state = describe();
    delete();
    if (!FRESH_STATES.containsKey(manifest(last))) {
      create(last);
      delete();
    }
    assertThat(EndState.differences(FRESH_STATES.get(manifest(last)), state))
        .as("differences from a fresh ensemble")
        .isEmpty();
  }

  private String manifest(CampaignSpec spec) {
    return cluster.adapt(spec.manifest());
  }

  private void create(CampaignSpec spec) {
    LOG.info("creating the ensemble {}", spec);
    user().apply(spec.manifest());
    user().awaitReady(ZK);
    if (!FRESH_STATES.containsKey(manifest(spec))) {
      cluster.awaitReconcilesWithoutWrites(2);
      FRESH_STATES.put(manifest(spec), describe());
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
    LOG.info("deleting the ensemble");
    var client = cluster.client();
    client.resources(ZookeeperBackup.class).delete();
    user().delete(ZK);
    var pvcs = client.persistentVolumeClaims().withLabel(Labels.CLUSTER, ZK);
    pvcs.delete();
    cluster.await("no PVC is left", () -> pvcs.list().getItems().isEmpty());
  }

  private void saveEvidence(CampaignSequence sequence, Throwable failure) {
    var stackTrace = new StringWriter();
    failure.printStackTrace(new PrintWriter(stackTrace));
    try {
      Files.writeString(cluster.folder().resolve("failure.txt"), sequence + "\n" + stackTrace);
      cluster.saveEvidence();
    } catch (IOException | RuntimeException | AssertionError e) {
      LOG.warn("the evidence is incomplete", e);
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
