package dev.quorate.tenant.credential.revocation;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * What the record of revocations knows about a user that was revoked because it left the ensemble.
 * Its Secret may have been deleted first, so its ACL entries are recognized by their names.
 *
 * @param absent whether no user of this name has had credentials since
 * @param saslNames the names that its SASL logins have in ACLs, until a user has them again
 * @param paths the subtrees whose ACLs may still contain its credentials
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Departure(boolean absent, List<String> saslNames, List<String> paths) {
  static final Departure NONE = new Departure(false, List.of(), List.of());

  public Departure {
    saslNames = saslNames.stream().distinct().toList();
    paths = paths.stream().distinct().toList();
  }

  /** Counts what remains of the departure. Of two copies of a revocation, the smaller is newer. */
  int size() {
    return (absent ? 1 : 0) + saslNames.size() + paths.size();
  }
}
