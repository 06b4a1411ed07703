package dev.quorate.tenant.credential.revocation;

import java.util.Set;

/**
 * The logins that the members of an ensemble deny. The operator writes one znode, an access record,
 * for each login in the record of revocations. Those znodes remain if the record loses an entry.
 *
 * @param fingerprints the hashes of the logins that have an access record
 * @param applied the record of revocations from which the access records were last updated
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

  /**
   * Returns whether the members deny a login whose revocation the record has lost, for example with
   * a deleted Secret. Only the operator writes denials, and only from the record, so a denial that
   * {@code applied} did not ask for comes from a lost entry. It no longer counts once {@code
   * current} has a newer readmission, which makes the login usable again.
   */
  public boolean deniesUnrecorded(String login, Revocations current) {
    var fingerprint = Revocation.fingerprint(login);
    if (!fingerprints.contains(fingerprint)) {
      return false;
    }
    boolean wasRecorded = applied.deniedSince().containsKey(fingerprint);
    boolean isReadmittedSince =
        current.readmittedAt().getOrDefault(fingerprint, 0L)
            > applied.readmittedAt().getOrDefault(fingerprint, 0L);
    return !wasRecorded && !isReadmittedSince;
  }
}
