package dev.quorate.validation.subject;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Users of an ensemble whom a change of its encryption could lock out.
 *
 * @param byCertificate as {@code namespace/name}
 * @param byPassword the same
 * @param unknown why there may be more users than these; empty if the lists are complete
 */
public record LoggedIn(
    SortedSet<String> byCertificate, SortedSet<String> byPassword, Optional<String> unknown) {
  public static final LoggedIn NOBODY =
      new LoggedIn(Collections.emptySortedSet(), Collections.emptySortedSet());

  public LoggedIn {
    byCertificate = Collections.unmodifiableSortedSet(new TreeSet<>(byCertificate));
    byPassword = Collections.unmodifiableSortedSet(new TreeSet<>(byPassword));
  }

  /** Complete lists. */
  public LoggedIn(SortedSet<String> byCertificate, SortedSet<String> byPassword) {
    this(byCertificate, byPassword, Optional.empty());
  }
}
