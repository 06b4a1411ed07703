package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change of one role's pod template that has reached neither the StatefulSet nor any pod.
 * Kubernetes can recreate a pod at any time, so the StatefulSet keeps its live template until the
 * planner's {@code TemplateHold} releases the change (invariant I17).
 *
 * @param live the template that the StatefulSet has
 * @param desired the template that the spec requires
 */
public record PendingTemplate(
    PlanInput input, Role role, ObservedPodTemplate live, PodTemplateSpec desired) {

  /**
   * Returns empty if the StatefulSet gets the desired template at once. That includes the revert of
   * a rollout, because some pod still runs the desired revision.
   */
  public static Optional<PendingTemplate> of(PlanInput input, Role role) {
    var live = input.state().statefulSet(role).flatMap(StatefulSetFacts::template);
    return input
        .desired()
        .statefulSet(role)
        .flatMap(set ->
            live.map(template ->
                new PendingTemplate(input, role, template, set.getSpec().getTemplate())))
        .filter(change -> change.isNewRevision() && change.hasSettingsToKeep());
  }

  /** Whether the member's pod does not count as broken yet, so that it gets no held change. */
  public static boolean protects(PlanInput input, MemberId id) {
    return of(input, id.role())
        .filter(PendingTemplate::mayBeHeld)
        .filter(change ->
            input.admission().podRejection().isPresent()
                || !new ReturningMember(change, input.state().member(id)).isOverdue())
        .isPresent();
  }

  /**
   * Skips a result that would delete a StatefulSet, and with it the only copy of a held template.
   */
  public static RuleResult skipIfLost(PlanInput input, RuleResult result) {
    return result instanceof RuleResult.Act(_, Action.OrphanPods orphan)
            && of(input, input.roleOf(orphan.statefulSet())).isPresent()
        ? RuleResult.notApplicable()
        : result;
  }

  /** Whether the API server refuses to create a pod from the live template. */
  public boolean isRejectedByApiServer() {
    return expectedMembers().anyMatch(member -> new ReturningMember(this, member).isRejected());
  }

  private boolean isNewRevision() {
    String revision = desired.getMetadata().getAnnotations().get(Labels.REVISION);
    return live.revision().filter(current -> !current.equals(revision)).isPresent()
        && pods()
            .flatMap(pod -> pod.revision().stream())
            .noneMatch(
                running -> input.desired().revisions().acceptedFor(role).anyMatch(running::isFrom));
  }

  /**
   * The templates for a bootstrap and for a restore must follow the state of the data. The template
   * of observers that no longer exist can be several TLS stages behind.
   */
  private boolean hasSettingsToKeep() {
    return input.formationState().isFormed()
        && !awaitsFirstRestartOfAdoption()
        && !live.isForBootstrap()
        && !live.restoresBackup()
        && !input.topology().data().restoring()
        && (role == Role.VOTER
            || input.state().replicas(role) > 0
            || input.topology().servers().stream().anyMatch(line -> line.id().isInRangeOf(role)));
  }

  /** No pod has ever run the live template, so it is no better than the desired one. */
  private boolean awaitsFirstRestartOfAdoption() {
    return input.names().isAdopted()
        && pods().findAny().isPresent()
        && pods().allMatch(pod -> pod.revision().isEmpty());
  }

  /** Returns the existing pods of the role. */
  public Stream<PodFacts> pods() {
    return input.state().members().values().stream()
        .filter(member -> member.id().role() == role)
        .flatMap(member -> member.pod().stream());
  }

  /** Returns the members of the role that should have a pod. */
  public Stream<ObservedMember> expectedMembers() {
    return input.state().expectedMembers().filter(member -> member.id().role() == role);
  }

  /** Whether something could hold the first restart back, even if all members were healthy. */
  public boolean mayBeHeld() {
    return mayBeHeldWithASlot() || !(input.slot() instanceof ChangeSlot.Granted);
  }

  /** Like {@link #mayBeHeld}, but ignores the limit on concurrent changes. */
  public boolean mayBeHeldWithASlot() {
    var rollout = input.ensemble().rollout();
    return input.ensemble().approval().required()
        || rollout.paused()
        || !rollout.windows().isOpen(input.state().now())
        || input.admission().podRejection().isPresent()
        || mayLockOutClients();
  }

  /** Such a restart waits for the plaintext sessions to end. A stopped ensemble has none. */
  private boolean mayLockOutClients() {
    return input.state().replicas(role) > 0
        && new ObservedPodTemplate(desired, Map.of()).rejectsPlaintext()
        && !live.rejectsPlaintext()
        && input.ensemble().tls().filter(TlsSettings::forceRejectPlaintext).isEmpty();
  }

  /**
   * Returns the StatefulSet with the live template. The voters' addresses and the history are not
   * settings, so they stay current.
   */
  public StatefulSet keepLiveTemplateIn(StatefulSet set) {
    var template = new PodTemplateSpecBuilder(live.asApplied()).build();
    template
        .getSpec()
        .setHostAliases(
            Stream.concat(
                    desired.getSpec().getHostAliases().stream().filter(this::isOfVoter),
                    template.getSpec().getHostAliases().stream().filter(alias -> !isOfVoter(alias)))
                .toList());
    template
        .getMetadata()
        .getAnnotations()
        .compute(Labels.HISTORY, (key, _) -> desired.getMetadata().getAnnotations().get(key));
    return new StatefulSetBuilder(set).editSpec().withTemplate(template).endSpec().build();
  }

  private boolean isOfVoter(HostAlias alias) {
    var names = input.names();
    return names.firstVoterIds(Ensemble.MAX_VOTERS).stream()
        .anyMatch(id -> alias.getHostnames().equals(List.of(names.host(id))));
  }
}
