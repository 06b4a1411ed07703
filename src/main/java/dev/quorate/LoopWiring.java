package dev.quorate;

import dev.quorate.clients.ClientPods;
import dev.quorate.desired.DesiredResources;
import dev.quorate.desired.config.Scripts;
import dev.quorate.desired.config.ZooCfg;
import dev.quorate.diagnosis.sample.Setup;
import dev.quorate.execute.EventPublisher;
import dev.quorate.execute.Executor;
import dev.quorate.execute.ResourceApplier;
import dev.quorate.execute.WriterFactory;
import dev.quorate.metrics.ClusterMeters;
import dev.quorate.model.JobImage;
import dev.quorate.model.Labels;
import dev.quorate.model.Names;
import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.observe.ConnectedClients;
import dev.quorate.observe.FourLetterProbes;
import dev.quorate.observe.KubernetesLogs;
import dev.quorate.observe.MemberLogs;
import dev.quorate.observe.Observer;
import dev.quorate.observe.Passwords;
import dev.quorate.observe.PodNameReader;
import dev.quorate.observe.ServerProbes;
import dev.quorate.observe.TlsReader;
import dev.quorate.observe.ToldSessions;
import dev.quorate.planner.PassIntervals;
import dev.quorate.planner.Planner;
import dev.quorate.reconcile.ClusterReconciler;
import dev.quorate.reconcile.LoopParts;
import dev.quorate.reconcile.PassListener;
import dev.quorate.reconcile.PerformanceProbe;
import dev.quorate.reconcile.Sampler;
import dev.quorate.resource.KnownEnsembles;
import dev.quorate.resource.ResourceLoops;
import dev.quorate.resource.application.ApplicationLoops;
import dev.quorate.resource.backup.BackupLoops;
import dev.quorate.status.Pass;
import dev.quorate.status.StatusComputer;
import dev.quorate.validation.EnsembleValidator;
import dev.quorate.validation.subject.OpenAdvisory;
import dev.quorate.validation.subject.OperatorDefaults;
import dev.quorate.validation.subject.Tables;
import dev.quorate.validation.subject.VersionTable;
import dev.quorate.zookeeper.ClientProbeSession;
import dev.quorate.zookeeper.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.FourLetterWords;
import dev.quorate.zookeeper.Login;
import dev.quorate.zookeeper.MemberProbe;
import dev.quorate.zookeeper.NameResolution;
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

/** Puts the loop together from its parts. */
final class LoopWiring {
  private static final Duration WHILE_BUSY = Duration.ofSeconds(1);
  private static final int PASSWORD_BYTES = 24;

