package dev.quorate.tenant.credential.revocation;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a revocation needs to know about a user whose Secret, ZookeeperZnodes or annotations are
 * gone. The Secret {@code issued-users} stores this as JSON.
 *
 * @param uid the UID of the ZookeeperUser
 * @param revokeIn the UID of the ZookeeperCluster in which the absence of the user revokes it;
 *     empty if the user has a finalizer for that, or {@code whenDeleted: Keep}
 * @param logins the fingerprints of its passwords and certificate subjects, the newest first
 * @param paths the subtrees that have had it in their ACLs, the latest first
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record IssuedUser(String uid, String revokeIn, List<String> logins, List<String> paths) {
  static final IssuedUser NONE = new IssuedUser("", "", List.of(), List.of());

  private static final ObjectMapper JSON = new ObjectMapper();

  /** More than a user can have in ACLs. */
  private static final int MAX_LOGINS = 30;

  public IssuedUser {
    Objects.requireNonNull(uid);
    Objects.requireNonNull(revokeIn);
    logins = logins.stream().distinct().limit(MAX_LOGINS).toList();
    paths = List.copyOf(paths);
  }

  /** Returns an entry without a UID if the text is empty or damaged. */
  public static IssuedUser parse(String text) {
    try {
      return text.startsWith("{") ? JSON.readValue(text, IssuedUser.class) : NONE;
    } catch (JsonProcessingException _) {
      // The user's next reconciliation replaces a damaged entry.
      return NONE;
    }
  }

  public String toJson() {
    return JSON.valueToTree(this).toString();
  }

  /**
   * Returns whether this ensemble revokes the user once it no longer exists. A restored or
   * recreated ZookeeperCluster has a new UID and does not, because its users may be restored later.
   */
  public boolean isRevokedByAbsenceFrom(CachedEnsemble cached) {
    return revokeIn.equals(cached.ensemble().owner().uid());
  }

  /** Adds logins in the form {@code scheme:id}. */
  public IssuedUser plus(List<String> current) {
    var added =
        current.stream().map(Revocation::fingerprint).filter(each -> !logins.contains(each));
    return new IssuedUser(uid, revokeIn, Stream.concat(added, logins.stream()).toList(), paths);
  }
}
