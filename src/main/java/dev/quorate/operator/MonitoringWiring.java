package dev.quorate.operator;

import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.ensemble.monitor.PerformanceProbe;
import dev.quorate.ensemble.monitor.ReservedZnodeLocker;
import dev.quorate.ensemble.monitor.Sampler;
import dev.quorate.ensemble.observe.ClientPodFinder;
import dev.quorate.ensemble.observe.ClientSessionReader;
import dev.quorate.ensemble.observe.ServerProbes;
import dev.quorate.ensemble.reconcile.ReconcileListener;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.zookeeper.session.ClientProbeSession;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** Creates what observes the members between reconciliations, and what records the metrics. */
final class MonitoringWiring {
  private MonitoringWiring() {}

  static PerformanceProbe performanceProbe(
      SharedDependencies dependencies, ExecutorService executor) {
    return new PerformanceProbe(
        new PerformanceProbe.Dependencies(
            ClientProbeSession::open,
            resourceNames -> MemberAccess.superuser(dependencies.client(), resourceNames),
            dependencies.leadership()::isHeld,
            executor),
        dependencies.meters().probe(),
        System::nanoTime);
  }

  static Sampler.DataSources samplerSources(
      SharedDependencies dependencies,
      ServerProbes probes,
      PerformanceProbe performance,
      EnsembleCache ensembles) {
    var logs = MemberAccess.logs(dependencies.config(), dependencies.client());
    return new Sampler.DataSources(
        probes,
        logs,
        performance::summaries,
        new ClientSessionReader(logs, dependencies.config().probeTimeout())::sessionsByAddress,
        new ClientPodFinder(dependencies.client(), dependencies.config().namespaces())
            ::findByAddress,
        (resourceNames, server) -> commitBarrier(dependencies, resourceNames, server),
        ensembles::findPendingRevocations);
  }

  /** The next sample shows whether the transaction was committed. */
  private static void commitBarrier(
      SharedDependencies dependencies, ResourceNames resourceNames, String server) {
    MemberAccess.superuser(dependencies.client(), resourceNames)
        .filter(_ -> dependencies.leadership().isHeld())
        .ifPresent(login -> {
          try (var session =
              new CuratorZooKeeperAdmin(MemberAccess.ADMIN_TIMEOUTS).open(List.of(server), login)) {
            var _ = session.barrier();
          }
        });
  }

  static Sampler sampler(
      Sampler.DataSources samplerSources,
      ExecutorService executor,
      ValidationTables validationTables,
      OperatorConfig config) {
    var defaultThresholds = config.diagnosis().thresholds();
    return new Sampler(
        samplerSources,
        reconcileSummary ->
            switch (reconcileSummary) {
              case ReconcileSummary.InvalidSpec invalid ->
                  new DiagnosisContext(
                      invalid.resourceNames(),
                      Map.of(),
                      defaultThresholds,
                      advisoryWarnings(invalid, validationTables.versions()),
                      false);
              case ReconcileSummary.Planned planned -> {
                var ensemble = planned.validated().ensemble();
                yield new DiagnosisContext(
                    ensemble.names(),
                    ZooCfg.userSettingsWithDefaults(ensemble),
                    defaultThresholds.withOverrides(ensemble.diagnosis().thresholds()),
                    OpenAdvisory.warningsByVersion(planned.validated().advisories()),
                    false);
              }
            },
        executor,
        new Sampler.Timing(
            config.loop().resync(),
            config.diagnosis().interval(),
            Clock.systemUTC(),
            System::nanoTime));
  }

  /**
   * Checks only the running version, because the members' settings cannot be taken from an invalid
   * spec.
   */
  private static Map<ZooKeeperVersion, List<String>> advisoryWarnings(
      ReconcileSummary.InvalidSpec invalid, VersionTable versions) {
    return invalid
        .state()
        .oldestVersion()
        .map(running -> OpenAdvisory.warningsByVersion(versions.openAdvisories(running, Map.of())))
        .orElse(Map.of());
  }

  /**
   * The locker uses one thread, so that a new operator does not connect to all ensembles at once.
   */
  private static ReservedZnodeLocker locker(
      KubernetesClient client, EnsembleCache ensembles, SuperuserSessions sessions) {
    return new ReservedZnodeLocker(
        cluster -> sessions.open(ensembles.find(cluster).orElseThrow()),
        names ->
            client.secrets().inNamespace(names.namespace()).withName(names.rollbackSecret()).get()
                != null,
        Executors.newSingleThreadExecutor(Thread.ofVirtual().name("znode-lock").factory()));
  }

  static ReconcileListener listener(
      SharedDependencies dependencies,
      PerformanceProbe performance,
      EnsembleCache ensembles,
      SuperuserSessions sessions) {
    var meters = dependencies.meters();
    var locker = locker(dependencies.client(), ensembles, sessions);
    ensembles.addListener(cluster -> {
      if (ensembles.find(cluster).isEmpty()) {
        sessions.forgetCluster(cluster);
        locker.forgetCluster(cluster);
      }
    });
    return (namespace, name, reconcileSummary, changes) -> {
      meters.recordOutage(namespace, name, reconcileSummary, changes);
      recordMetrics(namespace, name, reconcileSummary, meters);
      ensembles.onReconciled(reconcileSummary);
      sessions.onReconciled(reconcileSummary);
      locker.onReconciled(reconcileSummary);
      performance.onReconciled(reconcileSummary);
      meters.recordCaRotation(namespace, name, reconcileSummary);
      meters.recordProblems(namespace, name, changes.severityByRule());
      changes.elections().forEach(e -> meters.recordElection(namespace, name, e.planned()));
    };
  }

  private static void recordMetrics(
      String namespace, String name, ReconcileSummary reconcileSummary, ClusterMeters meters) {
    switch (reconcileSummary) {
      case ReconcileSummary.InvalidSpec invalid ->
          meters.recordInvalidSpec(namespace, name, invalid.state());
      case ReconcileSummary.Planned planned -> {
        meters.record(namespace, name, planned.state(), planned.plan());
        meters.recordAdvisories(
            namespace,
            name,
            planned.validated().advisories().stream()
                .collect(Collectors.toMap(OpenAdvisory::id, OpenAdvisory::fixedInDefaultVersion)));
        meters.recordActions(namespace, name, planned.executionResult());
      }
    }
  }
}
