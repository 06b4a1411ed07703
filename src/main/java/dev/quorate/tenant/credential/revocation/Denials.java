package dev.quorate.tenant.credential.revocation;

import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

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

  /**
   * Makes the access records follow the record of revocations. That record may be incomplete or an
   * older copy, so only a readmission that is newer than a denial removes it.
   *
   * @param existing the fingerprints that have an access record
   */
  public static Denials apply(Revocations record, AccessRecords records, Set<String> existing)
      throws RequestFailedException {
    var revoked = record.deniedSince();
    var missing = new TreeMap<>(revoked);
    missing.keySet().removeIf(existing::contains);
    records.denyAll(missing);
    var denied = new HashSet<>(existing);
    denied.addAll(missing.keySet());
    for (var readmission : record.readmittedAt().entrySet()) {
      var fingerprint = readmission.getKey();
      if (!existing.contains(fingerprint)) {
        continue;
      }
      long since = records.deniedSince(fingerprint);
      var again = revoked.get(fingerprint);
      if (again == null && since <= readmission.getValue()) {
        records.readmit(fingerprint);
        denied.remove(fingerprint);
      } else if (again != null && since < again) {
        records.deny(fingerprint, again);
      }
    }
    return new Denials(denied, record);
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
