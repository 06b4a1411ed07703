package dev.quorate.planner.volume;

import dev.quorate.facts.VolumeFacts;
import dev.quorate.plan.Action;
import dev.quorate.plan.Plan;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.Recent;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.Stream;

/**
 * Does a volume with a {@code maxSize} need more room? One that is filling doubles, and the same
 * volume of the other members follows, as all have the same data. Neither the specification nor the
 * claim templates change: what a volume has become stands in its claim alone.
 *
 * <p>It is no rule, because it waits for none of them and holds none up: not for a quorum, a window
 * or an approval, and not for a class that refuses. {@link VolumeRule} sees it to its end.
 */
public final class AutomaticGrowth {
  private static final long MEBIBYTE = 1L << 20;
  private static final int KIBI = 1024;

  private AutomaticGrowth() {}

  /**
   * The same plan, in which at most one PVC is expanded. If the API server rejects that expansion,
   * smaller steps and then the other PVCs are tried.
   */
  public static Plan beside(Plan plan, PlanInput input, Recent recent) {
    var growths =
        ClaimTemplates.all(input).map(templates -> new VolumeGrowth(input, templates)).toList();
    var steps = growths.stream().flatMap(growth -> steps(growth, recent)).distinct().toList();
    for (var action : plan.actions()) {
      if (action instanceof Action.GrowClaim planned) {
        var others = growths.stream().flatMap(growth -> growth.insteadOf(planned));
        return plan.orGrowing(Stream.concat(others, steps.stream()).distinct().toList());
      }
    }
    return steps.isEmpty()
        ? plan
        : plan.and(new Action.GrowUnasked(steps.getFirst()))
            .orGrowing(steps.subList(1, steps.size()));
  }

  private static Stream<Action.GrowClaim> steps(VolumeGrowth growth, Recent recent) {
    var all = growth.volumes();
    var settled = all.stream().filter(AutomaticGrowth::hasWhatItAsksFor).toList();
    var filling =
        settled.stream()
            .filter(volume ->
                bytes(volume.requested()) <= recent.filling().getOrDefault(volume.claim(), 0L))
            .flatMap(volume ->
                limited(growth, volume, Math.max(largest(all, volume), 2 * capacity(volume)))
                    .flatMap(size -> withSmallerSteps(volume, size))
                    .map(size -> growth.grow(volume, size)));
    // Those that have room follow one after the other.
    var following =
        settled.stream()
            .filter(_ -> settled.size() == all.size())
            .flatMap(volume ->
                limited(growth, volume, largest(all, volume))
                    .map(size -> growth.grow(volume, size)));
    return Stream.concat(filling, following);
  }

  /** The wanted size within {@code maxSize}; empty when that adds nothing. */
  private static Stream<Quantity> limited(VolumeGrowth growth, VolumeFacts volume, long wanted) {
    return growth
        .maxSize(volume)
        .map(most -> wanted < bytes(most) ? quantity(wanted) : most)
        .filter(size -> bytes(size) > capacity(volume))
        .stream();
  }

  /** The full step, then a half, a quarter and an eighth of it. */
  private static Stream<Quantity> withSmallerSteps(VolumeFacts volume, Quantity size) {
    long has = capacity(volume);
    var smaller =
        Stream.of(2, 4, 8)
            .map(divisor -> (has + (bytes(size) - has) / divisor) / MEBIBYTE * MEBIBYTE)
            .filter(step -> step > has)
            .map(AutomaticGrowth::quantity);
    return Stream.concat(Stream.of(size), smaller);
  }

  private static boolean hasWhatItAsksFor(VolumeFacts volume) {
    return volume.capacity().isPresent() && capacity(volume) >= bytes(volume.requested());
  }

  private static long largest(List<VolumeFacts> all, VolumeFacts like) {
    return all.stream()
        .filter(volume -> volume.template().equals(like.template()))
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

  /** As people write it; never more, or those that follow would pass each other. */
  private static Quantity quantity(long bytes) {
    if (bytes % MEBIBYTE != 0) {
      return new Quantity(Long.toString(bytes));
    }
    long mebibytes = bytes / MEBIBYTE;
    return new Quantity(mebibytes % KIBI == 0 ? mebibytes / KIBI + "Gi" : mebibytes + "Mi");
  }
}
