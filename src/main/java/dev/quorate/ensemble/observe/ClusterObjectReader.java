package dev.quorate.ensemble.observe;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the Kubernetes objects of a cluster from the informer caches, and fetches every required
 * object that is not cached from the API server. This finds unmanaged objects that have one of the
 * cluster's names. It also prevents the operator from writing an initial membership while an
 * existing record has not reached the cache yet. In steady state everything is cached and no
 * request is sent.
 */
public record ClusterObjectReader(ExecutorService executor) {
  /** The types that every operator installation creates or watches. Each has an informer. */
  public static final List<Class<? extends HasMetadata>> TYPES =
      List.of(
          StatefulSet.class,
          Service.class,
          ConfigMap.class,
          Secret.class,
          PodDisruptionBudget.class,
          NetworkPolicy.class,
          ServiceAccount.class,
          Pod.class,
          PersistentVolumeClaim.class);

  private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");

  private record RequiredObject(Class<? extends HasMetadata> type, String name) {}

  LiveObjects read(ResourceNames resourceNames, ObservationRequest request, Context<?> context) {
    var required =
        withMissingObjects(
            readCached(resourceNames, context), resourceNames, request, context.getClient());
    var all =
        withRollbackSecret(required, resourceNames, request.hasMemberTls(), context.getClient());
    return all.get(StatefulSet.class, resourceNames.votersStatefulSet()).isEmpty()
        ? all.withObjects(listLogPods(resourceNames, context))
            .withAliasUsers(otherPodsByHostAlias(resourceNames, context))
        : withUncachedPods(all, resourceNames, context.getClient());
  }

  /**
   * No informer has this Secret, so it is read only while the access rules or TLS wait for its end.
   */
  LiveObjects withRollbackSecret(
      LiveObjects known,
      ResourceNames resourceNames,
      boolean hasMemberTls,
      KubernetesClient client) {
    boolean usesTls =
        known
            .get(StatefulSet.class, resourceNames.votersStatefulSet())
            .map(set -> NullSafe.annotations(set.getSpec().getTemplate().getMetadata()))
            .filter(annotations -> TlsStage.of(annotations).usesTls())
            .isPresent();
    boolean awaitsAccessRules =
        known
            .get(ConfigMap.class, resourceNames.membershipConfigMap())
            .map(ConfigMap::getData)
            .map(data -> AccessRulesStage.parse(data.get(RecordKeys.ACCESS_RULES)))
            .equals(Optional.of(AccessRulesStage.WANTED));
    boolean isAwaited = awaitsAccessRules || (hasMemberTls && !usesTls);
    if (!isAwaited || !resourceNames.isAdopted()) {
      return known;
    }
    var secret = new RequiredObject(Secret.class, resourceNames.rollbackSecret());
    return known.withObjects(fetch(List.of(secret), resourceNames, client));
  }

  /** Only a restore that replays the archive waits for the log pods of a deleted ensemble. */
  private static List<Pod> listLogPods(ResourceNames resourceNames, Context<?> context) {
    boolean replaysLog =
        context.getPrimaryResource() instanceof ZookeeperCluster cluster
            && Optional.ofNullable(cluster.getSpec())
                .map(ZookeeperClusterSpec::restoreFrom)
                .filter(restore -> restore.until() != null || restore.backup() == null)
                .isPresent();
    if (!replaysLog) {
      return List.of();
    }
    return context
        .getClient()
        .pods()
        .inNamespace(resourceNames.namespace())
        .withLabel(Labels.BACKUP_OF, resourceNames.cluster())
        .withLabel(Labels.LOG_OF)
        .list()
        .getItems()
        .stream()
        .filter(pod -> !isInTerminalPhase(pod))
        .toList();
  }

  /**
   * Looks up the missing pods of the ensemble's StatefulSets by name, because a pod that has lost a
   * label leaves the cache, but keeps running. The operator may list pods, but not get them.
   */
  LiveObjects withUncachedPods(
      LiveObjects known, ResourceNames resourceNames, KubernetesClient client) {
    List<Future<List<Pod>>> futures = new ArrayList<>();
    for (Role role : Role.values()) {
      known
          .get(StatefulSet.class, resourceNames.statefulSet(role))
          .filter(set -> belongsToCluster(resourceNames, set))
          .ifPresent(set ->
              resourceNames
                  .serverIdMapping()
                  .idsOfOrdinalRange(role, 0, StatefulSetReader.replicaCount(set))
                  .stream()
                  .map(resourceNames::pod)
                  .filter(name -> known.get(Pod.class, name).isEmpty())
                  .forEach(name ->
                      futures.add(executor.submit(() -> findMemberPod(name, set, client)))));
    }
    return futures.isEmpty()
        ? known
        : known.withObjects(futures.stream().flatMap(future -> await(future).stream()).toList());
  }

