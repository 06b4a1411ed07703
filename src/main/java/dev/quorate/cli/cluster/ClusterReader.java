package dev.quorate.cli.cluster;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the {@link ClusterFacts} of a ZookeeperCluster. Anything that the user may not read becomes
 * unknown, so that the rest can still be shown.
 */
public final class ClusterReader {
  private static final String STORAGE = "storage";

  private final ApiConnection apiConnection;
  private final MemberRoutes routes;
  private final Clock clock;

  public ClusterReader(ApiConnection apiConnection, CommandContext context) {
    this.apiConnection = apiConnection;
    this.routes = context.routes();
    this.clock = context.clock();
  }

  /** Reads all facts, and queries the members. */
  public ClusterFacts readWithMembers(ZookeeperCluster resource) {
    var pods = readPods(resource);
    // The members take the longest to respond, so everything else is read meanwhile.
    var applicationReader = new ApplicationReader(apiConnection);
    var backupReader = new ApplicationReader(apiConnection);
    var applications = Background.start(() -> applicationReader.read(resource));
    var backups = Background.start(() -> backupReader.readBackups(resource));
    var volumes = Background.start(() -> readVolumeSizes(resource));
    Map<String, Probed<LiveMember>> live =
        pods.ifKnown()
            .map(all -> new LiveMemberReader(routes, apiConnection).read(all.values()))
            .orElse(Map.of());
    return new ClusterFacts(
        resource,
        pods,
        live,
        volumes.get(),
        applications.get(),
        backups.get().all(),
        backups.get().failing(),
        Stream.concat(applicationReader.unread().stream(), backupReader.unread().stream()).toList(),
        clock.instant());
  }

  public OperatorLeaseWatch watchLease(String namespace, String name) {
    return new OperatorLeaseWatch(
        () -> readLease(namespace, name), PacingClock.of(apiConnection.sleeper()));
  }

  /** Reads only the resource and its pods, without querying the members. */
  public ClusterFacts readWithoutMembers(String name) {
    var resource = new ClusterFinder(apiConnection).require(name);
    return new ClusterFacts(
        resource,
        readPods(resource),
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        clock.instant());
  }

  /**
   * Describes the destructive requests that may still run, or that the operator ignores. Also
   * reports if they cannot be listed.
   */
  public List<String> describeRequests(ClusterFacts facts) {
    var reader = new ApplicationReader(apiConnection);
    var restores = reader.readUnfinishedRestores(facts.resource());
    return Stream.concat(
            facts.blocked().stream()
                .filter(blocked -> Reason.isRequestNotice(blocked.reason()))
                .map(BlockedStatus::message),
            Stream.concat(
                restores.stream().map(ApplicationSummary::message), reader.unread().stream()))
        .toList();
  }

  /**
   * Returns a copy of the facts with the users, the znodes and the failing backups, and with why
   * some are not listed.
   */
  public ClusterFacts withRelatedResources(ClusterFacts facts) {
    var reader = new ApplicationReader(apiConnection);
    var applications = reader.read(facts.resource());
    var failingBackups = reader.readFailingBackups(facts.resource());
    return new ClusterFacts(
        facts.resource(),
        facts.pods(),
        facts.live(),
        facts.volumes(),
        applications,
        facts.backups(),
        failingBackups,
        reader.unread(),
        facts.now());
  }

  /**
   * Returns the users, znodes and backups of each cluster that {@code doctor} counts as problems.
   */
  public Map<ZookeeperCluster, List<ApplicationSummary>> findFailingResources(
      List<ZookeeperCluster> clusters) {
    var reader = new ApplicationReader(apiConnection);
    var failing = new HashMap<ZookeeperCluster, List<ApplicationSummary>>();
    for (var cluster : clusters) {
      failing.put(
          cluster,
          Stream.concat(reader.read(cluster).stream(), reader.readFailingBackups(cluster).stream())
              .filter(ApplicationSummary::hasProblem)
              .toList());
    }
    return failing;
  }

  /** Describes a failed API request of this reader for the user. */
  public String explain(KubernetesClientException e) {
    return apiConnection.explain(e);
  }

  public Probed<Map<String, PodSummary>> readPods(ZookeeperCluster resource) {
    var meta = resource.getMetadata();
    try {
      return Probed.known(
          apiConnection
              .pods()
              .withLabels(Labels.clusterSelector(meta.getName()))
              .withLabel(Labels.ROLE)
              .list()
              .getItems()
              .stream()
              .map(PodSummaries::of)
              .collect(
                  Collectors.toMap(
                      PodSummary::name, Function.identity(), (one, _) -> one, TreeMap::new)));
    } catch (KubernetesClientException e) {
      return Probed.unknown(apiConnection.explain(e));
    }
  }

  private Map<String, VolumeSizes> readVolumeSizes(ZookeeperCluster resource) {
    var meta = resource.getMetadata();
    try {
      var pvcs =
          apiConnection
              .resources(PersistentVolumeClaim.class)
              .withLabel(Labels.CLUSTER, meta.getName())
              .list()
              .getItems();
      return sizesByPod(pvcs);
    } catch (KubernetesClientException _) {
      // The screen then shows the used disk space without the capacity.
      return Map.of();
    }
  }

  private static Map<String, VolumeSizes> sizesByPod(List<PersistentVolumeClaim> pvcs) {
    Map<String, Double> sizes = new TreeMap<>();
    pvcs.forEach(
        pvc -> capacityOf(pvc).ifPresent(size -> sizes.put(pvc.getMetadata().getName(), size)));
    String prefix = MemberMount.DATA.volume() + "-";
    return sizes.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .collect(
            Collectors.toMap(
                Function.identity(),
                pod ->
                    new VolumeSizes(
                        toOptionalDouble(sizes.get(prefix + pod)),
                        toOptionalDouble(sizes.get(MemberMount.DATALOG.volume() + "-" + pod)))));
  }

  private static OptionalDouble toOptionalDouble(Double number) {
    return number == null ? OptionalDouble.empty() : OptionalDouble.of(number);
  }

  private static Optional<Double> capacityOf(PersistentVolumeClaim pvc) {
    return Optional.ofNullable(pvc.getStatus())
        .map(PersistentVolumeClaimStatus::getCapacity)
        .map(capacity -> capacity.get(STORAGE))
        .map(Quantity::getNumericalAmount)
        .map(Number::doubleValue);
  }

  /** Returns the most recent spec change, if the members do not run with it yet. */
  public Optional<LastChange> findLastChange(ClusterFacts facts) {
    return new LastChangeReader(apiConnection).find(facts);
  }

  /**
   * Reads the operator's leader election Lease, which is in the operator's namespace and not in the
   * cluster's.
   */
  private Probed<Optional<Lease>> readLease(String namespace, String name) {
    try {
      return Probed.known(
          Optional.ofNullable(
              apiConnection.client().leases().inNamespace(namespace).withName(name).get()));
    } catch (KubernetesClientException e) {
      return Probed.unknown(
          "Cannot check whether the operator is running: its Lease %s in namespace %s cannot be read (%s)."
              .formatted(name, namespace, ApiConnection.messageOf(e)));
    }
  }
}
