package dev.quorate.cli.cluster;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.Condition;
import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the ZookeeperUsers and ZookeeperZnodes that refer to a ZookeeperCluster. Searches all
 * namespaces, or only the ZookeeperCluster's namespace if that is not permitted. Also finds its
 * backups, which are always in its namespace.
 */
final class ApplicationReader {
  private static final int NEWEST_BACKUPS = 3;
  private static final Set<String> STARTING_REASONS =
      Set.of(Reason.CHECKING_STORAGE.text(), Reason.RESTORE_RUNNING.text());

  private final ApiConnection apiConnection;
  private final List<String> unread = new ArrayList<>();

  /** Each list is requested once, however many clusters are read. */
  private final Map<Class<?>, List<? extends HasMetadata>> inAllNamespaces = new HashMap<>();

  private final Map<Scope, List<? extends HasMetadata>> inOneNamespace = new HashMap<>();

  private record Scope(Class<?> type, String namespace) {}

  ApplicationReader(ApiConnection apiConnection) {
    this.apiConnection = apiConnection;
  }

  /** Describes the resources that the calls so far could not list. */
  List<String> unread() {
    return List.copyOf(unread);
  }

  /**
   * The backups of a cluster.
   *
   * @param all the schedules, the newest backups and the unfinished restores
   * @param failing the schedules and restore checks that are neither ready nor just starting
   */
  record Backups(List<ApplicationSummary> all, List<ApplicationSummary> failing) {}

  Backups readBackups(ZookeeperCluster cluster) {
    var namespace = cluster.getMetadata().getNamespace();
    var schedules = readSchedules(cluster);
    var backups =
        listIn(namespace, ZookeeperBackup.class).stream()
            .filter(b -> b.getSpec() != null && refersTo(b.getSpec().clusterRef(), cluster, b))
            .sorted(
                Comparator.comparing((ZookeeperBackup b) -> b.getMetadata().getCreationTimestamp())
                    .reversed())
            .limit(NEWEST_BACKUPS)
            .map(backup -> toSummary(backup, "zkbackup/", s -> s.taken(), s -> s.conditions()));
    var restores = readRestores(cluster);
    var all =
        Stream.of(schedules.stream(), backups, selectUnfinished(restores, cluster))
            .flatMap(summaries -> summaries)
            .toList();
    return new Backups(all, selectFailing(schedules, restores, cluster));
  }

  /** Returns only {@link Backups#failing}, without listing the ZookeeperBackups. */
  List<ApplicationSummary> readFailingBackups(ZookeeperCluster cluster) {
    return selectFailing(readSchedules(cluster), readRestores(cluster), cluster);
  }

  private List<ApplicationSummary> readSchedules(ZookeeperCluster cluster) {
    return listIn(cluster.getMetadata().getNamespace(), ZookeeperBackupSchedule.class).stream()
        .filter(s -> s.getSpec() != null && refersTo(s.getSpec().clusterRef(), cluster, s))
        .map(
            schedule -> toSummary(schedule, "zkschedule/", s -> s.lastTaken(), s -> s.conditions()))
        .toList();
  }

  private List<ZookeeperRestore> readRestores(ZookeeperCluster cluster) {
    return listIn(cluster.getMetadata().getNamespace(), ZookeeperRestore.class);
  }

  /** A suspended schedule is ready, unless its spec is invalid or its PVC is being deleted. */
  private static List<ApplicationSummary> selectFailing(
      List<ApplicationSummary> schedules,
      List<ZookeeperRestore> restores,
      ZookeeperCluster cluster) {
    var checks =
        restores.stream()
            .filter(r -> r.getSpec() != null && r.getSpec().mode() == RestoreMode.CHECK)
            .filter(r -> refersTo(r.getSpec().clusterRef(), cluster, r))
            .map(r ->
                toSummary(r, UnfinishedRestores.PREFIX, s -> s.dataTime(), s -> s.conditions()));
    return Stream.concat(schedules.stream(), checks)
        .filter(summary -> !summary.ready() && !isStarting(summary))
        .toList();
  }

  private static boolean isStarting(ApplicationSummary summary) {
    return summary.reason() == null || STARTING_REASONS.contains(summary.reason());
  }

