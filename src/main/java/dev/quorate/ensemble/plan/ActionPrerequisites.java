package dev.quorate.ensemble.plan;

import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines which actions of a {@link Plan} depend on which earlier writes. When the API server
 * rejects a write, only the actions that depend on it are skipped.
 *
 * @param hasServiceAccount whether the members' ServiceAccount exists, so that pods can be created
 *     even if an update of it is rejected
 * @param previousServices after the takeover of an ensemble ({@code spec.adopt}), the Services that
 *     still select the previous operator's pods, so that their clients would lose every member that
 *     restarts
 * @param needsBlockingPdb whether the plan starts to remove a healthy voter, during which no other
 *     voter may be evicted. For a repair or a change in progress, finishing is safer than pausing
 */
public record ActionPrerequisites(
    ResourceNames names,
    boolean hasServiceAccount,
    Set<String> previousServices,
    boolean needsBlockingPdb) {

  /** Returns the rejected write that {@code next} depends on; empty if the action can run. */
  public Optional<Action> findRejectedPrerequisite(List<Action> rejected, Action next) {
    return isIndependent(next)
        ? Optional.empty()
        : rejected.stream()
            .filter(write -> isNeededByVoters(write) || isPrerequisiteOf(write, next))
            .findFirst()
            .or(() -> findRejectedPvcRecord(rejected, next));
  }

  /** These actions do not start a pod, change the membership or admit clients. */
  private static boolean isIndependent(Action action) {
    return switch (action) {
      case Action.GrowClaim _,
          Action.AutoExpandPvc _,
          Action.AnnotatePvc _,
          Action.UpdatePvc _,
          Action.UpdateMetadata _,
          Action.RetryStart _ ->
          true;
      case Action.Apply(var object) ->
          object instanceof PodDisruptionBudget || object instanceof NetworkPolicy;
      case Action.AdoptObject _,
          Action.AdvanceCaRotation _,
          Action.AnswerBootstrap _,
          Action.CopyCredentials _,
          Action.CreateCertificates _,
          Action.CreateSuperuser _,
          Action.DeleteVolumes _,
          Action.Prune _,
          Action.RecreateUnboundPvcs _,
          Action.SaveForRollback _,
          Action.Disruptive _ ->
          false;
    };
  }

  /**
   * Without these writes, a new voter pod would not start, or would start with outdated settings.
   */
  private boolean isNeededByVoters(Action write) {
    return switch (write) {
      case Action.CreateSuperuser _, Action.CreateCertificates _, Action.CopyCredentials _ -> true;
      case Action.Apply(var object) -> isNeededByVoters(object);
      case Action.AdoptObject _,
          Action.AdvanceCaRotation _,
          Action.AnnotatePvc _,
          Action.AnswerBootstrap _,
          Action.AutoExpandPvc _,
          Action.DeleteVolumes _,
          Action.Prune _,
          Action.RecreateUnboundPvcs _,
          Action.RetryStart _,
          Action.SaveForRollback _,
          Action.UpdatePvc _,
          Action.UpdateMetadata _,
          Action.Disruptive _ ->
          false;
    };
  }

  private boolean isNeededByVoters(HasMetadata object) {
    String name = object.getMetadata().getName();
    return switch (object) {
      case Secret _ -> true;
      case ServiceAccount _ -> !hasServiceAccount;
      case ConfigMap _ ->
          !Set.of(names.connectionConfigMap(), names.acceptedSpecConfigMap()).contains(name);
      case Service _ -> name.equals(names.membersService()) || previousServices.contains(name);
      case StatefulSet _ -> name.equals(names.votersStatefulSet());
      default -> false;
    };
  }

  private boolean isPrerequisiteOf(Action write, Action next) {
    if (write instanceof Action.Apply(PodDisruptionBudget _)) {
      return needsBlockingPdb && next instanceof Action.Reconfigure;
    }
    return write instanceof Action.Apply(StatefulSet _) && needsObserverSet(next);
  }

  /** The live pod template of the observers may still refer to a ConfigMap that would be pruned. */
  private boolean needsObserverSet(Action next) {
    return switch (next) {
      case Action.Prune prune -> prune.kind() == Action.Prune.Kind.CONFIG_MAP;
      case Action.OrphanPods orphan -> orphan.statefulSet().equals(names.observersStatefulSet());
      case Action.Disruptive other ->
          other.members().stream().anyMatch(id -> id.role() == Role.OBSERVER);
      case Action.NonDisruptive _ -> false;
    };
  }

  /**
   * The annotations on the data PVCs identify the voters if the resource is deleted and created
   * again (invariant I7). The newest record counts, so a minority may be outdated, as it is while
   * members are down. The record of the member that joins or leaves must be current.
   */
  private Optional<Action> findRejectedPvcRecord(List<Action> rejected, Action next) {
    Collection<MemberId> needed = List.of();
    if (next instanceof Action.Reconfigure change) {
      var voters = change.from().voters();
      long outdated =
          voters.stream().filter(id -> findRejectedAnnotation(rejected, id).isPresent()).count();
      needed = outdated >= change.from().majority() ? voters : change.members();
    } else if (next instanceof Action.RemovePods remove) {
      needed = remove.members();
    }
    return needed.stream().flatMap(id -> findRejectedAnnotation(rejected, id).stream()).findFirst();
  }

  private Optional<Action> findRejectedAnnotation(List<Action> rejected, MemberId id) {
    String pvcName = names.pvc(MemberMount.DATA.volume(), id);
    return rejected.stream()
        .filter(write -> write instanceof Action.AnnotatePvc a && a.pvc().equals(pvcName))
        .findFirst();
  }
}
