package dev.quorate.operator;

import dev.quorate.application.UserAndZnodeControllers;
import dev.quorate.backup.controller.BackupControllers;
import dev.quorate.backup.controller.JobLogReader;
import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.execute.ClusterWriterFactory;
import dev.quorate.ensemble.execute.PlanExecutor;
import dev.quorate.ensemble.execute.ResourceApplier;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.ensemble.monitor.PerformanceProbe;
import dev.quorate.ensemble.monitor.Sampler;
import dev.quorate.ensemble.observe.AuthReader;
import dev.quorate.ensemble.observe.ClientPodFinder;
import dev.quorate.ensemble.observe.ClientSessionReader;
import dev.quorate.ensemble.observe.FourLetterWordProbes;
import dev.quorate.ensemble.observe.KubernetesMemberLogs;
import dev.quorate.ensemble.observe.MemberLogs;
import dev.quorate.ensemble.observe.ServerProbes;
import dev.quorate.ensemble.observe.SessionsAtRiskCounter;
import dev.quorate.ensemble.observe.StableAddressReader;
import dev.quorate.ensemble.observe.StateCollector;
import dev.quorate.ensemble.observe.SuperuserReader;
import dev.quorate.ensemble.observe.TlsReader;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.planner.ReconcileIntervals;
import dev.quorate.ensemble.reconcile.ClusterReconciler;
import dev.quorate.ensemble.reconcile.ReconcileListener;
import dev.quorate.ensemble.reconcile.ReconcilerComponents;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusComputer;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.model.JobImage;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceNames;
import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.operator.config.ClusterDomainDetector;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.pravega.PravegaCluster;
import dev.quorate.pravega.PravegaReconciler;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.runtime.write.EventPublisher;
import dev.quorate.tables.BundledTables;
import dev.quorate.zookeeper.ClientProbeSession;
import dev.quorate.zookeeper.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.FourLetterClient;
import dev.quorate.zookeeper.HostResolver;
import dev.quorate.zookeeper.LogUploadRequest;
import dev.quorate.zookeeper.Login;
import dev.quorate.zookeeper.MemberProbe;
import dev.quorate.zookeeper.RequestFailedException;
import dev.quorate.zookeeper.SaslRevisionProbe;
import dev.quorate.zookeeper.Timeouts;
import dev.quorate.zookeeper.WriteCheck;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the {@link ClusterReconciler}, the other controllers and all of their collaborators. This
 * is the operator's manual dependency injection.
 */
public final class OperatorWiring {
  private static final Logger LOG = LoggerFactory.getLogger(OperatorWiring.class);
  private static final Duration BUSY_REQUEUE_DELAY = Duration.ofSeconds(1);
  private static final int PASSWORD_BYTES = 24;

