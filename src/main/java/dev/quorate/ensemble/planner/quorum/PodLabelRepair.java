package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restores the labels by which Services, the PDB and the StatefulSet select a member's pod.
 * Kubernetes does not: the StatefulSet controller releases such a pod, and cannot create a new one
 * with the same name. It adopts the pod again once the labels match.
 */
public record PodLabelRepair(ResourceNames names, ObservedState state) {
  /** Returns one action for each pod that lacks a label. */
  public List<Action> actions() {
    return members().map(this::toAction).toList();
  }

  /** The notices have a command, because a paused ensemble gets no repair. */
  public List<Blocker> findNotices() {
    return members().map(this::toNotice).toList();
  }

  private Stream<ObservedMember> members() {
    return state.members().values().stream()
        .filter(
            member -> member.pod().filter(pod -> pod.has(PodFacts.Flag.LACKS_LABEL)).isPresent())
        .filter(member -> !member.isTerminating());
  }

  private Action toAction(ObservedMember member) {
    var pod = member.pod().orElseThrow();
    return new Action.AdoptObject("Pod", pod.name(), pod.uid(), labels(member), Set.of());
  }

  private Blocker toNotice(ObservedMember member) {
    String pod = names.pod(member.id());
    var labels =
        labels(member).entrySet().stream().map(l -> l.getKey() + "=" + l.getValue()).toList();
    return Blocker.of(
        Reason.POD_LABEL_MISSING,
        pod,
        "the pod has lost a label by which its Services or its StatefulSet select it; if the operator does not restore it, run: "
            + ShellLine.format(
                "kubectl label pod %s -n %s --overwrite %s", pod, names.namespace(), labels));
  }

  private Map<String, String> labels(ObservedMember member) {
    return Labels.memberLabels(names.cluster(), member.id().role());
  }
}
