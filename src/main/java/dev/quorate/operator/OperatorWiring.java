package dev.quorate.operator;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.execute.ClusterWriterFactory;
import dev.quorate.ensemble.execute.PlanExecutor;
import dev.quorate.ensemble.execute.ResourceApplier;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.monitor.PerformanceProbe;
import dev.quorate.ensemble.observe.AuthReader;
import dev.quorate.ensemble.observe.ClientPodFinder;
import dev.quorate.ensemble.observe.FourLetterWordProbes;
import dev.quorate.ensemble.observe.ServerProbes;
import dev.quorate.ensemble.observe.SessionsAtRiskCounter;
import dev.quorate.ensemble.observe.StableAddressReader;
import dev.quorate.ensemble.observe.StateCollector;
import dev.quorate.ensemble.observe.SuperuserReader;
import dev.quorate.ensemble.observe.TlsReader;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.planner.ReconcileIntervals;
import dev.quorate.ensemble.reconcile.ClusterReconciler;
import dev.quorate.ensemble.reconcile.ReconcilerComponents;
import dev.quorate.ensemble.status.StatusComputer;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.operator.config.ClusterDomainDetector;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.write.EventPublisher;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.HostResolver;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.WriteCheck;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Creates the {@link ClusterReconciler}, and assembles it with the other controllers. This is the
 * operator's manual dependency injection.
 */
public final class OperatorWiring {
  private static final Duration BUSY_REQUEUE_DELAY = Duration.ofSeconds(1);

  private OperatorWiring() {}

  public static OperatorProcess.Controllers assemble(SharedDependencies dependencies) {
    return assemble(dependencies, UnaryOperator.identity());
  }

