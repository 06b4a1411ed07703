package dev.quorate.cli.tree;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Keeps the first few of the scanned znodes that match a filter, ordered by rank and path. */
public final class ZnodeSelection {
  private final Predicate<ScannedZnode> filter;
  private final NavigableSet<ScannedZnode> kept;
  private final int limit;
  private long scanned;
  private long matches;

  public ZnodeSelection(
      Predicate<ScannedZnode> filter, ToLongFunction<ScannedZnode> rank, int limit) {
    this.filter = filter;
    this.kept = new TreeSet<>(Comparator.comparingLong(rank).thenComparing(ScannedZnode::path));
    this.limit = limit;
  }

  /**
   * Tests paths against a pattern with * and ?. Without a slash, it applies to the znode's name.
   */
  public static Predicate<String> glob(String pattern) {
    var parts = pattern.split("\\*", -1);
    var regex = new StringBuilder();
    for (int i = 0; i < parts.length; i++) {
      var part =
          Pattern.quote(parts[i]).replace("?", "\\E.\\Q") + (i == parts.length - 1 ? "\\z" : "");
      // Atomic groups keep a pattern with many stars from backtracking for hours.
      regex.append(i == 0 ? part : "(?>.*?" + part + ")");
    }
    var matches = Pattern.compile(regex.toString(), Pattern.DOTALL).asMatchPredicate();
    return pattern.contains("/")
        ? matches
        : path -> matches.test(path.substring(path.lastIndexOf('/') + 1));
  }

  public void offer(ScannedZnode znode) {
    scanned++;
    if (filter.test(znode)) {
      matches++;
      kept.add(znode);
      if (kept.size() > limit) {
        kept.pollLast();
      }
    }
  }

  public List<ScannedZnode> znodes() {
    return List.copyOf(kept);
  }

  public long scanned() {
    return scanned;
  }

  public boolean isTruncated() {
    return matches > limit;
  }
}
