package dev.quorate.prometheus;

import dev.quorate.scenario.load.WritePause;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the critical alerts of one ensemble with what its clients experienced during one fault
 * or planned operation.
 */
public record AlertVerdict(List<WritePause> pauses, List<Alert> alerts) {
  /** A pause of this length must page. */
  public static final Duration OUTAGE = Duration.ofMinutes(1);

  /** Counted from the last acknowledged write. */
  public static final Duration TIME_TO_FIRE = Duration.ofMinutes(2);

  public static final Duration TIME_TO_RESOLVE = Duration.ofMinutes(10);

  /** A period in which a critical alert fired. */
  public record Alert(String name, Instant firstSeen, Instant lastSeen) {
    /** Other alerts do not count as the page for an outage, because they depend on its cause. */
    public boolean reportsOutage() {
      return name.equals("ZookeeperNoQuorum") || name.equals("ZookeeperQuorumUnknown");
    }
  }

  /** Returns the outages that did not page in time, and the alerts that resolved too late. */
  public List<String> violationsOfFault(Instant repairedAt) {
    return Stream.concat(
            pauses.stream()
                .filter(pause -> pause.duration().compareTo(OUTAGE) >= 0 && !hasPaged(pause))
                .map(pause -> "no page within two minutes for " + pause),
            alerts.stream()
                .filter(alert -> alert.lastSeen().isAfter(repairedAt.plus(TIME_TO_RESOLVE)))
                .map(alert -> "not resolved within ten minutes: " + alert))
        .toList();
  }

  /** Returns every alert, because a planned operation must raise none. */
  public List<String> violationsOfPlannedOperation() {
    return alerts.stream().map(alert -> "false alarm: " + alert).toList();
  }

  private boolean hasPaged(WritePause pause) {
    return alerts.stream()
        .filter(Alert::reportsOutage)
        .anyMatch(alert ->
            alert.lastSeen().isAfter(pause.start())
                && !alert.firstSeen().isAfter(pause.start().plus(TIME_TO_FIRE)));
  }

  public WritePause longestPause() {
    return pauses.stream().max(Comparator.comparing(WritePause::duration)).orElseThrow();
  }

  /**
   * Describes the longest pause, and when each alert fired, counted from the start of that pause.
   */
  public String describe() {
    var pause = longestPause();
    return "%d s | %s"
        .formatted(
            pause.duration().toSeconds(),
            alerts.isEmpty()
                ? "none"
                : alerts.stream()
                    .map(alert ->
                        "%s %d-%d s"
                            .formatted(
                                alert.name(),
                                pause.start().until(alert.firstSeen()).toSeconds(),
                                pause.start().until(alert.lastSeen()).toSeconds()))
                    .collect(Collectors.joining(", ")));
  }
}