  /**
   * @param probeDecorator wraps the server probes
   */
  static OperatorProcess.Controllers assemble(
      SharedDependencies dependencies, UnaryOperator<ServerProbes> probeDecorator) {
    var config = dependencies.config();
    var client = dependencies.client();
    ExecutorService executor =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("probe-", 0).factory());
    var probes = probeDecorator.apply(probes(config, executor));
    var sessions = new SuperuserSessions(client);
    var superuserReader = superuserReader(config, sessions, executor);
    var plaintextCounter =
        new SessionsAtRiskCounter(MemberAccess.logs(config, client), System::nanoTime);
    var tls = new TlsReader(new MemberTlsProbes(config.probeTimeout(), plaintextCounter), executor);
    var performance = MonitoringWiring.performanceProbe(dependencies, executor);
    var applier = new ResourceApplier(Labels.MANAGER);
    var ensembles = new EnsembleCache();
    var validationTables = ValidationTables.fromClasspath();
    var parts =
        new ReconcilerComponents(
            new StateCollector(
                probes,
                superuserReader,
                tls,
                stableAddressReader(config),
                authReader(config, client),
                executor,
                Clock.systemUTC()),
            new EnsembleValidator(validationTables),
            planner(config),
            writerFactory(applier, config),
            new PlanExecutor(),
            new StatusComputer(config.diagnosis().runbooksUrl()),
            new EventPublisher(
                client,
                Clock.systemUTC(),
                event -> dependencies.eventSink().accept(Notification.ofCluster(event))),
            MonitoringWiring.listener(dependencies, performance, ensembles, sessions),
            MonitoringWiring.sampler(
                MonitoringWiring.samplerSources(dependencies, probes, performance, ensembles),
                executor,
                validationTables,
                config));
    ensembles.setDataVerdicts(id -> parts.sampler().comparisonResult(id).verdict());
    var image =
        new BackupImageResolver(config, dependencies.namespace(), client, Clock.systemUTC());
    var defaults = defaults(dependencies);
    var openShiftDetector = new OpenShiftDetector(client, Clock.systemUTC());
    var settings = settings(config, defaults, image, openShiftDetector);
    var reconciler =
        new ClusterReconciler(parts, settings, context(dependencies, performance, ensembles));
    ensembles.setAccessRulesListener(reconciler::requestAccessRules);
    var resources =
        ResourceControllers.of(
            dependencies,
            ensembles,
            sessions,
            image,
            openShiftDetector,
            settings,
            validationTables);
    BiConsumer<String, String> onDeleted = applier::forgetCluster;
    return new OperatorProcess.Controllers(
        reconciler,
        onDeleted
            .andThen(superuserReader::forgetCluster)
            .andThen(tls::forgetCluster)
            .andThen(reconciler::onDeleted)
            .andThen(performance::stop)
            .andThen(ensembles::remove),
        new WarmUp(parts, defaults, client.getKubernetesSerialization()),
        reconciler::slotsTaken,
        reconciler::countOwnedElsewhere,
        resources.health(),
        resources::start,
        () -> {
          resources.close();
          performance.close();
        });
  }

  /**
   * @param defaults the defaults without the backup image, which may become known only later
   */
  private static ClusterReconciler.Settings settings(
      OperatorConfig config,
      OperatorDefaults defaults,
      Supplier<JobImage> image,
      Supplier<Optional<Boolean>> openShiftDetector) {
    return new ClusterReconciler.Settings(
        () -> {
          var known = defaults.withBackupImage(image.get());
          return openShiftDetector.get().map(known::withAssignedUsers).orElse(known);
        },
        config.loop().resync(),
        config.loop().concurrentChanges(),
        config.stablePodAddresses());
  }

  private static ServerProbes probes(OperatorConfig config, ExecutorService executor) {
    return new FourLetterWordProbes(
        new MemberProbe(new FourLetterClient(config.probeTimeout())),
        executor,
        config.probeTimeout());
  }

  private static SuperuserReader superuserReader(
      OperatorConfig config, SuperuserSessions sessions, ExecutorService executor) {
    var admin = new CuratorZooKeeperAdmin(MemberAccess.timeouts(config.probeTimeout()));
    return new SuperuserReader(admin::acceptsPassword, sessions::onRead, executor);
  }

  private static AuthReader authReader(OperatorConfig config, KubernetesClient client) {
    return new AuthReader(
        MemberAccess.logs(config, client),
        new ClientPodFinder(client, config.namespaces())::findByAddress);
  }

  private static ClusterWriterFactory writerFactory(
      ResourceApplier applier, OperatorConfig config) {
    return new ClusterWriterFactory(
        applier,
        MemberAccess.passwordGenerator(),
        new CuratorZooKeeperAdmin(MemberAccess.ADMIN_TIMEOUTS),
        writeCheck(config),
        Clock.systemUTC());
  }

  private static WriteCheck writeCheck(OperatorConfig config) {
    var timeout = config.probeTimeout();
    return new WriteCheck(
        new CuratorZooKeeperAdmin(MemberAccess.timeouts(timeout)),
        new FourLetterClient(timeout),
        timeout);
  }

  private static StableAddressReader stableAddressReader(OperatorConfig config) {
    return new StableAddressReader(
        config.stablePodAddresses(),
        (host, address) -> HostResolver.resolvesTo(host, address, config.probeTimeout()));
  }

  private static Planner planner(OperatorConfig config) {
    var memberScripts = MemberScripts.fromClasspath();
    boolean domainMatches = ClusterDomainDetector.matchesConfigured(config.clusterDomain());
    return new Planner(
        (ensemble, topology) ->
            DesiredResources.of(
                ensemble,
                topology,
                domainMatches ? topology : topology.withoutAddresses(),
                memberScripts),
        new ReconcileIntervals(config.loop().resync(), BUSY_REQUEUE_DELAY));
  }

  private static ClusterReconciler.ProcessContext context(
      SharedDependencies dependencies, PerformanceProbe performance, EnsembleCache ensembles) {
    return new ClusterReconciler.ProcessContext(
        dependencies.installation(),
        Thread::sleep,
        dependencies.onStaleCache(),
        (namespace, name) -> {
          dependencies.meters().remove(namespace, name);
          performance.stop(namespace, name);
          ensembles.remove(namespace, name);
        },
        (id, state) ->
            dependencies.meters().recordFailure(id.getNamespace().orElse(""), id.getName(), state));
  }

  private static OperatorDefaults defaults(SharedDependencies dependencies) {
    var config = dependencies.config();
    var shipped = OperatorDefaults.builtIn();
    return new OperatorDefaults(
        config.images().repository(),
        config.images().byVersion(),
        config.clusterDomain(),
        shipped.memory(),
        shipped.cpu(),
        dependencies.namespace(),
        shipped.backupImage(),
        config.storageTokenHosts(),
        shipped.assignedUsers());
  }
}