  /** A member that leaves may be the leader: an election lies between request and answer then. */
  private static final Timeouts ADMIN_TIMEOUTS =
      new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofSeconds(10));

  private LoopWiring() {}

  static OperatorProcess.Loop assemble(OperatorProcess.LoopDependencies given) {
    return assemble(given, UnaryOperator.identity());
  }

  /**
   * @param around what is put around the probes
   */
  static OperatorProcess.Loop assemble(
      OperatorProcess.LoopDependencies given, UnaryOperator<ServerProbes> around) {
    var config = given.config();
    var client = given.client();
    var meters = given.meters();
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("probe-", 0).factory());
    var probes = around.apply(probes(config, threads));
    var passwords =
        new Passwords(new CuratorZooKeeperAdmin(timeouts(config.probeTimeout()))::accepts, threads);
    var told = new ToldSessions(logs(config, client), System::nanoTime);
    var tls = new TlsReader(new MembersTls(config.probeTimeout(), told), threads);
    var performance = performanceProbe(given, threads);
    var applier = new ResourceApplier(Labels.MANAGER);
    var ensembles = new KnownEnsembles();
    var tables = ShippedTables.read();
    var parts =
        new LoopParts(
            new Observer(probes, passwords, tls, podNames(config), threads, Clock.systemUTC()),
            new EnsembleValidator(tables),
            planner(config),
            new WriterFactory(
                applier,
                passwords(),
                new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS),
                writeCheck(config),
                Clock.systemUTC()),
            new Executor(),
            new StatusComputer(config.examination().runbooks()),
            new EventPublisher(client, Clock.systemUTC(), given.audience()),
            listener(meters, performance, ensembles),
            sampler(questions(given, probes, performance), threads, tables, config));
    var image = new BackupImage(config, namespace(given), client, Clock.systemUTC());
    var defaults = defaults(given);
    var users = new ClusterUsers(client, Clock.systemUTC());
    var settings = settings(config, defaults, image, users);
    var reconciler = new ClusterReconciler(parts, settings, context(given, performance, ensembles));
    var applications = new ApplicationLoops(surroundings(given), ensembles);
    var backups = new BackupLoops(backups(given, image), ensembles);
    BiConsumer<String, String> gone = applier::gone;
    return new OperatorProcess.Loop(
        reconciler,
        gone.andThen(passwords::gone)
            .andThen(tls::gone)
            .andThen(reconciler::gone)
            .andThen(performance::stop)
            .andThen(ensembles::remove),
        new WarmUp(parts, defaults, client.getKubernetesSerialization())::play,
        reconciler::slotsTaken,
        reconciler::elsewhere,
        Stream.concat(applications.health().stream(), backups.health().stream()).toList(),
        () -> {
          applications.begin();
          backups.begin();
        },
        () -> {
          backups.close();
          applications.close();
          performance.close();
        });
  }

  /**
   * @param defaults without the image that takes backups, which may be known later
   */
  private static ClusterReconciler.Settings settings(
      OperatorConfig config,
      OperatorDefaults defaults,
      Supplier<JobImage> image,
      Supplier<Optional<Boolean>> users) {
    return new ClusterReconciler.Settings(
        () -> {
          var known = defaults.withBackupImage(image.get());
          return users.get().map(known::withAssignedUsers).orElse(known);
        },
        config.loop().resync(),
        config.loop().concurrentChanges(),
        config.lastingPodNames());
  }

  private static ServerProbes probes(OperatorConfig config, ExecutorService threads) {
    return new FourLetterProbes(
        new MemberProbe(new FourLetterWords(config.probeTimeout())),
        threads,
        config.probeTimeout());
  }

  private static WriteCheck writeCheck(OperatorConfig config) {
    var limit = config.probeTimeout();
    return new WriteCheck(
        new CuratorZooKeeperAdmin(timeouts(limit)), new FourLetterWords(limit), limit);
  }

  private static PodNameReader podNames(OperatorConfig config) {
    return new PodNameReader(
        config.lastingPodNames(),
        (host, address) -> NameResolution.leads(host, address, config.probeTimeout()));
  }

  private static PassListener listener(
      ClusterMeters meters, PerformanceProbe performance, KnownEnsembles ensembles) {
    return (namespace, name, pass, news) -> {
      measure(namespace, name, pass, meters);
      ensembles.passed(pass);
      performance.passed(pass);
      meters.diagnosed(namespace, name, news.problems());
      news.elections().forEach(e -> meters.elected(namespace, name, e.planned()));
    };
  }

  private static ApplicationLoops.Surroundings surroundings(
      OperatorProcess.LoopDependencies given) {
    var admin = new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS);
    return new ApplicationLoops.Surroundings(
        terms(given),
        installation(given),
        ensemble ->
            admin.prepare(
                ensemble.servers(),
                superuser(given.client(), ensemble.ensemble().names())
                    .orElseGet(Login.Anonymous::new)),
        passwords(),
        Clock.systemUTC());
  }

  private static BackupLoops.Surroundings backups(
      OperatorProcess.LoopDependencies given, BackupImage image) {
    return new BackupLoops.Surroundings(
        terms(given), installation(given), image, given.meters().backups(), Clock.systemUTC());
  }

  private static ResourceLoops.Terms terms(OperatorProcess.LoopDependencies given) {
    return new ResourceLoops.Terms(
        given.client(),
        OperatorProcess.loopSettings(given.config()),
        given.loopMeters(),
        given.blind());
  }

  private static Planner planner(OperatorConfig config) {
    var scripts = Scripts.shipped();
    boolean named = PodDomain.isConfigured(config.clusterDomain());
    return new Planner(
        (ensemble, topology) ->
            DesiredResources.of(
                ensemble, topology, named ? topology : topology.withoutAddresses(), scripts),
        new PassIntervals(config.loop().resync(), WHILE_BUSY));
  }

  private static ClusterReconciler.LoopContext context(
      OperatorProcess.LoopDependencies given,
      PerformanceProbe performance,
      KnownEnsembles ensembles) {
    return new ClusterReconciler.LoopContext(
        installation(given),
        given.doubt(),
        (namespace, name) -> {
          given.meters().remove(namespace, name);
          performance.stop(namespace, name);
          ensembles.remove(namespace, name);
        });
  }

  private static String installation(OperatorProcess.LoopDependencies given) {
    return Installation.name(given.config(), namespace(given));
  }

  private static String namespace(OperatorProcess.LoopDependencies given) {
    return Installation.namespace(
        given.config(), Optional.ofNullable(given.client().getNamespace()));
  }

  /**
   * For a question that holds up a pass; a request that takes longer is asked again in the next.
   */
  private static Timeouts timeouts(Duration limit) {
    return new Timeouts(limit, ADMIN_TIMEOUTS.session(), limit);
  }

  private static PerformanceProbe performanceProbe(
      OperatorProcess.LoopDependencies given, ExecutorService threads) {
    return new PerformanceProbe(
        new PerformanceProbe.ProbeAccess(
            ClientProbeSession::open,
            names -> superuser(given.client(), names),
            given.leadership()::isHeld,
            threads),
        given.meters().probe(),
        System::nanoTime);
  }

  private static Optional<Login> superuser(KubernetesClient client, Names names) {
    return Login.Superuser.of(
            secret(client, names, names.superuser()), secret(client, names, names.certificates()))
        .map(login -> login);
  }

  private static Map<String, String> secret(KubernetesClient client, Names names, String name) {
    return Optional.ofNullable(client.secrets().inNamespace(names.namespace()).withName(name).get())
        .map(Secret::getData)
        .orElse(Map.of());
  }

  private static MemberLogs logs(OperatorConfig config, KubernetesClient client) {
    return config.examination().logs() ? new KubernetesLogs(client) : MemberLogs.none();
  }

  private static Sampler.Questions questions(
      OperatorProcess.LoopDependencies given, ServerProbes probes, PerformanceProbe performance) {
    var logs = logs(given.config(), given.client());
    return new Sampler.Questions(
        probes,
        logs,
        performance::summaries,
        new ConnectedClients(logs, given.config().probeTimeout())::of,
        new ClientPods(given.client(), given.config().namespaces())::at,
        (names, server) -> barrier(given, names, server));
  }

  /** The next sample shows whether the transaction was committed. */
  private static void barrier(OperatorProcess.LoopDependencies given, Names names, String server) {
    superuser(given.client(), names)
        .filter(_ -> given.leadership().isHeld())
        .ifPresent(login -> {
          try (var session =
              new CuratorZooKeeperAdmin(ADMIN_TIMEOUTS).open(List.of(server), login)) {
            var _ = session.barrier();
          }
        });
  }

  private static Sampler sampler(
      Sampler.Questions questions, ExecutorService threads, Tables tables, OperatorConfig config) {
    var usual = config.examination().thresholds();
    return new Sampler(
        questions,
        pass ->
            switch (pass) {
              case Pass.Refused refused ->
                  new Setup(refused.names(), Map.of(), usual, defects(refused, tables.versions()));
              case Pass.Planned planned -> {
                var ensemble = planned.validated().ensemble();
                yield Setup.of(
                    ensemble,
                    ZooCfg.asked(ensemble),
                    usual,
                    OpenAdvisory.warnings(planned.validated().advisories()));
              }
            },
        threads,
        new Sampler.Rhythm(
            config.loop().resync(),
            config.examination().interval(),
            Clock.systemUTC(),
            System::nanoTime));
  }

  /** Which settings members have is not read from a specification that was refused. */
  private static Map<ZooKeeperVersion, List<String>> defects(
      Pass.Refused refused, VersionTable versions) {
    return refused
        .state()
        .oldestVersion()
        .map(running -> OpenAdvisory.warnings(versions.open(running, Map.of())))
        .orElse(Map.of());
  }

  private static void measure(String namespace, String name, Pass pass, ClusterMeters meters) {
    switch (pass) {
      case Pass.Refused refused -> meters.refused(namespace, name, refused.state());
      case Pass.Planned planned -> {
        meters.record(namespace, name, planned.state(), planned.plan());
        meters.openTo(
            namespace,
            name,
            planned.validated().advisories().stream()
                .collect(Collectors.toMap(OpenAdvisory::id, OpenAdvisory::curable)));
        meters.executed(namespace, name, planned.outcomes());
      }
    }
  }

  private static OperatorDefaults defaults(OperatorProcess.LoopDependencies given) {
    var config = given.config();
    var shipped = OperatorDefaults.shipped();
    return new OperatorDefaults(
        config.images().repository(),
        config.images().byVersion(),
        config.clusterDomain(),
        shipped.memory(),
        shipped.cpu(),
        namespace(given),
        shipped.backupImage(),
        shipped.assignedUsers());
  }

  private static Supplier<String> passwords() {
    var random = new SecureRandom();
    return () -> {
      byte[] bytes = new byte[PASSWORD_BYTES];
      random.nextBytes(bytes);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    };
  }
}
