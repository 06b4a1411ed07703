package dev.quorate.ensemble.validation.context;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Evaluates label selectors as Kubernetes does. */
public final class LabelSelectors {
  private LabelSelectors() {}

  /** An empty selector matches all labels, and a missing one matches none. */
  public static boolean matches(LabelSelector selector, Map<String, String> labels) {
    return selector != null
        && requirements(selector).stream().allMatch(r -> isSatisfied(r, labels.get(r.getKey())));
  }

  /** Converts a selector to one list of requirements, all of which a pod must satisfy. */
  public static List<LabelSelectorRequirement> requirements(LabelSelector selector) {
    return Stream.concat(
            SpecValues.sortedMapOrEmpty(selector.getMatchLabels()).entrySet().stream()
                .map(label -> requirement(label.getKey(), "In", label.getValue())),
            SpecValues.listOrEmpty(selector.getMatchExpressions()).stream())
        .filter(requirement -> requirement.getKey() != null)
        .toList();
  }

  public static LabelSelectorRequirement requirement(String key, String operator, String value) {
    return new LabelSelectorRequirement(key, operator, List.of(SpecValues.orDefault(value, "")));
  }

  /**
   * Returns whether a label value satisfies the requirement.
   *
   * @param value null if the label is absent
   */
  public static boolean isSatisfied(LabelSelectorRequirement requirement, String value) {
    boolean listed =
        value != null && SpecValues.listOrEmpty(requirement.getValues()).contains(value);
    return switch (SpecValues.orDefault(requirement.getOperator(), "")) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      default -> false;
    };
  }
}
