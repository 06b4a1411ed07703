package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.model.DataSize;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the default heap size and the default resources of a member from each other. Without a
 * memory limit, a member gets the largest of the operator's default, its request, and what its heap
 * needs. Without a heap size, it gets 60% of the limit; the rest is for metaspace, code, threads
 * and buffers.
 */
public record MemorySizing(ValidationInput input) {
  private static final BigDecimal HEAP_RATIO = BigDecimal.valueOf(DataSize.DEFAULT_HEAP_SHARE);
  private static final String MEMORY = "memory";
  private static final String CPU = "cpu";

  public int heapMebibytes() {
    return QuantityParser.parse(input.spec().jvm().heap())
        .map(QuantityParser::toMebibytes)
        .orElseGet(
            () -> QuantityParser.toMebibytes(memoryLimit(input.spec().pod()).multiply(HEAP_RATIO)));
  }

  /**
   * Returns the pod's resources with defaults for the memory limit and for the memory and CPU
   * requests.
   */
  public ResourceRequirements resources(PodSettingsSpec pod) {
    var resources = new ResourceRequirementsBuilder(pod.resources());
    if (MemoryRules.limit(pod, MEMORY).isEmpty()) {
      var limit = new Quantity(QuantityParser.toMebibytes(memoryLimit(pod)) + "Mi");
      resources.addToLimits(MEMORY, limit);
      if (request(pod, MEMORY).isEmpty()) {
        resources.addToRequests(MEMORY, limit);
      }
    }
    if (MemoryRules.limit(pod, CPU).isEmpty() && request(pod, CPU).isEmpty()) {
      resources.addToRequests(CPU, new Quantity(input.defaults().cpu()));
    }
    return resources.build();
  }

  private BigDecimal memoryLimit(PodSettingsSpec pod) {
    return MemoryRules.limit(pod, MEMORY)
        .orElseGet(() ->
            QuantityParser.parseOrThrow(input.defaults().memory())
                .max(request(pod, MEMORY).orElse(BigDecimal.ZERO))
                .max(limitRequiredByHeap()));
  }

  private BigDecimal limitRequiredByHeap() {
    return QuantityParser.parse(input.spec().jvm().heap())
        .map(heap -> heap.divide(HEAP_RATIO, 0, RoundingMode.UP).add(QuantityParser.MEBIBYTE))
        .orElse(BigDecimal.ZERO);
  }

  private static Optional<BigDecimal> request(PodSettingsSpec pod, String resource) {
    Map<String, Quantity> requests = SpecValues.sortedMapOrEmpty(pod.resources().getRequests());
    return QuantityParser.parse(requests.get(resource));
  }
}
