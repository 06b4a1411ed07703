package dev.quorate.cli.cluster;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.ConditionType;
import dev.quorate.model.Conditions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the ZookeeperUsers and ZookeeperZnodes that refer to a ZookeeperCluster. Searches all
 * namespaces, or only the ZookeeperCluster's namespace if that is not permitted. Also finds its
 * backups, which are always in its namespace.
 */
final class ApplicationReader {
  private static final int NEWEST_BACKUPS = 3;

  private final ApiConnection apiConnection;
  private final List<String> unread = new ArrayList<>();

  ApplicationReader(ApiConnection apiConnection) {
    this.apiConnection = apiConnection;
  }

  /** Describes the resources that the calls so far could not list. */
  List<String> unread() {
    return List.copyOf(unread);
  }

  /** Returns the backup schedules, the newest backups and the unfinished restores. */
  List<ApplicationSummary> readBackups(ZookeeperCluster cluster) {
    var namespace = cluster.getMetadata().getNamespace();
    var schedules =
        listIn(namespace, ZookeeperBackupSchedule.class).stream()
            .filter(s -> s.getSpec() != null && refersTo(s.getSpec().clusterRef(), cluster, s))
            .map(schedule ->
                toSummary(schedule, "zkschedule/", s -> s.lastTaken(), s -> s.conditions()));
    var backups =
        listIn(namespace, ZookeeperBackup.class).stream()
            .filter(b -> b.getSpec() != null && refersTo(b.getSpec().clusterRef(), cluster, b))
            .sorted(
                Comparator.comparing((ZookeeperBackup b) -> b.getMetadata().getCreationTimestamp())
                    .reversed())
            .limit(NEWEST_BACKUPS)
            .map(backup -> toSummary(backup, "zkbackup/", s -> s.taken(), s -> s.conditions()));
    return Stream.of(schedules, backups, readUnfinishedRestores(cluster).stream())
        .flatMap(summaries -> summaries)
        .toList();
  }

  List<ApplicationSummary> readUnfinishedRestores(ZookeeperCluster cluster) {
    var metadata = cluster.getMetadata();
    return UnfinishedRestores.select(
            listIn(metadata.getNamespace(), ZookeeperRestore.class), metadata.getName())
        .map(UnfinishedRestores::toSummary)
        .toList();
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
      return apiConnection.client().resources(type).inAnyNamespace().list().getItems();
    } catch (KubernetesClientException e) {
      if (admitsOtherNamespaces(cluster) && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        unread.add(
            "Cannot list the %ss of other namespaces. %s"
                .formatted(type.getSimpleName(), apiConnection.explain(e)));
      }
      return listIn(cluster.getMetadata().getNamespace(), type);
    }
  }

  private static boolean admitsOtherNamespaces(ZookeeperCluster cluster) {
    var applications = cluster.getSpec().applications();
    return applications != null
        && applications.namespaces() != null
        && !applications.namespaces().isEmpty();
  }

  private <R extends HasMetadata> List<R> listIn(String namespace, Class<R> type) {
    try {
      return apiConnection.client().resources(type).inNamespace(namespace).list().getItems();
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
