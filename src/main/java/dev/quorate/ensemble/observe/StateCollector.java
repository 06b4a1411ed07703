package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.TlsSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;

/**
 * Collects all facts for one reconciliation, before any decision is made. It reads the ensemble's
 * Kubernetes objects, probes the ZooKeeper servers and combines the results into an {@link
 * ObservedState}.
 */
public final class StateCollector {

  private final ClusterObjectReader objectReader;
  private final ServerProbes probes;
  private final SuperuserReader superuserReader;
  private final TlsReader tlsReader;
  private final StableAddressReader stableAddressReader;
  private final AuthReader authReader;
  private final Clock clock;

  public StateCollector(
      ServerProbes probes,
      SuperuserReader superuserReader,
      TlsReader tlsReader,
      StableAddressReader stableAddressReader,
      AuthReader authReader,
      ExecutorService executor,
      Clock clock) {
    this.objectReader = new ClusterObjectReader(executor);
    this.probes = probes;
    this.superuserReader = superuserReader;
    this.tlsReader = tlsReader;
    this.stableAddressReader = stableAddressReader;
    this.authReader = authReader;
    this.clock = clock;
  }

  /**
   * @param request the inputs that come from the {@code ZookeeperCluster} resource itself
   */
  public Observation collect(
      ResourceNames resourceNames, ObservationRequest request, Context<?> context) {
    var live = objectReader.read(resourceNames, request, context);
    var pods = readPods(resourceNames, live, request.formed());
    var servers = probes.probe(pods);
    var warningReader =
        new MemberWarningReader(
            resourceNames, request.missingPods(), context.getClient(), clock.instant());
    var certificateLookup =
        request
            .tlsSettings()
            .flatMap(TlsSettings::certificate)
            .map(source ->
                ExternalCertificateLookup.read(
                    source, resourceNames, live, context.getClient(), clock.instant()))
            .orElseGet(ExternalCertificateLookup::none);
    var state =
        buildState(
            resourceNames, request, live, pods, servers, warningReader, certificateLookup.facts());
    var userSecrets =
        objectReader.readUserSecrets(
            resourceNames, request.auth().sourceSecrets(), context.getClient());
    return new Observation(
        state.withAuth(
            authReader.read(
                resourceNames,
                context.getPrimaryResource().getMetadata(),
                request,
                live.withObjects(userSecrets),
                state)),
        live.withObjects(certificateLookup.objects()));
  }

  /**
   * Whether the informer caches still hold exactly the objects of an earlier observation. Sends no
   * requests, so an observed object that is not cached counts as a change.
   */
  public boolean isUnchanged(
      ResourceNames resourceNames, ObservedState previous, Context<?> context) {
    var cached = ClusterObjectReader.readCached(resourceNames, context).toFacts();
    boolean copiesUserSecrets = !previous.auth().credentials().equals(AuthFacts.Credentials.NONE);
    return !copiesUserSecrets
        && (cached.equals(previous.objects())
            || Set.copyOf(cached).equals(Set.copyOf(previous.objects())));
  }

  /**
   * Returns how much longer the election after this leader's failure may last; zero if its pod has
   * not just failed. Sends no requests.
   */
  public Duration remainingElectionTime(String leaderPod, Context<?> context) {
    return context
        .getSecondaryResourcesAsStream(Pod.class)
        .filter(pod -> pod.getMetadata().getName().equals(leaderPod))
        .findFirst()
        .map(pod -> PodReader.remainingElectionTime(pod, clock.instant()))
        .orElse(Duration.ZERO);
  }

  private ObservedState buildState(
      ResourceNames resourceNames,
      ObservationRequest request,
      LiveObjects live,
      SortedMap<MemberId, PodFacts> pods,
      Map<MemberId, Probed<ServerFacts>> reports,
      MemberWarningReader warningReader,
      ExternalCertificate externalCertificate) {
    var sets = StatefulSetReader.read(resourceNames, live);
    int replicas = sets.containsKey(Role.VOTER) ? sets.get(Role.VOTER).replicas() : pods.size();
    var servers = StandaloneServer.asOnlyVoter(resourceNames, replicas, pods, reports);
    var membership =
        MembershipReader.read(live.get(ConfigMap.class, resourceNames.membershipConfigMap()));
    SortedMap<MemberId, DataPvcFacts> pvcs = readDataPvcs(resourceNames, live);
    SortedSet<MemberId> ids = new TreeSet<>(pods.keySet());
    ids.addAll(pvcs.keySet());
    membership
        .ifKnown()
        .flatMap(m -> m)
        .ifPresent(m -> m.servers().stream().map(ServerLine::id).forEach(ids::add));
    sets.forEach((role, set) ->
        ids.addAll(resourceNames.serverIdMapping().idsOfOrdinalRange(role, 0, set.replicas())));
    SortedMap<MemberId, ObservedMember> members = new TreeMap<>();
    for (MemberId id : ids) {
      var pod = Optional.ofNullable(pods.get(id));
      members.put(
          id,
          new ObservedMember(
              id,
              pod,
              Optional.ofNullable(pvcs.get(id)),
              servers.getOrDefault(id, Probed.unknown("the member has no pod")),
              warningReader.read(id, pod, sets)));
    }

    // Read the clock before the remaining probes, so that the age of the members' responses is not
    // underestimated. Members must not be disrupted based on old responses.
    var now = clock.instant();
    var source = probeSource(resourceNames, membership);
    var quorum = computeQuorum(resourceNames, members.values(), source);
    return new ObservedState(
        now,
        live.toFacts(),
        request.formed(),
        request.publishedOutline(),
        membership,
        sets,
        superuserReader.read(resourceNames, live, members.values(), quorum),
        tlsReader.read(resourceNames, request.tlsSettings(), live, pods, externalCertificate),
        members,
        quorum,
        resourceNames.serverIdMapping(),
        source,
        stableAddressReader.read(resourceNames, live, pods),
        AuthFacts.NONE,
        RecordedFacts.NONE);
  }

