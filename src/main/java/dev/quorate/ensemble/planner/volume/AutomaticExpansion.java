package dev.quorate.ensemble.planner.volume;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.VolumeFacts;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.Stream;

/**
 * Automatically expands volumes that have a {@code maxSize}. A volume that is filling up is
 * doubled, and the same volume of the other members follows, because all hold the same data. The
 * new size is stored only in the PVC, not in the spec or the volumeClaimTemplates.
 *
 * <p>This is not a planning rule, because it neither waits for any rule nor blocks one. It needs no
 * quorum, maintenance window or approval, and a storage class that rejects it delays nothing.
 * {@link VolumeExpansionRule} follows the expansion until it completes.
 */
public final class AutomaticExpansion {
  private static final int KIBI = 1024;

  private AutomaticExpansion() {}

  /**
   * Returns the plan with at most one PVC expansion. If the API server rejects that expansion,
   * smaller steps and then the other PVCs are tried.
   */
  public static Plan addTo(Plan plan, PlanInput input, RecentObservations recentObservations) {
    var expansions = VolumeExpansion.all(input).toList();
    var candidates =
        expansions.stream()
            .flatMap(expansion -> candidateExpansions(expansion, recentObservations))
            .distinct()
            .toList();
    for (var action : plan.actions()) {
      if (action instanceof Action.GrowClaim planned) {
        var others = expansions.stream().flatMap(expansion -> expansion.alternativesTo(planned));
        return plan.withFallbackExpansions(
            Stream.concat(others, candidates.stream()).distinct().toList());
      }
    }
    return candidates.isEmpty()
        ? plan
        : plan.withAction(new Action.AutoExpandPvc(candidates.getFirst()))
            .withFallbackExpansions(candidates.subList(1, candidates.size()));
  }

  private static Stream<Action.GrowClaim> candidateExpansions(
      VolumeExpansion expansion, RecentObservations recentObservations) {
    var all = expansion.volumes();
    var settled = all.stream().filter(AutomaticExpansion::hasRequestedCapacity).toList();
    var filling =
        settled.stream()
            .filter(volume -> isFilling(volume, recentObservations))
            .flatMap(volume ->
                limitToMaxSize(
                        expansion,
                        volume,
                        Math.max(largestRequest(all, volume), 2 * capacity(volume)))
                    .flatMap(size -> withSmallerSteps(volume, size))
                    .map(size -> expansion.expand(volume, size)));
    // Volumes that still have free space follow one at a time.
    var following =
        settled.stream()
            .filter(_ -> settled.size() == all.size())
            .flatMap(volume ->
                limitToMaxSize(expansion, volume, largestRequest(all, volume))
                    .map(size -> expansion.expand(volume, size)));
    return Stream.concat(filling, following);
  }

  /** A warning about a volume that has been expanded since does not count. */
  static boolean isFilling(VolumeFacts volume, RecentObservations recent) {
    return bytes(volume.requested()) <= recent.fillingPvcs().getOrDefault(volume.pvcName(), 0L);
  }

  /**
   * Limits the size to {@code maxSize}; empty if the result is no larger than the current capacity.
   */
  private static Stream<Quantity> limitToMaxSize(
      VolumeExpansion expansion, VolumeFacts volume, long desired) {
    return expansion
        .maxSize(volume)
        .map(maxSize -> desired < bytes(maxSize) ? toQuantity(desired) : maxSize)
        .filter(size -> bytes(size) > capacity(volume))
        .stream();
  }

  /** The full step, then a half, a quarter and an eighth of it. */
  private static Stream<Quantity> withSmallerSteps(VolumeFacts volume, Quantity size) {
    long current = capacity(volume);
    var smaller =
        Stream.of(2, 4, 8)
            .map(divisor -> (current + (bytes(size) - current) / divisor) / MEBIBYTE * MEBIBYTE)
            .filter(step -> step > current)
            .map(AutomaticExpansion::toQuantity);
    return Stream.concat(Stream.of(size), smaller);
  }

  private static boolean hasRequestedCapacity(VolumeFacts volume) {
    return volume.capacity().isPresent() && capacity(volume) >= bytes(volume.requested());
  }

  private static long largestRequest(List<VolumeFacts> all, VolumeFacts reference) {
    return all.stream()
        .filter(volume -> volume.template().equals(reference.template()))
        .mapToLong(volume -> bytes(volume.requested()))
        .max()
        .orElseThrow();
  }

  private static long capacity(VolumeFacts volume) {
    return bytes(volume.capacity().orElseThrow());
  }

  private static long bytes(Quantity size) {
    return size.getNumericalAmount().longValue();
  }

  /**
   * Uses Gi or Mi where that is exact. It never rounds up, or the volumes that follow would keep
   * overtaking each other.
   */
  private static Quantity toQuantity(long bytes) {
    if (bytes % MEBIBYTE != 0) {
      return new Quantity(Long.toString(bytes));
    }
    long mebibytes = bytes / MEBIBYTE;
    return new Quantity(mebibytes % KIBI == 0 ? mebibytes / KIBI + "Gi" : mebibytes + "Mi");
  }
}
