package dev.quorate.tenant.credential.revocation;

import java.util.Set;

/**
 * The logins that the members of an ensemble deny.
 *
 * @param fingerprints those that have an access record, also if the record of revocations lacks
 *     them
 * @param applied the record of revocations that the access records follow
 */
public record Denials(Set<String> fingerprints, Revocations applied) {
  public Denials {
    fingerprints = Set.copyOf(fingerprints);
  }

  public boolean denies(String login) {
    return fingerprints.contains(Revocation.fingerprint(login));
  }

  /** Returns whether the members deny all logins of the entry. */
  public boolean covers(Revocation entry) {
    return entry.deniedFingerprints().allMatch(fingerprints::contains);
  }

  /** Returns whether the members deny a login whose revocation the record has lost. */
  public boolean deniesUnrecorded(String login, Revocations current) {
    var fingerprint = Revocation.fingerprint(login);
    return fingerprints.contains(fingerprint)
        && !applied.deniedSince().containsKey(fingerprint)
        && current.readmittedAt().getOrDefault(fingerprint, 0L)
            <= applied.readmittedAt().getOrDefault(fingerprint, 0L);
  }
}
