package dev.quorate.operator;

import dev.quorate.backup.controller.BackupControllers;
import dev.quorate.backup.controller.JobLogReader;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.reconcile.ClusterReconciler;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.migration.pravega.PravegaCluster;
import dev.quorate.migration.pravega.PravegaReconciler;
import dev.quorate.runtime.loop.LoopHealth;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.tenant.UserAndZnodeControllers;
import dev.quorate.zookeeper.fourletter.SaslRevisionProbe;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.LogUploadRequest;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The controllers for users, znodes, backups and pravega's API, which start and stop together. */
record ResourceControllers(
    UserAndZnodeControllers applications, BackupControllers backups, ControllerGroup pravega) {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceControllers.class);

  static ResourceControllers of(
      SharedDependencies dependencies,
      EnsembleCache ensembles,
      SuperuserSessions sessions,
      BackupImageResolver image,
      OpenShiftDetector openShiftDetector,
      ClusterReconciler.Settings settings,
      ValidationTables tables) {
    return new ResourceControllers(
        new UserAndZnodeControllers(applicationDependencies(dependencies, sessions), ensembles),
        new BackupControllers(
            backupDependencies(dependencies, sessions, image, openShiftDetector), ensembles),
        pravegaControllers(dependencies, settings, tables));
  }

  List<LoopHealth> health() {
    return Stream.of(applications.health(), backups.health(), pravega.health())
        .flatMap(List::stream)
        .toList();
  }

  void start() {
    applications.start();
    backups.start();
    pravega.startWhenCrdsExist(() -> {});
  }

  void close() {
    pravega.close();
    backups.close();
    applications.close();
  }

  private static UserAndZnodeControllers.Dependencies applicationDependencies(
      SharedDependencies dependencies, SuperuserSessions sessions) {
    return new UserAndZnodeControllers.Dependencies(
        resourceLoopSettings(dependencies),
        dependencies.installation(),
        sessions::open,
        new SaslRevisionProbe(dependencies.config().probeTimeout())::read,
        MemberAccess.passwordGenerator(),
        dependencies.eventSink(),
        Clock.systemUTC());
  }

  private static BackupControllers.Dependencies backupDependencies(
      SharedDependencies dependencies,
      SuperuserSessions sessions,
      BackupImageResolver image,
      OpenShiftDetector openShiftDetector) {
    return new BackupControllers.Dependencies(
        resourceLoopSettings(dependencies),
        dependencies.installation(),
        image,
        dependencies.config().storageTokenHosts(),
        () -> openShiftDetector.get().orElse(false),
        ensemble -> requestLogUpload(sessions, ensemble),
        dependencies.config().diagnosis().readMemberLogs()
            ? new JobLogReader(dependencies.client())
            : _ -> List.of(),
        dependencies.meters().backups(),
        dependencies.eventSink(),
        Clock.systemUTC());
  }

  /** The group is empty unless the operator serves pravega's API. */
  private static ControllerGroup pravegaControllers(
      SharedDependencies dependencies,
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
                  new CuratorZooKeeperAdmin(MemberAccess.ADMIN_TIMEOUTS),
                  Clock.systemUTC()));
      group.add(PravegaCluster.class, reconciler, (_, _) -> {});
    }
    return group;
  }

  private static void requestLogUpload(SuperuserSessions sessions, CachedEnsemble ensemble) {
    var names = ensemble.ensemble().names();
    try (var session = sessions.open(ensemble)) {
      LogUploadRequest.send(session);
    } catch (RequestFailedException e) {
      LOG.info(
          "cannot request a log upload from {}, will retry: {}",
          names.qualifiedName(),
          e.getMessage());
    }
  }

  private static ControllerGroup.SharedContext resourceLoopSettings(
      SharedDependencies dependencies) {
    return new ControllerGroup.SharedContext(
        dependencies.client(),
        OperatorProcess.loopSettings(dependencies.config()),
        dependencies.operatorMeters(),
        dependencies.onInformerStopped());
  }
}