  List<ApplicationSummary> readUnfinishedRestores(ZookeeperCluster cluster) {
    return selectUnfinished(readRestores(cluster), cluster).toList();
  }

  private static Stream<ApplicationSummary> selectUnfinished(
      List<ZookeeperRestore> restores, ZookeeperCluster cluster) {
    return UnfinishedRestores.select(restores, cluster.getMetadata().getName())
        .map(UnfinishedRestores::toSummary);
  }

  private static boolean refersTo(
      ClusterReferenceSpec reference, ZookeeperCluster cluster, HasMetadata from) {
    return reference != null && reference.isTo(cluster, from);
  }

  List<ApplicationSummary> read(ZookeeperCluster cluster) {
    var applications = new ArrayList<ApplicationSummary>();
    for (var user : list(ZookeeperUser.class, cluster)) {
      var spec = user.getSpec();
      if (spec != null && refersTo(spec.clusterRef(), cluster, user)) {
        applications.add(toSummary(user, "zkuser/", s -> s.identity(), s -> s.conditions()));
      }
    }
    for (var znode : list(ZookeeperZnode.class, cluster)) {
      var spec = znode.getSpec();
      if (spec != null && refersTo(spec.clusterRef(), cluster, znode)) {
        applications.add(toSummary(znode, "zkznode/", s -> s.path(), s -> s.conditions()));
      }
    }
    applications.sort(
        Comparator.comparing(ApplicationSummary::ready)
            .thenComparing(summary -> !summary.hasProblem())
            .thenComparing(summary -> summary.protection() == null)
            .thenComparing(ApplicationSummary::namespace)
            .thenComparing(ApplicationSummary::resource));
    return applications;
  }

  /** Returns an empty list if the CRDs are not installed. */
  private <R extends HasMetadata> List<R> list(Class<R> type, ZookeeperCluster cluster) {
    try {
      return listInAllNamespaces(type);
    } catch (KubernetesClientException e) {
      if (admitsOtherNamespaces(cluster) && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        unread.add(
            "Cannot list the %ss of other namespaces. %s"
                .formatted(type.getSimpleName(), apiConnection.explain(e)));
      }
      return listIn(cluster.getMetadata().getNamespace(), type);
    }
  }

  private <R extends HasMetadata> List<R> listInAllNamespaces(Class<R> type) {
    var resources = apiConnection.client().resources(type).inAnyNamespace();
    return inAllNamespaces.computeIfAbsent(type, _ -> resources.list().getItems()).stream()
        .map(type::cast)
        .toList();
  }

  private static boolean admitsOtherNamespaces(ZookeeperCluster cluster) {
    var applications = cluster.getSpec().applications();
    return applications != null
        && applications.namespaces() != null
        && !applications.namespaces().isEmpty();
  }

  private <R extends HasMetadata> List<R> listIn(String namespace, Class<R> type) {
    try {
      var resources = apiConnection.client().resources(type).inNamespace(namespace);
      return inOneNamespace
          .computeIfAbsent(new Scope(type, namespace), _ -> resources.list().getItems())
          .stream()
          .map(type::cast)
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        unread.add(
            "Cannot list the %ss. %s".formatted(type.getSimpleName(), apiConnection.explain(e)));
      }
      return List.of();
    }
  }

  private static <S> ApplicationSummary toSummary(
      CustomResource<?, S> resource,
      String kind,
      Function<S, String> subject,
      Function<S, List<Condition>> conditions) {
    var status = Optional.ofNullable(resource.getStatus());
    var ready = status.map(conditions).flatMap(all -> Conditions.find(all, ConditionType.READY));
    boolean isReady = ready.filter(Conditions::isTrue).isPresent();
    return new ApplicationSummary(
        resource.getMetadata().getNamespace(),
        kind + resource.getMetadata().getName(),
        status.map(subject).orElse(null),
        isReady,
        ready.map(Condition::reason).orElse(null),
        isReady ? null : ready.map(Condition::message).orElse(null),
        status
            .map(conditions)
            .flatMap(all -> Conditions.find(all, "Protected"))
            .filter(found -> !Conditions.isTrue(found))
            .orElse(null));
  }
}
