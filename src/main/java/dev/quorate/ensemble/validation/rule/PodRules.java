package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates the pod settings of voters and observers. It does not check what only the scheduler can
 * decide, such as whether a matching node exists.
 */
public final class PodRules {
  private static final Set<String> TAINT_EFFECTS =
      Set.of("NoSchedule", "PreferNoSchedule", "NoExecute");
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");
  private static final int MAX_TOLERATIONS = 50;
  private static final int MAX_LIST_SIZE = 20;

  private PodRules() {}

  public static void checkTolerationEffects(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> checkTolerationEffects(field, pod.tolerations(), report));
  }

  static void checkTolerationEffects(
      String section, List<Toleration> tolerations, ValidationReport report) {
    tolerations.stream()
        .map(Toleration::getEffect)
        .filter(effect -> effect != null && !TAINT_EFFECTS.contains(effect))
        .forEach(effect ->
            report.reject(
                section + ".tolerations",
                MessageValues.quote(effect) + " is not a valid taint effect",
                "use NoSchedule, PreferNoSchedule or NoExecute, or omit effect to match all effects"));
  }

  public static void checkListSizes(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> {
      if (pod.tolerations().size() > MAX_TOLERATIONS
          || pod.topologySpreadConstraints().size() > MAX_LIST_SIZE
          || pod.imagePullSecrets().size() > MAX_LIST_SIZE) {
        report.reject(
            field,
            "has more than 50 tolerations, 20 topologySpreadConstraints or 20 imagePullSecrets",
            "remove some entries");
      }
    });
  }

  public static void checkObjectNames(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> {
      checkObjectName(field + ".priorityClassName", pod.priorityClassName(), report);
      checkObjectName(field + ".serviceAccountName", pod.serviceAccountName(), report);
    });
  }

  public static void checkNodeSelector(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) ->
        MetadataRules.checkNodeSelector(
            field + ".nodeSelector", SpecValues.sortedMapOrEmpty(pod.nodeSelector()), report));
  }

  /**
   * Warns about a partial security context. Merging it with the default would restart existing
   * ensembles. A context that asks for root has left the restricted standard on purpose.
   */
  public static void checkSecurityContext(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> {
      var context = pod.securityContext();
      if (context == null
          || Objects.equals(context.getRunAsUser(), 0L)
          || Objects.equals(context.getRunAsNonRoot(), false)) {
        return;
      }
      var missing = new ArrayList<String>();
      if (context.getRunAsNonRoot() == null) {
        missing.add("runAsNonRoot: true");
      }
      if (context.getSeccompProfile() == null) {
        missing.add("seccompProfile: {type: RuntimeDefault}");
      }
      if (!missing.isEmpty()) {
        report.warn(
            field + ".securityContext",
            "replaces the whole default, so a namespace with the restricted Pod Security Standard rejects the pods; add "
                + String.join(" and ", missing));
      }
    });
  }

  public static void checkTemplateOverlay(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> {
      if (pod.template() != null && !pod.template().isNull()) {
        new TemplateOverlayValidator(field + ".template", report, input.configKeys())
            .check(pod.template());
      }
    });
  }

  private static void checkObjectName(String field, String name, ValidationReport report) {
    if (name != null && !name.isEmpty() && !NAME.matcher(name).matches()) {
      report.reject(
          field,
          MessageValues.quote(name) + " is not a valid object name",
          "use lowercase letters, digits, dashes and dots");
    }
  }
}