  /** Ignores a pod that only has a member's name. The StatefulSet may have released its pod. */
  private static List<Pod> findMemberPod(String name, StatefulSet set, KubernetesClient client) {
    return client
        .pods()
        .inNamespace(set.getMetadata().getNamespace())
        .withField("metadata.name", name)
        .list()
        .getItems()
        .stream()
        .filter(pod -> NullSafe.annotations(pod.getMetadata()).containsKey(Labels.REVISION))
        .filter(pod ->
            pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .allMatch(owner -> owner.getUid().equals(set.getMetadata().getUid())))
        .toList();
  }

  LiveObjects withMissingObjects(
      LiveObjects cached,
      ResourceNames resourceNames,
      ObservationRequest request,
      KubernetesClient client) {
    var missing =
        requiredObjects(resourceNames, request).stream()
            .filter(n -> cached.get(n.type(), n.name()).isEmpty())
            .toList();
    if (missing.isEmpty()) {
      return cached;
    }
    // Without a StatefulSet, the PVCs are listed. The cache may still have those of a deleted
    // ensemble.
    boolean listsPvcs = cached.get(StatefulSet.class, resourceNames.votersStatefulSet()).isEmpty();
    return (listsPvcs ? cached.without(PersistentVolumeClaim.class) : cached)
        .withObjects(fetch(missing, resourceNames, client));
  }

  /**
   * Fetches the Secrets that the user provides. They lack the operator's labels, so no informer has
   * them.
   */
  List<HasMetadata> readUserSecrets(
      ResourceNames resourceNames, List<String> names, KubernetesClient client) {
    return fetch(
        names.stream().map(name -> new RequiredObject(Secret.class, name)).toList(),
        resourceNames,
        client);
  }

  /** Reads only the informer caches. */
  static LiveObjects readCached(ResourceNames resourceNames, Context<?> context) {
    List<HasMetadata> objects = new ArrayList<>();
    TYPES.forEach(type -> context.getSecondaryResourcesAsStream(type).forEach(objects::add));
    context.getSecondaryResourcesAsStream(EndpointSlice.class).forEach(objects::add);
    return new LiveObjects(resourceNames.cluster(), objects);
  }

  private static List<RequiredObject> requiredObjects(
      ResourceNames resourceNames, ObservationRequest request) {
    List<RequiredObject> required =
        new ArrayList<>(
            List.of(
                new RequiredObject(StatefulSet.class, resourceNames.votersStatefulSet()),
                new RequiredObject(Service.class, resourceNames.membersService()),
                new RequiredObject(Service.class, resourceNames.clientService()),
                new RequiredObject(ConfigMap.class, resourceNames.membershipConfigMap()),
                new RequiredObject(ConfigMap.class, resourceNames.connectionConfigMap()),
                new RequiredObject(ConfigMap.class, resourceNames.acceptedSpecConfigMap()),
                new RequiredObject(Secret.class, resourceNames.superuserSecret()),
                new RequiredObject(PodDisruptionBudget.class, resourceNames.pdb()),
                new RequiredObject(ServiceAccount.class, resourceNames.serviceAccount())));
    var ids = resourceNames.serverIdMapping();
    for (var voter : ids.idsOfOrdinalRange(Role.VOTER, 0, request.memberServiceCount())) {
      required.add(new RequiredObject(Service.class, resourceNames.memberService(voter)));
    }
    for (var voter : ids.idsOfOrdinalRange(Role.VOTER, 0, request.externalServiceCount())) {
      required.add(new RequiredObject(Service.class, resourceNames.externalService(voter)));
    }
    for (String name : resourceNames.origin().previousServices()) {
      required.add(new RequiredObject(Service.class, name));
    }
    if (request.hasNetworkPolicy()) {
      required.add(new RequiredObject(NetworkPolicy.class, resourceNames.networkPolicy()));
    }
    if (request.hasMemberTls()) {
      required.add(new RequiredObject(Secret.class, resourceNames.caSecret()));
      required.add(new RequiredObject(Secret.class, resourceNames.tlsSecret()));
    }
    if (request.tlsSettings().isPresent()) {
      required.add(new RequiredObject(Secret.class, resourceNames.clientTlsSecret()));
    }
    if (request.auth().sasl().isPresent()) {
      required.add(new RequiredObject(Secret.class, resourceNames.saslUsersSecret()));
    }
    if (!request.auth().sourceSecrets().isEmpty()) {
      required.add(new RequiredObject(Secret.class, resourceNames.credentialsSecret()));
    }
    if (request.hasObservers()) {
      required.add(new RequiredObject(StatefulSet.class, resourceNames.observersStatefulSet()));
      required.add(new RequiredObject(Service.class, resourceNames.observerClientService()));
    }
    return required;
  }

