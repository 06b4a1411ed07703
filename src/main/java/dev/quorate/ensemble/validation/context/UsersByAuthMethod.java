package dev.quorate.ensemble.validation.context;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The ZookeeperUsers of an ensemble, by authentication method. Validation uses them to reject a TLS
 * or SASL change that would lock users out.
 *
 * @param byCertificate the users that authenticate with a certificate, as {@code namespace/name}
 * @param byPassword the users that authenticate with a password, as {@code namespace/name}
 * @param bySasl the users that log in with SASL, as {@code namespace/name}
 * @param incompleteReason why there may be more users than these; empty if the lists are complete
 */
public record UsersByAuthMethod(
    SortedSet<String> byCertificate,
    SortedSet<String> byPassword,
    SortedSet<String> bySasl,
    Optional<String> incompleteReason) {
  public static final UsersByAuthMethod NONE =
      new UsersByAuthMethod(Collections.emptySortedSet(), Collections.emptySortedSet());

  public UsersByAuthMethod {
    byCertificate = Collections.unmodifiableSortedSet(new TreeSet<>(byCertificate));
    byPassword = Collections.unmodifiableSortedSet(new TreeSet<>(byPassword));
  }

  /** Creates an instance without SASL users, whose lists are complete. */
  public UsersByAuthMethod(SortedSet<String> byCertificate, SortedSet<String> byPassword) {
    this(byCertificate, byPassword, Collections.emptySortedSet(), Optional.empty());
  }
}
