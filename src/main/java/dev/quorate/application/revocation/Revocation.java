package dev.quorate.application.revocation;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.quorate.application.tree.UserIdentity;
import dev.quorate.model.PasswordDigest;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The revoked credentials of one ZookeeperUser. The record of revocations stores this as JSON.
 *
 * @param subjectSuffix what distinguishes the certificates and Secrets issued after the last
 *     revocation
 * @param revokedAt the time of the last revocation, in milliseconds since the epoch
 * @param request the fingerprint of the annotation that requested it
 * @param logins the fingerprints of the revoked passwords and certificate subjects, newest first
 * @param principals the fingerprints of the Kerberos principals that have not been rotated since
 * @param departure absent from the JSON unless the user has left the ensemble
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Revocation(
    String subjectSuffix,
    long revokedAt,
    String request,
    List<String> logins,
    List<String> principals,
    Departure departure) {
  /**
   * Stands for an entry that is absent, or that has only the user's name, as in earlier releases.
   */
  public static final Revocation UNKNOWN =
      new Revocation("", 0, "", List.of(), List.of(), Departure.NONE);

  /** Limits what an entry keeps from earlier departures of users with this name. */
  private static final int MAX_DEPARTURE_ITEMS = 20;

  /** Between two revocations, principals are only released, and a departure only shrinks. */
  private static final Comparator<Revocation> OLDEST_FIRST =
      Comparator.comparingLong(Revocation::revokedAt)
          .thenComparingInt(entry -> -entry.principals().size() - entry.departure().size());

  public Revocation {
    Objects.requireNonNull(subjectSuffix);
    logins = logins.stream().distinct().toList();
    principals = principals.stream().distinct().toList();
    departure = Objects.requireNonNullElse(departure, Departure.NONE);
  }

  static String fingerprint(String text) {
    return PasswordDigest.of("", text).substring(1, 17);
  }

  public boolean answers(String annotation) {
    return fingerprint(annotation).equals(request);
  }

  /** Returns the entry for a further revocation. */
  public Revocation next(String suffix, Instant time, String annotation) {
    long nextTime = Math.max(revokedAt + 1, time.toEpochMilli());
    return new Revocation(suffix, nextTime, fingerprint(annotation), logins, principals, departure);
  }

  /** Adds logins in the form {@code scheme:id}. A SASL login stands for a Kerberos principal. */
  public Revocation plus(List<String> revoked) {
    return with(
        prepend(revoked.stream().filter(login -> !UserIdentity.isSasl(login)), logins),
        prepend(revoked.stream().filter(UserIdentity::isSasl), principals));
  }

  private static List<String> prepend(Stream<String> revoked, List<String> known) {
    var added = revoked.map(Revocation::fingerprint).filter(each -> !known.contains(each));
    return Stream.concat(added, known.stream()).toList();
  }

  /** Records that the user has left the ensemble. */
  public Revocation departed(List<String> saslNames, List<String> paths) {
    return with(
        new Departure(
            true,
            Stream.concat(saslNames.stream(), departure.saslNames().stream())
                .limit(MAX_DEPARTURE_ITEMS)
                .toList(),
            Stream.concat(paths.stream(), departure.paths().stream())
                .limit(paths.size() + MAX_DEPARTURE_ITEMS)
                .toList()));
  }

  /** Records that the ACLs of all subtrees of the departed user have been updated. */
  public Revocation withoutPaths() {
    return with(new Departure(departure.absent(), departure.saslNames(), List.of()));
  }

  /** Removes what no longer applies, because a user has credentials with these logins. */
  Revocation withUser(boolean hasSameName, Set<String> userLogins) {
    var unused =
        departure.saslNames().stream()
            .filter(name -> !userLogins.contains(UserIdentity.saslLogin(name)));
    return with(
        new Departure(departure.absent() && !hasSameName, unused.toList(), departure.paths()));
  }

  Revocation withoutPrincipal(String login) {
    return with(
        logins, principals.stream().filter(Predicate.not(fingerprint(login)::equals)).toList());
  }

  /** Returns the newer entry, with the newest logins of both. */
  Revocation merge(Revocation other, int maxLogins) {
    if (OLDEST_FIRST.compare(this, other) < 0) {
      return other.merge(this, maxLogins);
    }
    var all = Stream.concat(logins.stream(), other.logins.stream()).distinct();
    return with(all.limit(maxLogins).toList(), principals);
  }

  private Revocation with(List<String> newLogins, List<String> newPrincipals) {
    return new Revocation(subjectSuffix, revokedAt, request, newLogins, newPrincipals, departure);
  }

  private Revocation with(Departure next) {
    return new Revocation(subjectSuffix, revokedAt, request, logins, principals, next);
  }
}
