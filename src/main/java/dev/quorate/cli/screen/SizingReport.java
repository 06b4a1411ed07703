package dev.quorate.cli.screen;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.quorate.api.PodSettingsSpec;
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
import dev.quorate.model.kubernetes.ResourceNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  private static final String OBSERVER_LIMIT = "spec.observers.pod.resources.limits.memory";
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
    long capacity = CommitLog.capacity(ClusterFacts.configOf(facts.resource()));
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

  /** Names the field from which the heap size comes, and the limits that must grow with it. */
  private static List<Recommendation> memory(ClusterFacts facts, long needed, long heapMebibytes) {
    var spec = facts.resource().getSpec();
    boolean isDerived = spec.jvm() == null || spec.jvm().heap() == null;
    var field = isDerived ? MEMORY_LIMIT : "spec.jvm.heap";
    var current = (isDerived ? "heap of " : "") + heapMebibytes + "Mi";
    if (heapMebibytes * MEBIBYTE >= needed) {
      return List.of(new Recommendation(field, current, null));
    }
    long gibibytes = DataSize.memoryGibibytesForHeap((double) needed);
    double bytes =
        isDerived ? (double) (gibibytes * GIBIBYTE) : needed / DataSize.DEFAULT_HEAP_SHARE;
    List<Recommendation> rows = new ArrayList<>();
    if (isDerived) {
      rows.add(new Recommendation(field, current, gibibytes + "Gi"));
    } else {
      rows.add(new Recommendation(field, current, Math.ceilDiv(needed, MEBIBYTE) + "Mi"));
      raiseLimit(MEMORY_LIMIT, spec.pod(), bytes).ifPresent(rows::add);
    }
    // Observers always get the voters' heap, even if they have their own limit.
    if (spec.observers() != null) {
      raiseLimit(OBSERVER_LIMIT, spec.observers().pod(), bytes).ifPresent(rows::add);
    }
    return List.copyOf(rows);
  }

  private static Optional<Recommendation> raiseLimit(
      String field, PodSettingsSpec pod, double bytes) {
    return Optional.ofNullable(pod)
        .map(PodSettingsSpec::resources)
        .map(resources -> resources.getLimits())
        .map(limits -> limits.get("memory"))
        .filter(
            limit -> QuantityParser.parse(limit).filter(b -> b.doubleValue() < bytes).isPresent())
        .map(limit -> new Recommendation(field, limit.toString(), wholeGibibytes(bytes)));
  }

  private static String wholeGibibytes(double bytes) {
    return (long) Math.ceil(bytes / GIBIBYTE) + "Gi";
  }

  /** Ignores the PVCs that a scale-down has retained, because no setting changes their size. */
  private static List<Recommendation> volumes(ClusterFacts facts, DataSize data) {
    Map<String, Double> smallest = new LinkedHashMap<>();
    for (var pod : facts.memberNames()) {
      var sizes = facts.volumes().getOrDefault(pod, VolumeSizes.UNKNOWN);
      var storage = storageField(facts, pod);
      sizes.data().ifPresent(size -> smallest.merge(storage + ".data", size, Math::min));
      sizes.log().ifPresent(size -> smallest.merge(storage + ".log", size, Math::min));
    }
    double snapshots = (double) SNAPSHOTS_ON_DISK * data.snapshotBytes();
    double dataUse = Math.max(snapshots, used(facts, LiveMember::data));
    double logUse = used(facts, LiveMember::log);
    return smallest.keySet().stream()
        .map(field -> volume(field, smallest.get(field), field.endsWith(".log") ? logUse : dataUse))
        .toList();
  }

  private static String storageField(ClusterFacts facts, String pod) {
    var observers = facts.resource().getSpec().observers();
    var names = new ResourceNames(facts.namespace(), facts.name(), "");
    boolean hasOwn = observers != null && observers.storage() != null;
    return hasOwn && pod.startsWith(names.observersStatefulSet())
        ? "spec.observers.storage"
        : "spec.storage";
  }

  private static double used(ClusterFacts facts, Function<LiveMember, OptionalDouble> volume) {
    return facts.live().values().stream()
        .flatMap(member -> member.ifKnown().stream())
        .flatMapToDouble(member -> volume.apply(member).stream())
        .max()
        .orElse(0);
  }

  private static Recommendation volume(String field, double capacity, double expectedUse) {
    double needed = DISK_HEADROOM_FACTOR * expectedUse;
    return new Recommendation(
        field + ".size",
        capacity % GIBIBYTE == 0
            ? (long) (capacity / GIBIBYTE) + "Gi"
            : (long) (capacity / MEBIBYTE) + "Mi",
        capacity >= needed ? null : wholeGibibytes(needed));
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