  /**
   * Stops probing the source ensemble once the recorded membership contains none of its servers.
   */
  private SourceEnsembleFacts probeSource(
      ResourceNames resourceNames, Probed<Optional<RecordedMembership>> membership) {
    var recorded = membership.ifKnown().flatMap(record -> record).map(RecordedMembership::servers);
    return resourceNames
        .origin()
        .migration()
        .filter(migration -> recorded.map(migration::isInProgress).orElse(true))
        .map(migration ->
            new SourceEnsembleFacts(
                migration.servers(), new TreeMap<>(probes.probeSourceServers(migration.servers()))))
        .orElse(SourceEnsembleFacts.NONE);
  }

  private QuorumView computeQuorum(
      ResourceNames resourceNames, Collection<ObservedMember> members, SourceEnsembleFacts source) {
    var managedView = QuorumView.of(resourceNames, members, Map.of(), source);
    var externalVoters = managedView.externalVoters();
    return externalVoters.isEmpty() || source.isMigrating()
        ? managedView
        : QuorumView.of(resourceNames, members, probes.probeExternalVoters(externalVoters));
  }

  /**
   * @param formed whether this resource's ensemble has formed; otherwise, replace requests on PVCs
   *     concern the members of an earlier resource and are ignored
   */
  private static SortedMap<MemberId, PodFacts> readPods(
      ResourceNames resourceNames, LiveObjects live, boolean formed) {
    var hostAliases = VoterHostAliases.of(resourceNames, live);
    SortedMap<MemberId, PodFacts> pods = new TreeMap<>();
    for (Pod pod : live.all(Pod.class).toList()) {
      memberOf(resourceNames, "", pod.getMetadata().getName())
          .ifPresent(id -> {
            var set = live.get(StatefulSet.class, resourceNames.statefulSet(id.role()));
            String pvcName = resourceNames.pvc(MemberMount.DATA.volume(), id);
            var pvc = live.get(PersistentVolumeClaim.class, pvcName).filter(_ -> formed);
            var replaceRequest = pvc.flatMap(DataPvcReader::replaceRequestPodUid);
            pods.put(id, PodReader.read(pod, set, hostAliases, replaceRequest));
          });
    }
    return pods;
  }

  private static SortedMap<MemberId, DataPvcFacts> readDataPvcs(
      ResourceNames resourceNames, LiveObjects live) {
    SortedMap<MemberId, DataPvcFacts> pvcs = new TreeMap<>();
    live.all(PersistentVolumeClaim.class)
        .forEach(pvc ->
            memberOf(resourceNames, MemberMount.DATA.volume() + "-", pvc.getMetadata().getName())
                .ifPresent(id -> pvcs.put(id, readDataPvc(resourceNames, live, pvc, id))));
    return pvcs;
  }

  private static DataPvcFacts readDataPvc(
      ResourceNames resourceNames, LiveObjects live, PersistentVolumeClaim data, MemberId id) {
    var log = resourceNames.pvc(MemberMount.DATALOG.volume(), id);
    return DataPvcReader.read(data, id, live.get(PersistentVolumeClaim.class, log));
  }

  /**
   * The member that a pod or PVC belongs to; empty if the name does not match the naming scheme.
   */
  private static Optional<MemberId> memberOf(
      ResourceNames resourceNames, String prefix, String name) {
    for (Role role : List.of(Role.OBSERVER, Role.VOTER)) {
      String namePrefix = prefix + resourceNames.statefulSet(role) + "-";
      if (name.startsWith(namePrefix) && name.substring(namePrefix.length()).matches("\\d{1,3}")) {
        int id =
            Integer.parseInt(name.substring(namePrefix.length()))
                + resourceNames.serverIdMapping().firstId(role);
        return id <= MemberId.MAX_VALUE ? Optional.of(new MemberId(id)) : Optional.empty();
      }
    }
    return Optional.empty();
  }
}
