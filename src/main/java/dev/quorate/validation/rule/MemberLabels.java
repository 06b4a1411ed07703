package dev.quorate.validation.rule;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.model.Labels;
import dev.quorate.model.Role;
import dev.quorate.validation.subject.Absent;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The labels of the pods of one role.
 *
 * @param known those whose values follow from the spec
 */
record MemberLabels(Role role, Map<String, String> known) {
  /** The StatefulSet controller gives each pod a different value. */
  static final Set<String> UNIQUE = Set.of(Labels.POD_NAME, "apps.kubernetes.io/pod-index");

  /** Kubernetes adds them too; the latter two are copied from the node. */
  private static final Set<String> ADDED =
      Set.of(
          "controller-revision-hash",
          "topology.kubernetes.io/zone",
          "topology.kubernetes.io/region");

  static MemberLabels of(String cluster, Role role, PodSettingsSpec pod) {
    var labels = new TreeMap<>(pod.labels());
    if (pod.template() != null) {
      pod.template()
          .at("/metadata/labels")
          .properties()
          .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    }
    labels.putAll(Labels.member(cluster, role));
    return new MemberLabels(role, labels);
  }

  /** A selector as one list of requirements, all of which a pod has to meet. */
  static List<LabelSelectorRequirement> requirements(LabelSelector selector) {
    return Stream.concat(
            Absent.map(selector.getMatchLabels()).entrySet().stream()
                .map(label -> requirement(label.getKey(), "In", label.getValue())),
            Absent.list(selector.getMatchExpressions()).stream())
        .filter(requirement -> requirement.getKey() != null)
        .toList();
  }

  static LabelSelectorRequirement requirement(String key, String operator, String value) {
    return new LabelSelectorRequirement(key, operator, List.of(Absent.or(value, "")));
  }

  /**
   * @param value null when the label is absent
   */
  static boolean isMet(LabelSelectorRequirement requirement, String value) {
    boolean listed = value != null && Absent.list(requirement.getValues()).contains(value);
    return switch (Absent.or(requirement.getOperator(), "")) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      default -> false;
    };
  }

  boolean has(String key) {
    return known.containsKey(key) || UNIQUE.contains(key) || ADDED.contains(key);
  }

  /** A label whose value Kubernetes chooses may have any value. */
  boolean canMeet(LabelSelectorRequirement requirement) {
    String key = requirement.getKey();
    return (has(key) && !known.containsKey(key))
        ? !"DoesNotExist".equals(requirement.getOperator())
        : isMet(requirement, known.get(key));
  }
}
