package dev.quorate.cli.console;

import dev.quorate.cli.cluster.RequestCount;
import dev.quorate.ensemble.state.Probed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The request rate and latency of each member of one ensemble in the last minutes, for the web
 * console's plots. It covers only the time in which the console polled the members.
 */
final class RequestHistory {
  private static final Duration RETENTION = Duration.ofMinutes(10);

  /**
   * The values between two polls.
   *
   * @param perSecond the requests per second; empty if unknown
   * @param millis the average latency; empty if there were no requests
   */
  record Point(Instant time, OptionalDouble perSecond, OptionalDouble millis) {}

  private final Map<String, RequestCount> lastCounts = new TreeMap<>();
  private final SortedMap<String, Deque<Point>> points = new TreeMap<>();
  private int pollCount;

  /** Records one poll of all members. */
  synchronized void add(Instant time, Map<String, Probed<RequestCount>> counts) {
    pollCount++;
    lastCounts.keySet().retainAll(counts.keySet());
    counts.forEach((pod, probed) -> {
      var earlier = lastCounts.get(pod);
      var current = probed.ifKnown();
      current.ifPresentOrElse(count -> lastCounts.put(pod, count), () -> lastCounts.remove(pod));
      if (earlier != null && current.isPresent()) {
        var count = current.get();
        var point = new Point(time, count.perSecond(earlier), count.averageLatency(earlier));
        points.computeIfAbsent(pod, _ -> new ArrayDeque<>()).add(point);
      }
    });
    points.forEach((pod, memberPoints) -> {
      if (!lastCounts.containsKey(pod) && memberPoints.getLast().perSecond().isPresent()) {
        memberPoints.add(new Point(time, OptionalDouble.empty(), OptionalDouble.empty()));
      }
      memberPoints.removeIf(p -> p.time().plus(RETENTION).isBefore(time));
    });
    points.values().removeIf(Deque::isEmpty);
  }

  /** Returns the explanation to show if there are no points. */
  synchronized String emptyMessage() {
    return pollCount < 2
        ? "Collecting data. The first values appear after a few seconds."
        : "No data, because no member is responding.";
  }

  /** Returns the points of each member, oldest first. */
  synchronized SortedMap<String, List<Point>> points() {
    SortedMap<String, List<Point>> copy = new TreeMap<>();
    points.forEach((pod, memberPoints) -> copy.put(pod, new ArrayList<>(memberPoints)));
    return copy;
  }
}
