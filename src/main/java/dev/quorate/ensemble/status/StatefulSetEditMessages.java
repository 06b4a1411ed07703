package dev.quorate.ensemble.status;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.kubernetes.FieldSelection;
import dev.quorate.model.kubernetes.FieldSets;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.StatefulSetEdit;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Describes what an apply of a StatefulSet has done with the edits of other field managers. */
final class StatefulSetEditMessages {
  private StatefulSetEditMessages() {}

  /**
   * Returns the messages for the events.
   *
   * @param observed the state before the apply
   */
  static List<String> of(StatefulSet applied, ObservedState observed) {
    var role =
        Role.OBSERVER
                .label()
                .equals(applied.getSpec().getSelector().getMatchLabels().get(Labels.ROLE))
            ? Role.OBSERVER
            : Role.VOTER;
    if (observed.statefulSet(role).isEmpty()) {
      return List.of();
    }
    var live = observed.statefulSet(role).get();
    String field = role == Role.VOTER ? "spec.replicas" : "spec.observers.replicas";
    List<String> messages = new ArrayList<>();
    for (var edit : live.edits()) {
      if (edit.scaled() && live.replicas() != applied.getSpec().getReplicas()) {
        messages.add(
            "%s scaled StatefulSet %s to %d; the operator restores the replica count. To scale the ensemble, set %s"
                .formatted(
                    edit.manager(), applied.getMetadata().getName(), live.replicas(), field));
      }
      if (edit.isManual()) {
        messages.addAll(describeAdditions(edit, applied, live));
      }
    }
    return List.copyOf(messages);
  }

  private static List<String> describeAdditions(
      StatefulSetEdit edit, StatefulSet applied, StatefulSetFacts live) {
    String name = applied.getMetadata().getName();
    var inTemplate = FieldSets.subtree(edit.additions(), "f:spec", "f:template");
    var kept = keepsLiveValues(inTemplate, applied, live) ? inTemplate : Map.<String, Object>of();
    var removed = FieldSets.difference(edit.additions(), kept);
    List<String> messages = new ArrayList<>();
    if (!removed.isEmpty()) {
      messages.add(
          "The operator removed what %s had added to StatefulSet %s. To keep it, set it in spec.pod: %s"
              .formatted(edit.manager(), name, StatefulSetEdit.describe(removed)));
    }
    if (!kept.isEmpty()) {
      messages.add(
          ("%s edited the pod template of StatefulSet %s. While a change is held back, the edit stays and new pods"
                  + " get it; afterwards the operator reverts it. To keep it, set it in spec.pod: %s")
              .formatted(edit.manager(), name, StatefulSetEdit.describe(kept)));
    }
    return messages;
  }

  /** While a change is held back, the operator applies the live template with its edits (I17). */
  private static boolean keepsLiveValues(
      Map<String, Object> fields, StatefulSet applied, StatefulSetFacts live) {
    return live.template()
        .map(template ->
            new StatefulSetBuilder(applied)
                .editSpec()
                .withTemplate(template.pod())
                .endSpec()
                .build())
        .map(edited -> FieldSelection.select(edited, fields, StatefulSet.class))
        .filter(FieldSelection.select(applied, fields, StatefulSet.class)::equals)
        .isPresent();
  }
}
