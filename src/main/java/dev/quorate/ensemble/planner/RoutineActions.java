package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.planner.auth.AuthPreconditions;
import dev.quorate.ensemble.planner.membership.ContactPoints;
import dev.quorate.ensemble.planner.membership.NameConflictCheck;
import dev.quorate.ensemble.planner.quorum.BootstrapDecision;
import dev.quorate.ensemble.planner.quorum.PodLabelRepair;
import dev.quorate.ensemble.planner.recovery.RecoveryRule;
import dev.quorate.ensemble.planner.recovery.RestoreTrialRule;
import dev.quorate.ensemble.planner.repair.MissingObjects;
import dev.quorate.ensemble.planner.tls.CertificateState;
import dev.quorate.ensemble.planner.volume.PvcRecords;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.planner.volume.ScaledDownPvcs;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the actions of a plan that disturb no running member, such as applying the desired
 * Kubernetes objects, pruning unused ones and, if the retention policy says so, deleting the PVCs
 * of members that have left. The PVC annotations which record that the ensemble has had a quorum
 * come first, so that an operator crash after that write cannot allow a second bootstrap.
 */
final class RoutineActions {
  private RoutineActions() {}

  static List<Action> of(PlanInput input) {
    List<Action> actions = new ArrayList<>(PvcRecords.of(input));
    if (BootstrapDecision.isAllowed(input)) {
      actions.addAll(PvcRecords.forBootstrap(input));
    }
    actions.addAll(PvcRecords.forLogPvcs(input));
    if (!input.state().superuser().exists()) {
      actions.add(new Action.CreateSuperuser());
    }
    actions.addAll(certificateActions(input));
    actions.addAll(authSecretActions(input));

    input.desired().inApplyOrder().stream()
        .filter(object -> !(object instanceof StatefulSet) || mayApplyStatefulSets(input))
        .filter(object -> !hasNameConflict(input, object))
        .filter(object -> !(object instanceof NetworkPolicy) || !hasUnmanagedServers(input))
        .map(object -> keepClaimTemplates(input, object))
        .map(Action.Apply::new)
        .forEach(actions::add);
    ownerlessObjects(input).forEach(actions::add);
    actions.addAll(new PodLabelRepair(input.names(), input.state()).actions());
    PvcTemplates.all(input)
        .flatMap(templates ->
            templates.updatesOf(
                input.state().statefulSet(templates.role()).orElseThrow().allVolumes()))
        .forEach(actions::add);
    RestoreTrialRule.actions(input).forEach(actions::add);
    actions.addAll(withdrawnAccess(input));
    // The answer precedes the optional objects, so that a rejection of those cannot delay it.
    BootstrapDecision.answer(input)
        .ifPresent(
            answer -> actions.add(actions.indexOf(optionalActions(input).getFirst()), answer));
    return actions;
  }

  /**
   * Returns the actions that continue while an edit is rejected. None of them changes a pod
   * template or the membership, or deletes an object. A CA rotation waits, like every other change.
   */
  static List<Action> upkeep(PlanInput input) {
    List<Action> actions = new ArrayList<>(List.of(new Action.Apply(input.desired().pdb())));
    if (CertificateSecrets.emptySecrets(input.ensemble()).stream()
        .noneMatch(secret -> hasNameConflict(input, secret))) {
      actions.addAll(certificateActions(input));
      actions.remove(new Action.AdvanceCaRotation());
    }
    if (AuthPreconditions.findBlockers(input).isEmpty()
        && AuthSecrets.mounted(input.ensemble(), input.topology()).stream()
            .noneMatch(secret -> hasNameConflict(input, secret))) {
      actions.addAll(authSecretActions(input));
    }
    // The connection details name the trust store that clients need during a change of CA.
    input.desired().connection().map(Action.Apply::new).ifPresent(actions::add);
    actions.addAll(new MissingObjects(input).recreateAccessObjects());
    actions.removeIf(
        action -> action instanceof Action.Apply(var object) && hasNameConflict(input, object));
    return actions;
  }

