package dev.quorate.cli.screen;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.VolumeSizes;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.ensemble.diagnosis.rule.HeapForecast;
import dev.quorate.ensemble.diagnosis.sample.CommitLog;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.state.DataTimes;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.model.DataSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The result of the {@code sizing} command: the data of an ensemble, and the settings that are
 * recommended for it. It is also the command's JSON output.
 *
 * @param watches the watches of all members, because clients may all move to one member
 * @param heapBytes the heap that the znodes and watches occupy
 * @param commitLogHeapBytes the heap that the recent transactions occupy, if they have the average
 *     size since the members started
 * @param largestCommitLogHeapBytes the heap that they would occupy if all were as large as the
 *     current leader's largest transaction
 */
public record SizingReport(
    String namespace,
    String name,
    long znodes,
    long dataBytes,
    long watches,
    long heapBytes,
    long commitLogHeapBytes,
    long largestCommitLogHeapBytes,
    List<Recommendation> recommendations) {
  private static final String MEMORY_LIMIT = "spec.pod.resources.limits.memory";
  private static final long GIBIBYTE = 1 << 30;

  /** Three snapshots are retained, and more are written until the next hourly purge. */
  private static final int SNAPSHOTS_ON_DISK = 5;

  private static final int DISK_HEADROOM_FACTOR = 2;

  /**
   * The recommended value of one field. The command never recommends a decrease.
   *
   * @param field the path of the field in the ZookeeperCluster
   * @param recommended null if the current value is enough
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Recommendation(String field, String current, String recommended) {}

  /**
   * Creates the report.
   *
   * @param members the members that answered
   * @param heapMebibytes the members' current heap size
   */
  public static SizingReport of(ClusterFacts facts, List<MemberSize> members, long heapMebibytes) {
    if (members.isEmpty()) {
      throw new CommandException(
          "No member of %s reports its data size. To find out why: %s"
              .formatted(facts.name(), new CommandHints(facts.namespace(), facts.name()).doctor()));
    }
    var data =
        new DataSize(
            largest(members, member -> member.data().znodes()),
            largest(members, member -> member.data().bytes()),
            members.stream().mapToLong(member -> member.data().watches()).sum());
    long capacity = commitLogCapacity(facts);
    long largestWrite =
        largest(
            members,
            member ->
                (long)
                    Math.max(0, member.metrics().get(DiagnosticMetric.LARGEST_PROPOSAL).orElse(0)));
    var log =
        CommitLog.estimate(
                metric ->
                    members.stream().mapToDouble(member -> member.metrics().get(metric).orElse(0)),
                (double) largestWrite)
            .retained(1, capacity);
    List<Recommendation> recommendations = new ArrayList<>();
    long neededHeap =
        Math.max(data.recommendedHeapBytes() + log.recommendedHeapBytes(), forecastHeap(facts));
    recommendations.addAll(memory(facts, neededHeap, heapMebibytes));
    recommendations.addAll(volumes(facts, data));
    recommendations.add(initLimit(members));
    return new SizingReport(
        facts.namespace(),
        facts.name(),
        data.znodes(),
        data.bytes(),
        data.watches(),
        data.heapBytes(),
        log.heapBytes(),
        new CommitLog(capacity, largestWrite).heapBytes(),
        List.copyOf(recommendations));
  }

  private static long commitLogCapacity(ClusterFacts facts) {
    return CommitLog.capacity(
        Objects.requireNonNullElse(facts.resource().getSpec().config(), Map.of()));
  }

  private static long largest(List<MemberSize> members, ToLongFunction<MemberSize> value) {
    return members.stream().mapToLong(value).max().orElseThrow();
  }

  /** Only the operator knows how fast the data grows. */
  private static long forecastHeap(ClusterFacts facts) {
    return MEBIBYTE
        * facts.problems().stream()
            .filter(problem -> "HeapFilling".equals(problem.rule()))
            .mapToLong(problem -> HeapForecast.recommendedHeapMebibytes(problem.message()))
            .max()
            .orElse(0);
  }

  /** Names the field from which the heap size comes, and a limit that must grow with it. */
  private static List<Recommendation> memory(ClusterFacts facts, long needed, long heapMebibytes) {
    boolean isEnough = heapMebibytes * MEBIBYTE >= needed;
    var memory = isEnough ? null : DataSize.memoryGibibytesForHeap((double) needed) + "Gi";
    var spec = facts.resource().getSpec();
    if (spec.jvm() == null || spec.jvm().heap() == null) {
      return List.of(
          new Recommendation(MEMORY_LIMIT, "heap of %dMi".formatted(heapMebibytes), memory));
    }
    var heap =
        new Recommendation(
            "spec.jvm.heap",
            heapMebibytes + "Mi",
            isEnough ? null : Math.ceilDiv(needed, MEBIBYTE) + "Mi");
    var limit =
        Optional.ofNullable(spec.pod())
            .map(pod -> pod.resources())
            .map(resources -> resources.getLimits())
            .map(limits -> limits.get("memory"));
    boolean isLimitTooLow =
        limit
            .flatMap(QuantityParser::parse)
            .filter(bytes -> bytes.doubleValue() * DataSize.DEFAULT_HEAP_SHARE < needed)
            .isPresent();
    return isLimitTooLow && !isEnough
        ? List.of(heap, new Recommendation(MEMORY_LIMIT, limit.get().toString(), memory))
        : List.of(heap);
  }

  private static List<Recommendation> volumes(ClusterFacts facts, DataSize data) {
    List<Recommendation> volumes = new ArrayList<>();
    double snapshots = (double) SNAPSHOTS_ON_DISK * data.snapshotBytes();
    smallestCapacity(facts, VolumeSizes::data)
        .ifPresent(capacity ->
            volumes.add(
                volume("data", capacity, Math.max(snapshots, used(facts, LiveMember::data)))));
    smallestCapacity(facts, VolumeSizes::log)
        .ifPresent(capacity -> volumes.add(volume("log", capacity, used(facts, LiveMember::log))));
    return volumes;
  }

  private static OptionalDouble smallestCapacity(
      ClusterFacts facts, Function<VolumeSizes, OptionalDouble> volume) {
    return facts.volumes().values().stream().flatMapToDouble(v -> volume.apply(v).stream()).min();
  }

  private static double used(ClusterFacts facts, Function<LiveMember, OptionalDouble> volume) {
    return facts.live().values().stream()
        .flatMap(member -> member.ifKnown().stream())
        .flatMapToDouble(member -> volume.apply(member).stream())
        .max()
        .orElse(0);
  }

  private static Recommendation volume(String name, double capacity, double expectedUse) {
    double needed = DISK_HEADROOM_FACTOR * expectedUse;
    return new Recommendation(
        "spec.storage.%s.size".formatted(name),
        capacity % GIBIBYTE == 0
            ? (long) (capacity / GIBIBYTE) + "Gi"
            : (long) (capacity / MEBIBYTE) + "Mi",
        capacity >= needed ? null : (long) Math.ceil(needed / GIBIBYTE) + "Gi");
  }

  private static Recommendation initLimit(List<MemberSize> members) {
    long current = members.stream().mapToLong(MemberSize::initLimit).min().orElseThrow();
    long needed =
        DataTimes.of(members.stream().map(MemberSize::server).toList())
            .orElseThrow()
            .recommendedInitLimit(members.getFirst().tickMillis());
    return new Recommendation(
        "spec.config.initLimit",
        Long.toString(current),
        current >= needed ? null : Long.toString(needed));
  }
}
