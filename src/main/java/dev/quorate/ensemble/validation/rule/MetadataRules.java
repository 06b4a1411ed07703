package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.Labels;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks that the labels and annotations in the spec are valid, and that none uses a key that the
 * operator or Kubernetes depends on.
 */
public final class MetadataRules {
  private static final int MAX_ENTRIES = 50;
  private static final int MAX_ANNOTATION_LENGTH = 4096;
  private static final Predicate<String> KEY =
      Pattern.compile(
              "([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
          .asMatchPredicate();
  private static final Predicate<String> LABEL_VALUE =
      Pattern.compile("([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?").asMatchPredicate();
  private static final Predicate<String> RESERVED_KEY =
      Pattern.compile(
              "zookeeper\\.quorate\\.dev/.*|statefulset\\.kubernetes\\.io/.*|apps\\.kubernetes\\.io/.*"
                  + "|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component)"
                  + "|kubectl\\.kubernetes\\.io/.*")
          .asMatchPredicate();

  private MetadataRules() {}

  public static void checkServiceMetadata(ValidationInput input, ValidationReport report) {
    var service = input.spec().clientService();
    check("spec.clientService", service.labels(), service.annotations(), report);
  }

  public static void checkCommonMetadata(ValidationInput input, ValidationReport report) {
    var common = input.spec().commonMetadata();
    check("spec.commonMetadata", common.labels(), common.annotations(), report);
  }

  public static void checkPodMetadata(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> check(field, pod.labels(), pod.annotations(), report));
  }

  /** Checks the labels and annotations of one section of a spec. Either may be null. */
  static void check(
      String section,
      Map<String, String> labels,
      Map<String, String> annotations,
      ValidationReport report) {
    checkLabels(section + ".labels", SpecValues.sortedMapOrEmpty(labels), report);
    checkAnnotations(section + ".annotations", SpecValues.sortedMapOrEmpty(annotations), report);
  }

  static void checkLabels(String field, Map<String, String> labels, ValidationReport report) {
    checkKeys(field, labels, RESERVED_KEY, report);
    checkLabelValues(field, labels, report);
  }

  private static void checkLabelValues(
      String field, Map<String, String> labels, ValidationReport report) {
    labels.forEach((key, value) -> {
      if (value == null || !LABEL_VALUE.test(value)) {
        report.reject(
            field + "." + MessageValues.pathSegment(key),
            MessageValues.quote(value) + " is not a valid label value",
            "use at most 63 letters, digits and - _ . and start and end with a letter or digit");
      }
    });
  }

  static void checkAnnotations(
      String field, Map<String, String> annotations, ValidationReport report) {
    checkKeys(field, annotations, RESERVED_KEY, report);
    annotations.forEach((key, value) -> {
      if (value == null || value.length() > MAX_ANNOTATION_LENGTH) {
        report.reject(
            field + "." + MessageValues.pathSegment(key),
            "the value is missing or longer than 4096 characters",
            "use a string of at most 4096 characters");
      }
    });
  }

  private static void checkKeys(
      String field,
      Map<String, String> entries,
      Predicate<String> isReserved,
      ValidationReport report) {
    if (entries.size() > MAX_ENTRIES) {
      report.reject(field, "has more than 50 entries", "remove some entries");
    }
    for (String key : entries.keySet()) {
      if (!KEY.test(key)) {
        report.reject(
            field,
            MessageValues.quote(key) + " is not a valid label or annotation key",
            "use letters, digits and - _ . with an optional prefix such as example.com/");
      } else if (isReserved.test(key)) {
        report.reject(
            field + "." + MessageValues.pathSegment(key),
            "is reserved for the operator or Kubernetes",
            remedyForReservedKey(key));
      }
    }
  }

  /**
   * If the spec set {@code restartedAt}, the operator would revert {@code kubectl rollout restart}.
   */
  private static String remedyForReservedKey(String key) {
    return key.equals(Labels.RESTARTED_AT)
        ? "remove it. To restart the members, set %s in metadata.annotations"
            .formatted(Labels.RESTART_AT)
        : "remove it or use a different key";
  }

  static void checkNodeSelector(
      String field, SortedMap<String, String> selector, ValidationReport report) {
    checkKeys(field, selector, _ -> false, report);
    checkLabelValues(field, selector, report);
  }
}
