package dev.quorate.model.quorum;

import dev.quorate.model.kubernetes.RecordKeys;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the operator must remember about single members across its restarts. Each map is a key of
 * the membership ConfigMap, with one line {@code ID=VALUE} for each member.
 */
public record MemberRecords(Quarantine quarantine, Spread spread, JoinQueue joinQueue) {
  public static final MemberRecords NONE = parse(Map.of());

  /**
   * The members that reject client sessions, because their data differs from that of the majority.
   *
   * @param volumeUids the volume with the divergent data; the start script reads these lines
   * @param releasedPodUids the pods whose data has been cleared, and that reject sessions until
   *     they restart
   */
  public record Quarantine(
      Map<MemberId, String> volumeUids, Map<MemberId, String> releasedPodUids) {
    public boolean isDivergent(MemberId id) {
      return volumeUids.containsKey(id);
    }

    public boolean mayRejectSessions(MemberId id) {
      return isDivergent(id) || releasedPodUids.containsKey(id);
    }
  }

  /**
   * The best placement that the voters have had, and the last attempt to return to it. All maps are
   * empty if a majority has always been on one node.
   *
   * @param nodes the node of each voter in that placement
   * @param volumeUids the volume of each voter in that placement
   * @param attemptPodUid the pod that the attempt restarts; at most one entry
   * @param attemptNodes the node of each voter before the attempt
   */
  public record Spread(
      Map<MemberId, String> nodes,
      Map<MemberId, String> volumeUids,
      Map<MemberId, String> attemptPodUid,
      Map<MemberId, String> attemptNodes) {}

  public MemberRecords with(JoinQueue queue) {
    return new MemberRecords(quarantine, spread, queue);
  }

  /** Reads the data of the membership ConfigMap. */
  public static MemberRecords parse(Map<String, String> data) {
    return new MemberRecords(
        new Quarantine(
            read(data, RecordKeys.QUARANTINE), read(data, RecordKeys.QUARANTINE_RELEASED)),
        new Spread(
            read(data, RecordKeys.SPREAD_NODES),
            read(data, RecordKeys.SPREAD_VOLUMES),
            read(data, RecordKeys.SPREAD_ATTEMPT_POD),
            read(data, RecordKeys.SPREAD_ATTEMPT_NODES)),
        new JoinQueue(read(data, RecordKeys.JOIN_WAITING), read(data, RecordKeys.JOIN_STARTED)));
  }

  private static Map<MemberId, String> read(Map<String, String> data, String key) {
    Map<MemberId, String> values = new TreeMap<>();
    for (String line : data.getOrDefault(key, "").lines().toList()) {
      String[] parts = line.split("=", 2);
      int id = parts.length == 2 && parts[0].matches("\\d{1,3}") ? Integer.parseInt(parts[0]) : -1;
      if (id >= MemberId.MIN_VALUE && id <= MemberId.MAX_VALUE) {
        values.put(new MemberId(id), parts[1]);
      }
    }
    return Collections.unmodifiableMap(values);
  }

  /** Returns the keys for the membership ConfigMap, without the empty ones. */
  public Map<String, String> toData() {
    Map<String, String> data = new TreeMap<>();
    write(data, RecordKeys.QUARANTINE, quarantine.volumeUids());
    write(data, RecordKeys.QUARANTINE_RELEASED, quarantine.releasedPodUids());
    write(data, RecordKeys.SPREAD_NODES, spread.nodes());
    write(data, RecordKeys.SPREAD_VOLUMES, spread.volumeUids());
    write(data, RecordKeys.SPREAD_ATTEMPT_POD, spread.attemptPodUid());
    write(data, RecordKeys.SPREAD_ATTEMPT_NODES, spread.attemptNodes());
    write(data, RecordKeys.JOIN_WAITING, joinQueue.waitingPods());
    write(data, RecordKeys.JOIN_STARTED, joinQueue.startTimes());
    return data;
  }

  private static void write(Map<String, String> data, String key, Map<MemberId, String> values) {
    new TreeMap<>(values)
        .forEach((id, value) -> data.merge(key, id + "=" + value + "\n", String::concat));
  }
}
