package dev.quorate.tenant.acl;

import dev.quorate.tenant.credential.UserIdentity;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Detects recreated Certificate users, whose predecessor's certificate still has access to a
 * subtree. Both have the same subject, so the ACLs cannot tell them apart. This history records
 * when the subtree first had each subject: a Secret that got the subject later belongs to a
 * successor.
 *
 * @param knownSince when the operator first saw each certificate login with a grant in the subtree
 */
public record CertificateHistory(SortedMap<String, Instant> knownSince) {
  static final CertificateHistory NONE = new CertificateHistory(new TreeMap<>());

  public CertificateHistory {
    knownSince = Collections.unmodifiableSortedMap(new TreeMap<>(knownSince));
  }

  /**
   * Returns the history of the users that have a grant now, including those that no longer exist.
   *
   * @param issuedAt returns when the Secret of the named user got its current login
   */
  public CertificateHistory update(
      AclPolicy policy,
      UserIdentities users,
      Function<String, Optional<Instant>> issuedAt,
      Instant now) {
    var next = new TreeMap<String, Instant>();
    for (var name : policy.grantedUsers().toList()) {
      var user = users.find(name);
      knownSince.forEach((login, since) -> {
        boolean isOwnLogin =
            user.isPresent()
                ? user.get().logins().contains(login)
                : UserIdentity.isLoginOf(name, login);
        if (isOwnLogin) {
          next.put(login, since);
        }
      });
      user.map(UserIdentity::currentLogin)
          .filter(UserIdentity::isCertificate)
          .filter(_ -> issuedAt.apply(name).isPresent())
          .ifPresent(login -> next.putIfAbsent(login, now));
    }
    return new CertificateHistory(next);
  }

  /** Returns the recreated users, each with the time at which its Secret got the subject. */
  public Map<String, Instant> findSuccessors(
      UserIdentities users, Function<String, Optional<Instant>> issuedAt) {
    var successors = new TreeMap<String, Instant>();
    users
        .byName()
        .forEach((name, user) -> {
          var since = knownSince.get(user.currentLogin());
          if (since != null) {
            issuedAt
                .apply(name)
                .filter(since::isBefore)
                .ifPresent(time -> successors.put(name, time));
          }
        });
    return successors;
  }
}