  /**
   * A member that is being removed may be the leader. An election then takes place between the
   * request and its response.
   */
  private static final Timeouts ADMIN_TIMEOUTS =
      new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofSeconds(10));

  private OperatorWiring() {}

  public static OperatorProcess.Controllers assemble(
      OperatorProcess.SharedDependencies dependencies) {
    return assemble(dependencies, UnaryOperator.identity());
  }

  /**
   * @param probeDecorator wraps the server probes
   */
  static OperatorProcess.Controllers assemble(
      OperatorProcess.SharedDependencies dependencies, UnaryOperator<ServerProbes> probeDecorator) {
    var config = dependencies.config();
    var client = dependencies.client();
    var meters = dependencies.meters();
    ExecutorService executor =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("probe-", 0).factory());
    var probes = probeDecorator.apply(probes(config, executor));
    var superuserReader =
        new SuperuserReader(
            new CuratorZooKeeperAdmin(timeouts(config.probeTimeout()))::acceptsPassword, executor);
    var plaintextCounter = new SessionsAtRiskCounter(logs(config, client), System::nanoTime);
    var tls = new TlsReader(new MemberTlsProbes(config.probeTimeout(), plaintextCounter), executor);
    var performance = performanceProbe(dependencies, executor);
    var applier = new ResourceApplier(Labels.MANAGER);
    var ensembles = new EnsembleCache();
    var validationTables = BundledTables.read();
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
            listener(meters, performance, ensembles),
            sampler(
                samplerSources(dependencies, probes, performance),
                executor,
                validationTables,
                config));
    var image = new BackupImageResolver(config, namespace(dependencies), client, Clock.systemUTC());
    var defaults = defaults(dependencies);
    var openShiftDetector = new OpenShiftDetector(client, Clock.systemUTC());
    var settings = settings(config, defaults, image, openShiftDetector);
    var reconciler =
        new ClusterReconciler(parts, settings, context(dependencies, performance, ensembles));
    var applications =
        new UserAndZnodeControllers(applicationDependencies(dependencies), ensembles);
    var backups =
        new BackupControllers(
            backupDependencies(dependencies, image, openShiftDetector), ensembles);
    var pravega = pravegaControllers(dependencies, settings, validationTables);
    BiConsumer<String, String> onDeleted = applier::forgetCluster;
    return new OperatorProcess.Controllers(
        reconciler,
        onDeleted
            .andThen(superuserReader::forgetCluster)
            .andThen(tls::forgetCluster)
            .andThen(reconciler::onDeleted)
            .andThen(performance::stop)
            .andThen(ensembles::remove),
        new WarmUp(parts, defaults, client.getKubernetesSerialization())::run,
        reconciler::slotsTaken,
        reconciler::countOwnedElsewhere,
        Stream.of(applications.health(), backups.health(), pravega.health())
            .flatMap(List::stream)
            .toList(),
        () -> {
          applications.start();
          backups.start();
          pravega.startWhenCrdsExist(() -> {});
        },
        () -> {
          pravega.close();
          backups.close();
          applications.close();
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

  private static AuthReader authReader(OperatorConfig config, KubernetesClient client) {
    return new AuthReader(
        logs(config, client), new ClientPodFinder(client, config.namespaces())::findByAddress);
  }

  private static ClusterWriterFactory writerFactory(
      ResourceApplier applier, OperatorConfig config) {
    return new ClusterWriterFactory(
        applier,
        passwordGenerator(),
        new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS),
        writeCheck(config),
        Clock.systemUTC());
  }

  private static WriteCheck writeCheck(OperatorConfig config) {
    var timeout = config.probeTimeout();
    return new WriteCheck(
        new CuratorZooKeeperAdmin(timeouts(timeout)), new FourLetterClient(timeout), timeout);
  }

  private static StableAddressReader stableAddressReader(OperatorConfig config) {
    return new StableAddressReader(
        config.stablePodAddresses(),
        (host, address) -> HostResolver.resolvesTo(host, address, config.probeTimeout()));
  }

  private static ReconcileListener listener(
      ClusterMeters meters, PerformanceProbe performance, EnsembleCache ensembles) {
    return (namespace, name, reconcileSummary, changes) -> {
      recordMetrics(namespace, name, reconcileSummary, meters);
      ensembles.onReconciled(reconcileSummary);
      performance.onReconciled(reconcileSummary);
      meters.recordProblems(namespace, name, changes.severityByRule());
      changes.elections().forEach(e -> meters.recordElection(namespace, name, e.planned()));
    };
  }

  private static UserAndZnodeControllers.Dependencies applicationDependencies(
      OperatorProcess.SharedDependencies dependencies) {
    var admin = new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS);
    return new UserAndZnodeControllers.Dependencies(
        resourceLoopSettings(dependencies),
        installation(dependencies),
        ensemble -> {
          var session =
              admin.openTreeSession(
                  ensemble.connectAddresses(),
                  superuser(dependencies.client(), ensemble.ensemble().names())
                      .orElseGet(Login.Anonymous::new));
          ensemble.ensemble().auth().sasl().ifPresent(_ -> session.keepScheme("sasl"));
          return session;
        },
        new SaslRevisionProbe(dependencies.config().probeTimeout())::read,
        passwordGenerator(),
        dependencies.eventSink(),
        Clock.systemUTC());
  }

  private static BackupControllers.Dependencies backupDependencies(
      OperatorProcess.SharedDependencies dependencies,
      BackupImageResolver image,
      OpenShiftDetector openShiftDetector) {
    return new BackupControllers.Dependencies(
        resourceLoopSettings(dependencies),
        installation(dependencies),
        image,
        () -> openShiftDetector.get().orElse(false),
        ensemble -> requestLogUpload(dependencies.client(), ensemble),
        dependencies.config().diagnosis().readMemberLogs()
            ? new JobLogReader(dependencies.client())
            : _ -> List.of(),
        dependencies.meters().backups(),
        dependencies.eventSink(),
        Clock.systemUTC());
  }

  /** The group is empty unless the operator serves pravega's API. */
  private static ControllerGroup pravegaControllers(
      OperatorProcess.SharedDependencies dependencies,
      ClusterReconciler.Settings settings,
      ValidationTables tables) {
    var group =
        new ControllerGroup(resourceLoopSettings(dependencies), PravegaReconciler.CRD_REMEDY);
    if (dependencies.config().servesPravegaApi()) {
      var reconciler =
          new PravegaReconciler(
              new PravegaReconciler.Dependencies(
                  dependencies.client(),
                  settings.defaults(),
                  tables,
                  new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS),
                  Clock.systemUTC()));
      group.add(PravegaCluster.class, reconciler, (_, _) -> {});
    }
    return group;
  }

  private static void requestLogUpload(KubernetesClient client, CachedEnsemble ensemble) {
    var names = ensemble.ensemble().names();
    var login = superuser(client, names).orElseGet(Login.Anonymous::new);
    try (var session =
        new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS)
            .openTreeSession(ensemble.connectAddresses(), login)) {
      LogUploadRequest.send(session);
    } catch (RequestFailedException e) {
      LOG.info(
          "cannot request a log upload from {}, will retry: {}",
          names.qualifiedName(),
          e.getMessage());
    }
  }

  private static ControllerGroup.SharedContext resourceLoopSettings(
      OperatorProcess.SharedDependencies dependencies) {
    return new ControllerGroup.SharedContext(
        dependencies.client(),
        OperatorProcess.loopSettings(dependencies.config()),
        dependencies.operatorMeters(),
        dependencies.onInformerStopped());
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
      OperatorProcess.SharedDependencies dependencies,
      PerformanceProbe performance,
      EnsembleCache ensembles) {
    return new ClusterReconciler.ProcessContext(
        installation(dependencies),
        dependencies.onStaleCache(),
        (namespace, name) -> {
          dependencies.meters().remove(namespace, name);
          performance.stop(namespace, name);
          ensembles.remove(namespace, name);
        });
  }

  private static String installation(OperatorProcess.SharedDependencies dependencies) {
    return InstallationName.name(dependencies.config(), namespace(dependencies));
  }

  private static String namespace(OperatorProcess.SharedDependencies dependencies) {
    return InstallationName.namespace(
        dependencies.config(), Optional.ofNullable(dependencies.client().getNamespace()));
  }

  /**
   * Short timeouts for requests that block a reconciliation. A request that times out is repeated
   * in the next reconciliation.
   */
  private static Timeouts timeouts(Duration timeout) {
    return new Timeouts(timeout, ADMIN_TIMEOUTS.session(), timeout);
  }

  private static PerformanceProbe performanceProbe(
      OperatorProcess.SharedDependencies dependencies, ExecutorService executor) {
    return new PerformanceProbe(
        new PerformanceProbe.Dependencies(
            ClientProbeSession::open,
            resourceNames -> superuser(dependencies.client(), resourceNames),
            dependencies.leadership()::isHeld,
            executor),
        dependencies.meters().probe(),
        System::nanoTime);
  }

  private static Optional<Login> superuser(KubernetesClient client, ResourceNames resourceNames) {
    return Login.Superuser.of(
            secret(client, resourceNames, resourceNames.superuserSecret()),
            secret(client, resourceNames, resourceNames.tlsSecret()))
        .map(login -> login);
  }

  private static Map<String, String> secret(
      KubernetesClient client, ResourceNames resourceNames, String name) {
    return Optional.ofNullable(
            client.secrets().inNamespace(resourceNames.namespace()).withName(name).get())
        .map(Secret::getData)
        .orElse(Map.of());
  }

  private static MemberLogs logs(OperatorConfig config, KubernetesClient client) {
    return config.diagnosis().readMemberLogs()
        ? new KubernetesMemberLogs(client)
        : MemberLogs.none();
  }

  private static Sampler.DataSources samplerSources(
      OperatorProcess.SharedDependencies dependencies,
      ServerProbes probes,
      PerformanceProbe performance) {
    var logs = logs(dependencies.config(), dependencies.client());
    return new Sampler.DataSources(
        probes,
        logs,
        performance::summaries,
        new ClientSessionReader(logs, dependencies.config().probeTimeout())::sessionsByAddress,
        new ClientPodFinder(dependencies.client(), dependencies.config().namespaces())
            ::findByAddress,
        (resourceNames, server) -> commitBarrier(dependencies, resourceNames, server));
  }

  /** The next sample shows whether the transaction was committed. */
  private static void commitBarrier(
      OperatorProcess.SharedDependencies dependencies, ResourceNames resourceNames, String server) {
    superuser(dependencies.client(), resourceNames)
        .filter(_ -> dependencies.leadership().isHeld())
        .ifPresent(login -> {
          try (var session =
              new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS).open(List.of(server), login)) {
            var _ = session.barrier();
          }
        });
  }

  private static Sampler sampler(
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
                      advisoryWarnings(invalid, validationTables.versions()));
              case ReconcileSummary.Planned planned -> {
                var ensemble = planned.validated().ensemble();
                yield DiagnosisContext.of(
                    ensemble,
                    ZooCfg.userSettingsWithDefaults(ensemble),
                    defaultThresholds,
                    OpenAdvisory.warningsByVersion(planned.validated().advisories()));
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

  private static OperatorDefaults defaults(OperatorProcess.SharedDependencies dependencies) {
    var config = dependencies.config();
    var shipped = OperatorDefaults.builtIn();
    return new OperatorDefaults(
        config.images().repository(),
        config.images().byVersion(),
        config.clusterDomain(),
        shipped.memory(),
        shipped.cpu(),
        namespace(dependencies),
        shipped.backupImage(),
        shipped.assignedUsers());
  }

  private static Supplier<String> passwordGenerator() {
    var random = new SecureRandom();
    return () -> {
      byte[] bytes = new byte[PASSWORD_BYTES];
      random.nextBytes(bytes);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    };
  }
}