  /**
   * Plans at most one certificate step, because the next step needs this one's result, which the
   * next reconciliation sees.
   */
  private static List<Action> certificateActions(PlanInput input) {
    var certificateState = new CertificateState(input);
    List<Action> actions = new ArrayList<>();
    certificateState.certManagerRequest().map(Action.Apply::new).ifPresent(actions::add);
    if (certificateState.shouldIssue()) {
      actions.add(new Action.CreateCertificates());
    } else if (certificateState.isCaRotationStepDue()) {
      actions.add(new Action.AdvanceCaRotation());
    }
    return actions;
  }

  /**
   * The Secret with the SASL logins is only created here, because the controller of the
   * ZookeeperUsers writes its data.
   */
  private static List<Action> authSecretActions(PlanInput input) {
    var state = input.state();
    List<Action> actions = new ArrayList<>();
    if (input.topology().auth().servesSasl()
        && state.findObject("Secret", input.names().saslUsersSecret()).isEmpty()) {
      actions.add(new Action.Apply(AuthSecrets.emptyUsers(input.ensemble())));
    }
    if (!state.auth().credentials().isWritten()) {
      actions.add(new Action.CopyCredentials());
    }
    return actions;
  }

  /**
   * Adopts the objects that the operator does not apply in every reconciliation. They have no owner
   * after {@code kubectl delete --cascade=orphan} or a restore, and would outlive the ensemble.
   */
  private static Stream<Action> ownerlessObjects(PlanInput input) {
    var names = input.names();
    var secrets =
        Set.of(
            names.superuserSecret(),
            names.caSecret(),
            names.tlsSecret(),
            names.clientTlsSecret(),
            names.saslUsersSecret(),
            names.credentialsSecret(),
            names.rollbackSecret());
    var services =
        names.firstVoterIds(Ensemble.MAX_VOTERS).stream()
            .flatMap(id -> Stream.of(names.memberService(id), names.externalService(id)))
            .toList();
    return input.state().objects().stream()
        .filter(o -> o.managed() && o.controllerUid().isEmpty() && !o.terminating())
        .filter(o ->
            switch (o.kind()) {
              case "Secret" -> secrets.contains(o.name());
              case "Service" -> services.contains(o.name()) && !isDesired(input, o);
              case "NetworkPolicy" ->
                  o.name().equals(names.networkPolicy()) && !isDesired(input, o);
              default -> isRevisionConfigMap(input, o) && !isDesired(input, o);
            })
        .map(o -> new Action.AdoptObject(o.kind(), o.name(), o.uid(), Map.of(), Set.of()));
  }

  static boolean isDesired(PlanInput input, LiveObject object) {
    return input.desired().inApplyOrder().stream()
        .anyMatch(o ->
            o.getKind().equals(object.kind()) && o.getMetadata().getName().equals(object.name()));
  }

  static boolean isRevisionConfigMap(PlanInput input, LiveObject object) {
    return object.kind().equals("ConfigMap")
        && object.name().startsWith(input.names().revisionConfigMapPrefix());
  }

  /** A NetworkPolicy would cut unmanaged servers off from the ensemble. */
  private static boolean hasUnmanagedServers(PlanInput input) {
    return !input.quorum().external().isEmpty();
  }

  /**
   * This can only be true for optional objects. Any other name conflict has already blocked the
   * plan.
   */
  private static boolean hasNameConflict(PlanInput input, HasMetadata object) {
    return !NameConflictCheck.findConflicts(input.ensemble(), input.state(), List.of(object))
        .isEmpty();
  }

  private static boolean mayApplyStatefulSets(PlanInput input) {
    return !isFirstReconcile(input) && !RecoveryRule.mustKeepPodTemplate(input);
  }

  /**
   * The StatefulSets wait for the next reconciliation, which knows the IP addresses of the Services
   * that this one creates.
   */
  private static boolean isFirstReconcile(PlanInput input) {
    return input.state().statefulSet(Role.VOTER).isEmpty()
        && input.state().membership().equals(Probed.known(Optional.empty()));
  }

