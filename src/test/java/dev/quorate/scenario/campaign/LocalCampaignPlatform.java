package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;

import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.scenario.EffectiveSettings;
import dev.quorate.scenario.FailureDiagnostics;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a campaign in the local cluster. */
final class LocalCampaignPlatform implements CampaignPlatform {
  /** All members share one loopback interface and one node. */
  static final Set<CampaignStep> UNSUPPORTED =
      Stream.concat(Stream.of(CampaignStep.PARTITION_FOLLOWERS), CampaignStep.nodeFaults().stream())
          .collect(Collectors.toUnmodifiableSet());

  private final RunningCluster cluster;
  private final MemberFaultInjector faults;
  private final boolean checksAlerts;

  LocalCampaignPlatform(String name, boolean checksAlerts) {
    this.checksAlerts = checksAlerts;
    cluster = RunningCluster.withoutOperator(name);
    cluster.startOperator(OPERATOR_SETTINGS);
    faults = new MemberFaultInjector(cluster, ZK);
  }

  @Override
  public KubernetesClient client() {
    return cluster.local().client();
  }

  @Override
  public Path kubeconfig() {
    return cluster.local().kubeconfig();
  }

  @Override
  public Path folder() {
    return cluster.folder();
  }

  @Override
  public String diagnostics() {
    return FailureDiagnostics.of(cluster);
  }

  @Override
  public void awaitReconciles(int count) {
    cluster.awaitReconciles(count);
  }

  @Override
  public void awaitReconcilesWithoutWrites(int count) {
    cluster.awaitReconcilesWithoutWrites(count);
  }

  @Override
  public long evictionsSince(Instant time) {
    return cluster.operatorRequests().successfulEvictionsSince(time);
  }

  @Override
  public Map<String, String> serverSettings(String pod, String address) {
    return new EffectiveSettings(cluster.local(), address, pod).all();
  }

  @Override
  public boolean checksAlerts() {
    return checksAlerts;
  }

  @Override
  public Map<String, String> operatorAddresses() {
    var metrics = cluster.operatorMetrics();
    return Map.of("quorate-0", metrics.host() + ":" + metrics.port());
  }

  @Override
  public void restartOperator() {
    cluster.operator().close();
    cluster.startOperator(OPERATOR_SETTINGS);
  }

  @Override
  public void kill(List<String> pods) {
    cluster.liveMembers(ZK).kill(pods);
  }

  @Override
  public AutoCloseable freeze(String pod) {
    faults.freeze(pod);
    return () -> faults.thaw(pod);
  }

  @Override
  public void loseData(List<String> pods, boolean isPersistent) {
    if (isPersistent) {
      faults.replaceOnEmptyDisks(pods);
    } else {
      faults.replaceTogether(pods);
    }
  }

  @Override
  public void damageFiles(String pod) throws IOException {
    faults.corruptData(pod);
  }

  @Override
  public AutoCloseable failNode(CampaignStep fault, String node) {
    throw new IllegalArgumentException("the local cluster does not support " + fault);
  }

  @Override
  public boolean canKillFromInsidePod() {
    return false;
  }

  @Override
  public void inject(CampaignStep step) {
    var members = cluster.liveMembers(ZK);
    switch (step) {
      case STALE_CACHE -> hideEventsFromOperator();
      case CORRUPT_DATA -> faults.replaceOnCorruptData(members.awaitLeader());
      case TRUNCATE_LOG -> faults.replaceOnTruncatedLog(members.awaitLeader());
      case FLIP_BIT -> faults.replaceOnFlippedBit(members.awaitLeader());
      default -> throw new IllegalArgumentException("the local cluster does not support " + step);
    }
  }

  /**
   * The operator's next watches miss all events for a while, and it catches up when it restarts.
   */
  private void hideEventsFromOperator() {
    var isHiding = new AtomicBoolean();
    try (var _ =
        cluster
            .local()
            .api()
            .faultInjector()
            .inject(
                request ->
                    request.verb().equals("watch")
                        && request
                            .http()
                            .header("user-agent")
                            .filter("quorate"::equals)
                            .isPresent(),
                new Fault.LoseEvents(_ -> isHiding.get()))) {
      restartOperator();
      cluster.awaitReconciles(1);
      isHiding.set(true);
      cluster.awaitReconciles(4);
      isHiding.set(false);
    }
    restartOperator();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