  /**
   * Lists the pods or PVCs of an ensemble that is being adopted. They are not cached until they
   * have this operator's labels. The PVCs may include those of members that left earlier.
   */
  private static <T extends HasMetadata> List<T> listAdoptedMemberObjects(
      Class<T> type, String prefix, ResourceNames resourceNames, KubernetesClient client) {
    String namePattern = Pattern.quote(prefix + resourceNames.votersStatefulSet()) + "-\\d{1,3}";
    return client
        .resources(type)
        .inNamespace(resourceNames.namespace())
        .withLabels(
            resourceNames.origin().isAdoptedStatefulSet()
                ? Map.of()
                : Map.of("app", resourceNames.cluster()))
        .list()
        .getItems()
        .stream()
        .filter(object -> object.getMetadata().getName().matches(namePattern))
        .toList();
  }

  private static List<PersistentVolumeClaim> listAdoptedPvcs(
      MemberMount mount, ResourceNames resourceNames, KubernetesClient client) {
    return listAdoptedMemberObjects(
        PersistentVolumeClaim.class, mount.volume() + "-", resourceNames, client);
  }

  private static List<? extends HasMetadata> fetchOne(
      RequiredObject required, ResourceNames resourceNames, KubernetesClient client) {
    HasMetadata object =
        client
            .resources(required.type())
            .inNamespace(resourceNames.namespace())
            .withName(required.name())
            .get();
    return object == null ? List.of() : List.of(object);
  }

  private List<HasMetadata> fetch(
      List<RequiredObject> missing, ResourceNames resourceNames, KubernetesClient client) {
    List<Future<? extends List<? extends HasMetadata>>> futures = new ArrayList<>();
    for (RequiredObject required : missing) {
      futures.add(executor.submit(() -> fetchOne(required, resourceNames, client)));
    }
    boolean noStatefulSetYet =
        missing.contains(new RequiredObject(StatefulSet.class, resourceNames.votersStatefulSet()));
    if (noStatefulSetYet && resourceNames.isAdopted()) {
      futures.add(
          executor.submit(() -> listAdoptedMemberObjects(Pod.class, "", resourceNames, client)));
      futures.add(executor.submit(() -> listAdoptedPvcs(MemberMount.DATA, resourceNames, client)));
    }
    if (noStatefulSetYet && resourceNames.origin().isAdoptedStatefulSet()) {
      futures.add(
          executor.submit(() -> listAdoptedPvcs(MemberMount.DATALOG, resourceNames, client)));
    }
    if (noStatefulSetYet) {
      futures.add(
          executor.submit(() ->
              client
                  .persistentVolumeClaims()
                  .inNamespace(resourceNames.namespace())
                  .withLabels(Labels.clusterSelector(resourceNames.cluster()))
                  .list()
                  .getItems()));
    }
    List<HasMetadata> objects = new ArrayList<>();
    futures.forEach(future -> objects.addAll(await(future)));
    return objects;
  }

  /**
   * A failed read fails the reconciliation, because an object must not be treated as absent unless
   * that is known.
   */
  private static <T> T await(Future<T> future) {
    try {
      return Objects.requireNonNull(future.get());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading objects", e);
    } catch (java.util.concurrent.ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  /**
   * Finds the addresses that member pods of other ensembles still try to connect to. Kubernetes
   * deletes an ensemble's Services before its pods have terminated and can reassign their cluster
   * IPs, while those pods still have the IPs in their host aliases. Maps each host alias IP to the
   * {@code namespace/name} of a cached pod that uses it.
   */
  private static Map<String, String> otherPodsByHostAlias(
      ResourceNames resourceNames, Context<?> context) {
    Map<String, String> podsByAddress = new TreeMap<>();
    context.eventSourceRetriever().getEventSourcesFor(Pod.class).stream()
        .flatMap(source -> source instanceof Cache<?> cache ? cache.list() : Stream.empty())
        .map(Pod.class::cast)
        .filter(pod ->
            pod.getSpec() != null
                && !belongsToCluster(resourceNames, pod)
                && !isInTerminalPhase(pod))
        .forEach(pod -> {
          String name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
          pod.getSpec().getHostAliases().forEach(alias -> podsByAddress.put(alias.getIp(), name));
        });
    return podsByAddress;
  }

  private static boolean belongsToCluster(ResourceNames resourceNames, HasMetadata object) {
    var metadata = object.getMetadata();
    return metadata.getNamespace().equals(resourceNames.namespace())
        && resourceNames.cluster().equals(NullSafe.labels(metadata).get(Labels.CLUSTER));
  }

  private static boolean isInTerminalPhase(Pod pod) {
    return pod.getStatus() != null && TERMINAL_PHASES.contains(pod.getStatus().getPhase());
  }
}
