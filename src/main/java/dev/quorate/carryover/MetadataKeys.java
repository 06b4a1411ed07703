package dev.quorate.carryover;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The keys of a source's pod labels and annotations that members do not get. */
public final class MetadataKeys {
  private static final Predicate<String> RESERVED_KEY =
      Pattern.compile(
              "(zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|app\\.kubernetes\\.io/(name|managed-by|component)")
          .asMatchPredicate();

  /** Keys that describe the chart or the old pods' configuration, and would be wrong on members. */
  private static final Predicate<String> OUTDATED_KEY =
      Pattern.compile(
              "(helm\\.sh/)?chart|heritage|app\\.kubernetes\\.io/version|checksum/.*|prometheus\\.io/.*")
          .asMatchPredicate();

  /** Matches the keys that are not carried over. */
  public static final Predicate<String> OMITTED = RESERVED_KEY.or(OUTDATED_KEY);

  private MetadataKeys() {}
}
