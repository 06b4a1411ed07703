package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.desired.pod.RevisionedPodTemplate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.RevisionInputs;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All Kubernetes objects that one ensemble should have, rendered from the {@link Ensemble} and the
 * {@link Topology}. The {@link SuperuserSecret} is not included, because its password is generated
 * only once.
 *
 * @param networkPolicy the NetworkPolicy; empty if network access is unrestricted
 * @param connection the connection ConfigMap; empty until the ensemble has had its first quorum
 * @param observers empty if no observers exist or are desired
 * @param voterServices one Service per voter
 * @param stableAddressSlice the EndpointSlice that resolves pod DNS names to the voters' Services;
 *     empty if the names resolve to the pods
 * @param externalServices one Service per voter for clients outside the Kubernetes cluster, if the
 *     spec requests them
 * @param previousServices the Services that clients used before the operator took over an existing
 *     ensemble ({@code spec.adopt})
 * @param revisions the hashes of the desired pod templates and configuration files; a pod with a
 *     different revision is outdated
 */
public record DesiredResources(
    ServiceAccount serviceAccount,
    ConfigMap configuration,
    ConfigMap membership,
    Service headlessService,
    PodDisruptionBudget pdb,
    Optional<NetworkPolicy> networkPolicy,
    StatefulSet voters,
    Service clientService,
    Optional<ConfigMap> connection,
    Optional<ObserverResources> observers,
    List<Service> voterServices,
    Optional<EndpointSlice> stableAddressSlice,
    List<Service> externalServices,
    List<Service> previousServices,
    Revisions revisions) {

  /**
   * Renders the objects with a separate topology for the pods. Equal arguments give byte-identical
   * objects (invariant I12).
   *
   * @param podTopology the topology for the pod templates and the pods' DNS names, which may omit
   *     parts of {@code topology}
   */
  public static DesiredResources of(
      Ensemble ensemble, Topology topology, Topology podTopology, MemberScripts memberScripts) {
    if (!podTopology.security().has(Security.Flag.SKIPS_TLS_STAGES)) {
      return render(ensemble, topology, podTopology, memberScripts, Optional.empty());
    }
    var files = ConfigFiles.of(ensemble, podTopology.security(), memberScripts);
    var current = RevisionedPodTemplate.of(ensemble, Role.VOTER, files, podTopology);
    return render(
        ensemble,
        topology,
        podTopology.withTls(TlsStage.REQUIRED),
        memberScripts,
        Optional.of(current.revision()));
  }

  private static DesiredResources render(
      Ensemble ensemble,
      Topology topology,
      Topology podTopology,
      MemberScripts memberScripts,
      Optional<String> revisionAtCurrentTlsStage) {
    var files = ConfigFiles.of(ensemble, podTopology.security(), memberScripts);
    var pods = RevisionedPodTemplate.of(ensemble, Role.VOTER, files, podTopology);
    var observers = ObserverResources.of(ensemble, podTopology, files);
    var inputs = new TreeMap<String, RevisionInputs>();
    inputs.put(pods.revision(), RevisionInputCollector.collect(ensemble, podTopology));
    observers.ifPresent(o ->
        inputs.put(
            o.revision(),
            RevisionInputCollector.collect(ensemble.forRole(Role.OBSERVER), podTopology)));
    return new DesiredResources(
        buildServiceAccount(ensemble),
        files.toConfigMap(ensemble),
        MembershipConfigMap.of(ensemble, topology),
        HeadlessService.of(ensemble, podTopology),
        buildVotersPdb(ensemble, topology),
        MembersNetworkPolicy.of(ensemble, topology),
        MembersStatefulSet.of(ensemble, Role.VOTER, topology, pods),
        ClientServices.sharedService(ensemble, topology),
        ConnectionDetails.of(ensemble, topology),
        observers,
        VoterService.all(ensemble, topology),
        StableAddressEndpointSlice.of(ensemble, podTopology),
        ClientServices.externalServices(ensemble, topology),
        buildAdoptedServices(ensemble),
        new Revisions(
            pods.revision(),
            observers.map(ObserverResources::revision),
            SyncGuardRequirement.applies(ensemble, topology),
            AccessRulesRequirement.roles(ensemble, topology),
            revisionAtCurrentTlsStage,
            inputs));
  }

  /** Returns the StatefulSet of a role, if there is one. */
  public Optional<StatefulSet> statefulSet(Role role) {
    return role == Role.OBSERVER
        ? observers.map(ObserverResources::statefulSet)
        : Optional.of(voters);
  }

  /** Returns a copy with a different StatefulSet for a role that has one. */
  public DesiredResources withStatefulSet(Role role, StatefulSet set) {
    return role == Role.VOTER
        ? copy(set, observers, revisions)
        : copy(
            voters,
            observers.map(o -> new ObserverResources(set, o.clientService(), o.revision())),
            revisions);
  }

  public DesiredResources withRevisions(Revisions newRevisions) {
    return copy(voters, observers, newRevisions);
  }

  private DesiredResources copy(
      StatefulSet newVoters, Optional<ObserverResources> newObservers, Revisions newRevisions) {
    return new DesiredResources(
        serviceAccount,
        configuration,
        membership,
        headlessService,
        pdb,
        networkPolicy,
        newVoters,
        clientService,
        connection,
        newObservers,
        voterServices,
        stableAddressSlice,
        externalServices,
        previousServices,
        newRevisions);
  }

  /**
   * Returns the objects that members can run without: those that give clients access, and the
   * voters' per-member Services.
   */
  public List<HasMetadata> nonEssentialObjects() {
    List<HasMetadata> objects = new ArrayList<>(List.of(clientService));
    connection.ifPresent(objects::add);
    observers.map(ObserverResources::clientService).ifPresent(objects::add);
    objects.addAll(voterServices);
    stableAddressSlice.ifPresent(objects::add);
    objects.addAll(externalServices);
    return List.copyOf(objects);
  }

  /**
   * Returns the objects in the order in which they are applied. A crash between any two of them is
   * harmless.
   *
   * <ol>
   *   <li>The objects that pods need to start: the ServiceAccount, the ConfigMaps, and the headless
   *       Service through which members find each other.
   *   <li>The PDB and the NetworkPolicy, so that no pod ever runs without them.
   *   <li>The StatefulSet.
   *   <li>The objects that give clients access. When the ensemble has formed, the membership
   *       ConfigMap records it and the bootstrap flag is removed from the pod template before the
   *       first client can write.
   *   <li>The voters' per-member Services. Members fall back to DNS without them, so nothing is
   *       blocked if Kubernetes rejects one.
   * </ol>
   */
  public List<HasMetadata> inApplyOrder() {
    // The record pattern causes a compile error if a new component is not handled here.
    return switch (this) {
      case DesiredResources(
              var account,
              var files,
              var membershipConfigMap,
              var headless,
              var votersPdb,
              var policy,
              var votersStatefulSet,
              var clientService,
              var details,
              var observers,
              var voterServices,
              var stableAddressSlice,
              var externalServices,
              var previousServices,
              var _) -> {
        List<HasMetadata> objects =
            new ArrayList<>(List.of(account, files, membershipConfigMap, headless, votersPdb));
        policy.ifPresent(objects::add);
        objects.addAll(previousServices);
        objects.addAll(List.of(votersStatefulSet, clientService));
        details.ifPresent(objects::add);
        observers.ifPresent(o -> objects.addAll(List.of(o.statefulSet(), o.clientService())));
        objects.addAll(voterServices);
        stableAddressSlice.ifPresent(objects::add);
        objects.addAll(externalServices);
        yield List.copyOf(objects);
      }
    };
  }

  /**
   * Builds the ServiceAccount of the members' pods. It has no permissions, and its token is not
   * mounted.
   */
  private static ServiceAccount buildServiceAccount(Ensemble ensemble) {
    return new ServiceAccountBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().serviceAccount()))
        .withAutomountServiceAccountToken(false)
        .build();
  }

  /**
   * Builds the PodDisruptionBudget of the voters. It limits evictions by others and also the
   * operator's own restarts (invariant I1).
   *
   * <p>The PDB also protects voters that are not ready ({@code IfHealthyBudget}), because all
   * voters are briefly not ready during a leader election. A single voter that is not ready can
   * still be drained from a broken node while enough others are healthy.
   */
  private static PodDisruptionBudget buildVotersPdb(Ensemble ensemble, Topology topology) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(
            ObjectMetadata.builder(ensemble, ensemble.names().pdb())
                .addToAnnotations(
                    Labels.MAX_UNAVAILABLE, Integer.toString(topology.maxUnavailable()))
                .build())
        .withNewSpec()
        .withNewMaxUnavailable(topology.maxUnavailable())
        .withNewSelector()
        .withMatchLabels(Labels.roleSelector(ensemble.names().cluster(), Role.VOTER))
        .endSelector()
        .withUnhealthyPodEvictionPolicy("IfHealthyBudget")
        .endSpec()
        .build();
  }

  /**
   * Builds the Services that the clients of an adopted ensemble used before the adoption. The
   * operator manages only the selector and the client port; the address, the type and other ports
   * stay unchanged.
   */
  private static List<Service> buildAdoptedServices(Ensemble ensemble) {
    return ensemble.names().origin().previousServices().stream()
        .map(name -> buildAdoptedService(ensemble, name))
        .toList();
  }

  private static Service buildAdoptedService(Ensemble ensemble, String name) {
    var ports = ensemble.access().clientService().adoptedPorts();
    var selector = new TreeMap<>(Labels.roleSelector(ensemble.names().cluster(), Role.VOTER));
    // Some admission policies reject equal selectors, and most sources have two Services.
    if (ensemble.names().origin().previousServices().getFirst().equals(name)) {
      selector.remove(Labels.MANAGED_BY);
    }
    return new ServiceBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, name))
        .withNewSpec()
        .withSelector(selector)
        .addNewPort()
        .withPort(ports.getOrDefault(name, ServerLine.CLIENT_PORT))
        .withProtocol(ServerPort.PROTOCOL)
        .withNewTargetPort(ServerLine.CLIENT_PORT)
        .endPort()
        .endSpec()
        .build();
  }
}
