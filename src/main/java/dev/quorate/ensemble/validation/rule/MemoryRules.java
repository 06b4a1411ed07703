package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the JVM heap size and the pods' resource requests and limits are valid quantities and
 * consistent with each other.
 */
public final class MemoryRules {
  private static final BigDecimal MIN_HEAP = QuantityParser.parseOrThrow("48Mi");
  private static final BigDecimal MAX_HEAP = QuantityParser.parseOrThrow("1Ti");
  private static final BigDecimal MIN_MEMORY_LIMIT = QuantityParser.parseOrThrow("128Mi");
  private static final BigDecimal LOW_MEMORY_LIMIT = QuantityParser.parseOrThrow("256Mi");
  private static final BigDecimal LOW_CPU_LIMIT = QuantityParser.parseOrThrow("50m");
  private static final BigDecimal HIGH_HEAP_RATIO = new BigDecimal("0.8");
  private static final int MAX_QUANTITY_LENGTH = 20;

  private MemoryRules() {}

  public static void checkHeapSize(ValidationInput input, ValidationReport report) {
    String heap = input.spec().jvm().heap();
    if (heap == null) {
      return;
    }
    boolean fits =
        heap.length() <= MAX_QUANTITY_LENGTH
            && QuantityParser.parse(heap)
                .filter(h -> h.compareTo(MIN_HEAP) >= 0 && h.compareTo(MAX_HEAP) <= 0)
                .isPresent();
    if (!fits) {
      report.reject(
          "spec.jvm.heap",
          MessageValues.quote(heap) + " is not a quantity between 48Mi and 1Ti",
          "use a value such as 512Mi, or omit the field to get 60% of the memory limit");
    }
  }

  public static void checkResourceQuantities(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> {
      checkQuantities(field + ".resources.limits", pod.resources().getLimits(), report);
      checkQuantities(field + ".resources.requests", pod.resources().getRequests(), report);
    });
  }

  public static void checkMinimumLimits(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) -> {
      if (isLimitBelow(pod, "memory", MIN_MEMORY_LIMIT)) {
        report.reject(
            field + ".resources.limits.memory",
            "is less than 128Mi, which is too little for ZooKeeper to start",
            "use a value such as 1Gi");
      } else if (isLimitBelow(pod, "memory", LOW_MEMORY_LIMIT)) {
        report.warn(
            field + ".resources.limits.memory",
            "is less than 256Mi, so members may be OOMKilled even with little data; use a"
                + " value such as 1Gi");
      }
      if (isLimitBelow(pod, "cpu", LOW_CPU_LIMIT)) {
        report.warn(
            field + ".resources.limits.cpu",
            "is less than 50m, so members may not answer heartbeats in time; raise or"
                + " remove the CPU limit");
      }
    });
  }

  public static void checkHeapFitsLimit(ValidationInput input, ValidationReport report) {
    Optional<BigDecimal> heap = QuantityParser.parse(input.spec().jvm().heap());
    input.forEachPod((field, pod) -> {
      Optional<BigDecimal> limit = limit(pod, "memory");
      if (heap.isEmpty() || limit.isEmpty()) {
        return;
      }
      if (heap.get().compareTo(limit.get()) >= 0) {
        report.reject(
            "spec.jvm.heap",
            MessageValues.quote(input.spec().jvm().heap())
                + " does not fit into the memory limit in "
                + field
                + ".resources",
            "use at most 60% of the limit, or raise the limit");
      } else if (heap.get().compareTo(limit.get().multiply(HIGH_HEAP_RATIO)) > 0) {
        report.warn(
            "spec.jvm.heap",
            "is more than 80% of the memory limit in "
                + field
                + ".resources, so members may be OOMKilled; use at most 60% of the limit, or"
                + " raise the limit");
      }
    });
  }

  public static void checkRequestsFitLimits(ValidationInput input, ValidationReport report) {
    input.forEachPod((field, pod) ->
        SpecValues.sortedMapOrEmpty(pod.resources().getRequests())
            .forEach((resource, request) -> {
              var requested = QuantityParser.parse(request);
              if (requested.isPresent() && isLimitBelow(pod, resource, requested.get())) {
                report.reject(
                    field + ".resources.requests." + MessageValues.pathSegment(resource),
                    MessageValues.quote(request) + " exceeds the limit",
                    "lower the request or raise the limit");
              }
            }));
  }

  private static boolean isLimitBelow(PodSettingsSpec pod, String resource, BigDecimal amount) {
    return limit(pod, resource).filter(limit -> limit.compareTo(amount) < 0).isPresent();
  }

  static Optional<BigDecimal> limit(PodSettingsSpec pod, String resource) {
    return QuantityParser.parse(
        SpecValues.sortedMapOrEmpty(pod.resources().getLimits()).get(resource));
  }

  private static void checkQuantities(
      String field, Map<String, Quantity> quantities, ValidationReport report) {
    SpecValues.sortedMapOrEmpty(quantities)
        .forEach((resource, quantity) -> {
          if (QuantityParser.parse(quantity).filter(q -> q.signum() >= 0).isEmpty()) {
            report.reject(
                field + "." + MessageValues.pathSegment(resource),
                MessageValues.quote(quantity) + " is not a valid quantity",
                "use a value such as 500m for cpu or 1Gi for memory");
          }
        });
  }
}
