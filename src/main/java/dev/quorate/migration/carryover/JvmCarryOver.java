package dev.quorate.migration.carryover;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.model.DataSize;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the JVM options and the container resources of a source, so that the heap fits both the
 * data and the memory limit.
 *
 * @param notes receives the settings that are changed or not carried over
 */
public record JvmCarryOver(
    List<String> sourceOptions,
    ResourceRequirements sourceResources,
    DataSize data,
    List<String> notes) {
  private static final long DEFAULT_HEAP = 614 * MEBIBYTE;
  private static final double MAX_HEAP_SHARE = 0.8;
  private static final Pattern MAX_HEAP =
      Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,15})([kKmMgG]?)");
  private static final Pattern HEAP_SHARE =
      Pattern.compile("-XX:MaxRAMPercentage=(\\d{1,3}(\\.\\d+)?)");
  private static final Predicate<String> SIZES_HEAP =
      Pattern.compile("-Xm[sx].*|-XX:\\w*(HeapSize|RAM)\\w*=.*").asMatchPredicate();

  /**
   * Options that every supported Java version accepts. With an unknown one, no member would start.
   */
  private static final Predicate<String> PORTABLE =
      Pattern.compile(
              "-Xss\\w+|-XX:\\+Use(G1|Serial|Parallel|Z)GC|-XX:[+-](DisableExplicitGC|ExplicitGCInvokesConcurrent|ParallelRefProcEnabled"
                  + "|UseStringDeduplication)|-XX:(MaxGCPauseMillis|ActiveProcessorCount|TieredStopAtLevel|(Parallel|Conc)GCThreads"
                  + "|MaxDirectMemorySize|(Max)?MetaspaceSize|InitiatingHeapOccupancyPercent|G1HeapRegionSize)=\\w+")
          .asMatchPredicate();

  /** Options that members have anyway. */
  private static final Predicate<String> BUILT_IN =
      Pattern.compile(
              "-server|-XX:\\+((HeapDump|Exit)OnOutOfMemoryError|PerfDisableSharedMem)|-XX:OnOutOfMemoryError=kill .*")
          .asMatchPredicate();

  /** Returns {@code spec.jvm}. */
  public Map<String, Object> jvm() {
    Map<String, Object> jvm = new LinkedHashMap<>();
    heap().ifPresent(bytes -> jvm.put("heap", mebibytes(bytes)));
    var kept = sourceOptions.stream().filter(PORTABLE).distinct().toList();
    if (!kept.isEmpty()) {
      jvm.put("options", kept);
    }
    // A value may be a password.
    String others =
        sourceOptions.stream()
            .filter(PORTABLE.or(SIZES_HEAP).or(BUILT_IN).negate())
            .map(option -> option.replaceFirst("=.*", ""))
            .distinct()
            .collect(Collectors.joining(" "));
    if (!others.isEmpty()) {
      notes.add(
          "JVM options "
              + others
              + ": add those that you need, and that the members' Java version accepts, to spec.jvm.options");
    }
    return jvm;
  }

  /** Adds a note if the source's heap size is unknown, or too small for the data. */
  public void noteHeap() {
    long heap = heap().orElse(DEFAULT_HEAP);
    if (sourceHeap().isEmpty()) {
      notes.add(
          "heap size: the source's is unknown, so members get %s; set spec.jvm.heap to change that"
              .formatted(mebibytes(heap)));
    } else if (heap < data.recommendedHeapBytes()) {
      notes.add(
          "heap size: the source's %s is kept, but its data occupies about %s; set spec.jvm.heap to at least %s"
              .formatted(
                  mebibytes(heap),
                  mebibytes(data.heapBytes()),
                  mebibytes(data.recommendedHeapBytes())));
    }
  }

  /** Returns {@code spec.pod.resources}. */
  public ResourceRequirements resources() {
    var resources = new ResourceRequirementsBuilder(sourceResources);
    var heap = heap();
    var limit = memoryLimit();
    if (heap.isPresent()
        && limit.filter(bytes -> heap.get() <= (long) (bytes * MAX_HEAP_SHARE)).isEmpty()) {
      var needed = mebibytes((long) (heap.get() / DataSize.DEFAULT_HEAP_SHARE));
      if (limit.isPresent()) {
        resources.addToLimits("memory", new Quantity(needed));
        notes.add(
            "memory limit %s: raised to %s, because the heap is %s; or lower both in spec.jvm.heap and spec.pod.resources"
                .formatted(mebibytes(limit.get()), needed, mebibytes(heap.get())));
      } else {
        notes.add(
            ("no memory limit: members get a limit, and a request if there is none, of at least %s for the heap of %s;"
                    + " the nodes must have that much free memory")
                .formatted(needed, mebibytes(heap.get())));
      }
    }
    return resources.build();
  }

  private Optional<Long> heap() {
    return sourceHeap()
        .or(() ->
            Optional.of(data.recommendedHeapBytes())
                .filter(needed -> needed > DEFAULT_HEAP || memoryLimit().isPresent())
                .map(needed ->
                    Math.max(
                        needed, (long) (memoryLimit().orElse(0L) * DataSize.DEFAULT_HEAP_SHARE))));
  }

  /** The JVM uses the last size on its command line, and a percentage only if there is no size. */
  private Optional<Long> sourceHeap() {
    return findLast(MAX_HEAP)
        .map(size ->
            QuantityParser.parseOrThrow(
                    size.group(1)
                        + size.group(2).toUpperCase(Locale.ROOT).replaceFirst("(.)", "$1i"))
                .longValue())
        .or(() ->
            findLast(HEAP_SHARE)
                .flatMap(share ->
                    memoryLimit()
                        .map(limit -> (long) (limit * Double.parseDouble(share.group(1)) / 100))));
  }

  private Optional<Matcher> findLast(Pattern option) {
    return sourceOptions.reversed().stream()
        .map(option::matcher)
        .filter(Matcher::matches)
        .findFirst();
  }

  private Optional<Long> memoryLimit() {
    return QuantityParser.parse(sourceResources.getLimits().get("memory"))
        .map(BigDecimal::longValue);
  }

  private static String mebibytes(long bytes) {
    return Math.ceilDiv(bytes, MEBIBYTE) + "Mi";
  }
}
