package dev.quorate.model.spec;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The maintenance windows of an ensemble, during which the operator may disrupt members to apply a
 * change. An empty list allows disruptions at any time.
 */
public record MaintenanceWindows(List<MaintenanceWindow> windows) {
  public static final MaintenanceWindows ALWAYS = new MaintenanceWindows(List.of());

  public MaintenanceWindows {
    windows = List.copyOf(windows);
  }

  /** Returns whether any window is open, or no window is defined. */
  public boolean isOpen(Instant now) {
    return windows.isEmpty() || windows.stream().anyMatch(window -> window.isOpen(now));
  }

  /**
   * Returns the next opening of any window, in that window's time zone, or empty if no window will
   * open.
   */
  public Optional<ZonedDateTime> nextOpening(Instant now) {
    return windows.stream()
        .flatMap(window -> window.nextOpening(now).stream())
        .min(Comparator.comparing(ZonedDateTime::toInstant));
  }
}
