package dev.quorate.planner;

import dev.quorate.facts.LiveObject;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.Probed;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Role;
import dev.quorate.plan.Action;
import dev.quorate.plan.PlanInput;
import dev.quorate.planner.membership.BackupTrial;
import dev.quorate.planner.membership.Contacts;
import dev.quorate.planner.membership.NameConflictCheck;
import dev.quorate.planner.quorum.EmptyStart;
import dev.quorate.planner.tls.AuthorityChange;
import dev.quorate.planner.tls.Certificates;
import dev.quorate.planner.volume.ClaimRecords;
import dev.quorate.planner.volume.ClaimTemplates;
import dev.quorate.planner.volume.DepartedVolumes;
import dev.quorate.planner.volume.LogClaimRecords;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The writes that disturb nobody. Records of the formation come first: were the operator to die
 * after them, the bootstrap flag could already not come back.
 */
final class ObjectActions {
  private ObjectActions() {}

  static List<Action> of(PlanInput input) {
    List<Action> actions = new ArrayList<>(ClaimRecords.of(input));
    actions.addAll(LogClaimRecords.of(input));
    if (!input.state().superuser().exists()) {
      actions.add(new Action.CreateSuperuser());
    }
    actions.addAll(certificates(input));

    input.desired().inApplyOrder().stream()
        .filter(object -> !(object instanceof StatefulSet) || !isFirstPass(input))
        .filter(object -> !isSomebodyElses(input, object))
        .filter(object -> !(object instanceof NetworkPolicy) || !hasForeignServers(input))
        .map(object -> keepClaimTemplates(input, object))
        .map(Action.Apply::new)
        .forEach(actions::add);
    BackupTrial.actions(input).forEach(actions::add);
    // The answer must not wait for what members can do without, should that be refused.
    EmptyStart.answer(input)
        .ifPresent(answer -> actions.add(actions.indexOf(dispensable(input).getFirst()), answer));
    return actions;
  }

  /** At most one of them: what the next step needs is there in the next pass. */
  private static List<Action> certificates(PlanInput input) {
    var certificates = new Certificates(input);
    List<Action> actions = new ArrayList<>();
    certificates.request().map(Action.Apply::new).ifPresent(actions::add);
    if (certificates.canBeMade()) {
      actions.add(new Action.CreateCertificates());
    } else if (AuthorityChange.isDue(certificates)) {
      actions.add(new Action.ChangeAuthorities());
    }
    return actions;
  }

  /** It would cut them off. */
  private static boolean hasForeignServers(PlanInput input) {
    return !input.state().quorum().foreign().isEmpty();
  }

  /** Only for what members can do without; anything else has ended the pass by now. */
  private static boolean isSomebodyElses(PlanInput input, HasMetadata object) {
    return !NameConflictCheck.conflicts(input.ensemble(), input.state(), List.of(object)).isEmpty();
  }

  /** The first pods wait for the next pass: it knows the addresses that this one asks for. */
  private static boolean isFirstPass(PlanInput input) {
    return input.state().set(Role.VOTER).isEmpty()
        && input.state().membership().equals(Probed.known(Optional.empty()));
  }

  /** What members can do without. */
  static List<Action> dispensable(PlanInput input) {
    return input.desired().dispensable().stream().map(o -> (Action) new Action.Apply(o)).toList();
  }

  /**
   * Kubernetes refuses a change of the templates, and with it everything else in the same apply.
   */
  private static HasMetadata keepClaimTemplates(PlanInput input, HasMetadata object) {
    if (!(object instanceof StatefulSet set)) {
      return object;
    }
    boolean observers = set.getMetadata().getName().equals(input.ensemble().names().observers());
    return ClaimTemplates.keep(observers ? Role.OBSERVER : Role.VOTER, set, input.state());
  }

  /** What nothing refers to any more, and what nobody asks for. */
  static List<Action> prune(PlanInput input) {
    return Stream.of(configurations(input), networkPolicy(input), outsideServices(input))
        .flatMap(actions -> actions)
        .toList();
  }

  /** Deletes the PVCs of members that have left, if the retention policy says so. */
  static Optional<Action> deleteVolumes(PlanInput input) {
    var claims = DepartedVolumes.toDelete(input);
    return claims.isEmpty()
        ? Optional.empty()
        : Optional.of(new Action.DeleteVolumes(claims, Contacts.of(input)));
  }

  /** A load balancer costs money. */
  private static Stream<Action> outsideServices(PlanInput input) {
    return input
        .ensemble()
        .names()
        .numbering()
        .between(Role.VOTER, 0, Ensemble.MOST_VOTERS)
        .stream()
        .filter(id -> !input.ensemble().clientService().outside().containsKey(id))
        .flatMap(id ->
            input.state().object("Service", input.ensemble().names().outsideService(id)).stream())
        .filter(service -> isOurs(input, service))
        .map(service -> new Action.Prune(service.kind(), service.name(), service.uid()));
  }

  private static Stream<Action> networkPolicy(PlanInput input) {
    return input
        .state()
        .object("NetworkPolicy", input.ensemble().names().networkPolicy())
        .filter(policy -> input.desired().access().isEmpty() && isOurs(input, policy))
        .map(policy -> (Action) new Action.Prune(policy.kind(), policy.name(), policy.uid()))
        .stream();
  }

  /** Configurations that neither the template nor any pod refers to. */
  private static Stream<Action> configurations(PlanInput input) {
    var names = input.ensemble().names();
    Set<String> used =
        input
            .state()
            .pods()
            .map(PodFacts::configMap)
            .flatMap(Optional::stream)
            .collect(Collectors.toSet());
    Set<String> wanted =
        input.desired().inApplyOrder().stream()
            .map(o -> o.getMetadata().getName())
            .collect(Collectors.toSet());
    return input.state().objects().stream()
        .filter(o -> o.kind().equals("ConfigMap") && o.name().startsWith(names.configPrefix()))
        .filter(o -> isOurs(input, o) && !used.contains(o.name()) && !wanted.contains(o.name()))
        .map(o -> new Action.Prune(o.kind(), o.name(), o.uid()));
  }

  private static boolean isOurs(PlanInput input, LiveObject object) {
    return object.controllerUid().equals(Optional.of(input.ensemble().owner().uid()))
        && !object.terminating();
  }
}
