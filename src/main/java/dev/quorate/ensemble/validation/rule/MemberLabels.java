package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.CommonMetadata;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Map;
import java.util.Set;

/**
 * The labels that the pods of one role will have. Validation uses them to check whether a label
 * selector in an affinity or topology spread rule can match a member.
 *
 * @param known the labels whose values follow from the spec
 */
record MemberLabels(Role role, Map<String, String> known) {
  /** Labels to which the StatefulSet controller gives a different value for each pod. */
  static final Set<String> UNIQUE_PER_POD = Set.of(Labels.POD_NAME, "apps.kubernetes.io/pod-index");

  /** Other labels that Kubernetes adds. The zone and the region are copied from the node. */
  private static final Set<String> ADDED_BY_KUBERNETES =
      Set.of(
          Labels.CONTROLLER_REVISION_HASH,
          "topology.kubernetes.io/zone",
          "topology.kubernetes.io/region");

  static MemberLabels of(ValidationInput input, Role role, PodSettingsSpec pod) {
    var labels = CommonMetadata.of(input.spec().commonMetadata()).labelsWith(pod.labels());
    if (pod.template() != null) {
      pod.template()
          .at("/metadata/labels")
          .properties()
          .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    }
    labels.putAll(Labels.memberLabels(input.metadata().getName(), role));
    return new MemberLabels(role, labels);
  }

  boolean has(String key) {
    return known.containsKey(key)
        || UNIQUE_PER_POD.contains(key)
        || ADDED_BY_KUBERNETES.contains(key);
  }

  /** A label whose value Kubernetes chooses may have any value. */
  boolean canSatisfy(LabelSelectorRequirement requirement) {
    String key = requirement.getKey();
    return (has(key) && !known.containsKey(key))
        ? !"DoesNotExist".equals(requirement.getOperator())
        : LabelSelectors.isSatisfied(requirement, known.get(key));
  }
}
