package dev.quorate.tenant.credential.revocation;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.quorate.model.PasswordDigest;
import dev.quorate.tenant.credential.UserIdentity;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The entry of one user name in the record of revocations, stored as JSON. It identifies revoked
 * credentials by their fingerprints (short hashes).
 *
 * <p>A revocation is recorded as pending ({@link #next}), gets the credentials that it ends ({@code
 * plus}), and is {@link #confirmed} once they no longer have access. If its cause is that the user
 * was deleted or moved to a different ensemble, the entry is also marked as {@link #departed}.
 * Passwords and certificate subjects stay revoked, but a SASL name can be made usable again ({@link
 * #readmit}).
 *
 * @param subjectSuffix what distinguishes the certificates and Secrets issued after the last
 *     revocation
 * @param revokedAt the time of the last revocation, in milliseconds since the epoch
 * @param request the fingerprint of the text that identifies the request for the last revocation
 * @param logins the fingerprints of the revoked passwords and certificate subjects, newest first
 * @param principals the fingerprints of the Kerberos principals that have not been readmitted since
 * @param departure absent from the JSON unless the user has left the ensemble
 * @param pending whether the last revocation has yet to take effect
 * @param readmitted the fingerprints of the SASL names that became usable again, each with the time
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Revocation(
    String subjectSuffix,
    long revokedAt,
    String request,
    List<String> logins,
    List<String> principals,
    Departure departure,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean pending,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Long> readmitted) {
  /** Stands for an absent entry, or one of an earlier release, which has only the user's name. */
  public static final Revocation UNKNOWN =
      new Revocation("", 0, "", List.of(), List.of(), Departure.NONE, false, null);

  private static final int MAX_LOGINS = 100;
  private static final Pattern FINGERPRINT = Pattern.compile("[A-Za-z0-9+/]{16}");

  /** Limits what an entry keeps from earlier departures of users with this name. */
  private static final int MAX_DEPARTURE_ITEMS = 20;

  /**
   * Orders two versions of an entry. Between two revocations, an entry only loses principals and
   * parts of its departure, and stops being pending. If the times are equal, the version with more
   * of those items is therefore older, and after that the pending one.
   */
  private static final Comparator<Revocation> OLDEST_FIRST =
      Comparator.comparingLong(Revocation::revokedAt)
          .thenComparingInt(entry -> -entry.principals().size() - entry.departure().size())
          .thenComparing(entry -> !entry.pending());

  public Revocation {
    Objects.requireNonNull(subjectSuffix);
    logins = logins.stream().distinct().toList();
    principals = principals.stream().distinct().toList();
    departure = Objects.requireNonNullElse(departure, Departure.NONE);
    readmitted =
        Collections.unmodifiableSortedMap(
            new TreeMap<>(Objects.requireNonNullElse(readmitted, Map.<String, Long>of())));
  }

  /** Returns the first 16 Base64 characters of the SHA-1 hash of a colon and the text. */
  static String fingerprint(String text) {
    var hash = PasswordDigest.of("", text).substring(":".length());
    return hash.substring(0, 16);
  }

  /**
   * Returns whether the last revocation was recorded for this request: a value of the annotation
   * {@code revoke-at}, or the text that identifies a departure.
   */
  public boolean wasRecordedFor(String annotation) {
    return fingerprint(annotation).equals(request);
  }

  /** Returns the entry for a further revocation. */
  public Revocation next(String suffix, Instant time, String annotation) {
    long nextTime = Math.max(revokedAt + 1, time.toEpochMilli());
    return new Revocation(
        suffix,
        nextTime,
        fingerprint(annotation),
        logins,
        principals,
        departure,
        /* pending= */ true,
        readmitted);
  }

  /** Adds logins in the form {@code scheme:id}. A SASL login stands for a Kerberos principal. */
  public Revocation plus(List<String> revoked) {
    return with(
        prepend(revoked.stream().filter(login -> !UserIdentity.isSasl(login)), logins),
        prepend(revoked.stream().filter(UserIdentity::isSasl), principals));
  }

  /** Adds the passwords and certificate subjects that the user has had. */
  public Revocation plus(IssuedUser issued) {
    return with(Stream.concat(issued.logins().stream(), logins.stream()).toList(), principals);
  }

  private static List<String> prepend(Stream<String> revoked, List<String> known) {
    var added = revoked.map(Revocation::fingerprint).filter(each -> !known.contains(each));
    return Stream.concat(added, known.stream()).toList();
  }

  /** Records that the user has left the ensemble. */
  public Revocation departed(List<String> saslNames, List<String> paths) {
    return with(
        new Departure(
            /* absent= */ true,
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

  /** Records that the last revocation is in effect. */
  Revocation confirmed() {
    return new Revocation(
        subjectSuffix,
        revokedAt,
        request,
        logins,
        principals,
        departure,
        /* pending= */ false,
        readmitted);
  }

  /** Records that the name is no longer absent: a user with this name has credentials again. */
  Revocation withPresentUser() {
    return with(new Departure(/* absent= */ false, departure.saslNames(), departure.paths()));
  }

  /** Returns the fingerprints of the logins that the members must deny. */
  Stream<String> deniedFingerprints() {
    var saslNames =
        departure.saslNames().stream().map(UserIdentity::saslLogin).map(Revocation::fingerprint);
    // A damaged fingerprint would not be the name of a znode.
    return Stream.concat(Stream.concat(logins.stream(), principals.stream()), saslNames)
        .filter(FINGERPRINT.asMatchPredicate());
  }

  /** Makes a SASL name usable again. */
  Revocation readmit(String login, Instant time) {
    var fingerprint = fingerprint(login);
    var otherNames =
        departure.saslNames().stream().filter(name -> !UserIdentity.saslLogin(name).equals(login));
    return with(logins, principals.stream().filter(Predicate.not(fingerprint::equals)).toList())
        .with(new Departure(departure.absent(), otherNames.toList(), departure.paths()))
        .withReadmitted(Map.of(fingerprint, Math.max(revokedAt, time.toEpochMilli())));
  }

  private Revocation withReadmitted(Map<String, Long> added) {
    var all = new TreeMap<>(readmitted);
    added.forEach((fingerprint, time) -> all.merge(fingerprint, time, Math::max));
    return new Revocation(
        subjectSuffix, revokedAt, request, logins, principals, departure, pending, all);
  }

  /** Returns the newer entry, with the newest logins of both. */
  Revocation merge(Revocation other) {
    if (OLDEST_FIRST.compare(this, other) < 0) {
      return other.merge(this);
    }
    var all = Stream.concat(logins.stream(), other.logins.stream()).distinct();
    return with(all.limit(MAX_LOGINS).toList(), principals).withReadmitted(other.readmitted);
  }

  private Revocation with(List<String> newLogins, List<String> newPrincipals) {
    return new Revocation(
        subjectSuffix,
        revokedAt,
        request,
        newLogins,
        newPrincipals,
        departure,
        pending,
        readmitted);
  }

  private Revocation with(Departure next) {
    return new Revocation(
        subjectSuffix, revokedAt, request, logins, principals, next, pending, readmitted);
  }
}
