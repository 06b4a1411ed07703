package dev.quorate.cli.tree;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the subtrees that a {@link TreeScan} could not read, and keeps a few of their paths. */
public final class ScanGaps {
  private static final int MAX_PATHS = 5;

  enum Cause {
    DENIED("Subtrees hidden by ACLs: %d (%s). To see them, add --superuser."),
    TOO_WIDE(
        "Znodes with too many children to list safely: %d (%s). Their children were only counted.");

    private final String message;

    Cause(String message) {
      this.message = message;
    }
  }

  private final Map<Cause, Integer> counts = new EnumMap<>(Cause.class);
  private final Map<Cause, List<String>> paths = new EnumMap<>(Cause.class);

  void add(Cause cause, String path) {
    int count = counts.merge(cause, 1, Integer::sum);
    if (count <= MAX_PATHS + 1) {
      paths.computeIfAbsent(cause, _ -> new ArrayList<>()).add(count > MAX_PATHS ? "…" : path);
    }
  }

  /** Returns one message for each cause. */
  public List<String> messages() {
    return counts.keySet().stream()
        .map(c -> c.message.formatted(counts.get(c), String.join(", ", paths.get(c))))
        .toList();
  }
}
