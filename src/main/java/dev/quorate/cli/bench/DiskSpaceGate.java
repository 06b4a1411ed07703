package dev.quorate.cli.bench;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.screen.DiskUsage;
import dev.quorate.cli.text.HumanFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the writes of a benchmark run fit on the members' volumes. Transaction logs stay on
 * disk until they are purged, which happens hours later.
 */
public final class DiskSpaceGate {
  /**
   * Runs that write no more than this are not checked: a member preallocates this much for its
   * transaction log anyway (preAllocSize).
   */
  public static final long NEGLIGIBLE_BYTES = 64L << 20;

  private static final double MAX_USAGE_RATIO = 0.75;

  private DiskSpaceGate() {}

  /** Returns one reason for each member that may lack disk space; empty if the run fits. */
  public static List<String> findBlockers(ClusterFacts facts, Workload workload) {
    return workload.bytesWritten() <= NEGLIGIBLE_BYTES
        ? List.of()
        : facts.memberNames().stream().flatMap(name -> checkMember(facts, name, workload)).toList();
  }

  private static Stream<String> checkMember(ClusterFacts facts, String name, Workload workload) {
    return DiskUsage.of(facts, name)
        .filter(usage -> usage.size().isPresent())
        .map(usage -> checkUsage(name, usage, workload))
        .orElseGet(() -> Optional.of("the disk usage of %s is unknown".formatted(name)))
        .map(reason ->
            "%s, and this benchmark may add %s to its transaction log. Use --rate %d"
                .formatted(
                    reason,
                    HumanFormat.bytes((double) workload.bytesWritten()),
                    workload.maxRateFor(NEGLIGIBLE_BYTES)))
        .stream();
  }

  private static Optional<String> checkUsage(String name, DiskUsage usage, Workload workload) {
    boolean fits =
        usage.used() + workload.bytesWritten() <= MAX_USAGE_RATIO * usage.size().orElseThrow();
    return fits ? Optional.empty() : Optional.of("%s uses %s".formatted(name, usage.describe()));
  }
}