  /** Returns the actions for objects that members can run without. */
  static List<Action> optionalActions(PlanInput input) {
    return input.desired().nonEssentialObjects().stream()
        .map(o -> (Action) new Action.Apply(o))
        .toList();
  }

  /**
   * Kubernetes rejects a change of the volumeClaimTemplates, and with it all other changes in the
   * same apply.
   */
  private static HasMetadata keepClaimTemplates(PlanInput input, HasMetadata object) {
    if (!(object instanceof StatefulSet set)) {
      return object;
    }
    boolean observers = set.getMetadata().getName().equals(input.names().observersStatefulSet());
    return PvcTemplates.withApplicableTemplates(
        observers ? Role.OBSERVER : Role.VOTER, set, input.state());
  }

  /** Deletes objects that are neither referenced nor desired. */
  static List<Action> pruneActions(PlanInput input) {
    return Stream.concat(pruneConfigMaps(input), pruneExternalServices(input))
        .filter(action -> !withdrawnAccess(input).contains(action))
        .toList();
  }

  /**
   * Deletes the objects of a feature that the spec no longer has. That is an edit, so it does not
   * wait for a rollout or a quorum. The Service of a voter that is still leaving does.
   */
  private static List<Action> withdrawnAccess(PlanInput input) {
    boolean hasExternalServices = !input.ensemble().access().clientService().external().isEmpty();
    return Stream.concat(
            pruneNetworkPolicy(input),
            hasExternalServices ? Stream.empty() : pruneExternalServices(input))
        .toList();
  }

  /** Deletes the PVCs of members that have left, if the retention policy says so. */
  static Optional<Action> deleteVolumes(PlanInput input) {
    var pvcs = ScaledDownPvcs.findPvcsToDelete(input);
    return pvcs.isEmpty()
        ? Optional.empty()
        : Optional.of(new Action.DeleteVolumes(pvcs, ContactPoints.of(input)));
  }

  /** Unused external Services are deleted because a load balancer costs money. */
  private static Stream<Action> pruneExternalServices(PlanInput input) {
    return input.names().firstVoterIds(Ensemble.MAX_VOTERS).stream()
        .filter(id -> !input.ensemble().access().clientService().external().containsKey(id))
        .flatMap(
            id -> input.state().findObject("Service", input.names().externalService(id)).stream())
        .filter(service -> isOwnedByCluster(input, service))
        .map(service -> new Action.Prune(service.kind(), service.name(), service.uid()));
  }

  private static Stream<Action> pruneNetworkPolicy(PlanInput input) {
    return input
        .state()
        .findObject("NetworkPolicy", input.names().networkPolicy())
        .filter(
            policy -> input.desired().networkPolicy().isEmpty() && isOwnedByCluster(input, policy))
        .map(policy -> (Action) new Action.Prune(policy.kind(), policy.name(), policy.uid()))
        .stream();
  }

  /** Deletes the configuration ConfigMaps that no pod template and no pod refers to. */
  private static Stream<Action> pruneConfigMaps(PlanInput input) {
    var ofTemplates =
        Stream.of(Role.values())
            .flatMap(role -> input.desired().statefulSet(role).stream())
            .map(set -> ObservedPodTemplate.configMapName(set.getSpec().getTemplate()));
    Set<String> used =
        Stream.concat(ofTemplates, input.state().pods().map(facts -> facts.settings().configMap()))
            .flatMap(Optional::stream)
            .collect(Collectors.toSet());
    return input.state().objects().stream()
        .filter(o -> isRevisionConfigMap(input, o))
        .filter(o -> isOwnedByCluster(input, o) && !used.contains(o.name()) && !isDesired(input, o))
        .map(o -> new Action.Prune(o.kind(), o.name(), o.uid()));
  }

  static boolean isOwnedByCluster(PlanInput input, LiveObject object) {
    return object.controllerUid().equals(Optional.of(input.ensemble().owner().uid()))
        && !object.terminating();
  }
}
