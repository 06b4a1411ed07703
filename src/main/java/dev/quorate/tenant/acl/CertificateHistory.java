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
 * Since when a certificate exists for each subject that has a grant in a subtree. A user that is
 * created again gets the subject of its predecessor, so the ACLs cannot tell the two apart. Its
 * Secret can: it has had that subject for a shorter time, unless it was restored with the user.
 *
 * @param knownSince the time for each login
 */
public record CertificateHistory(SortedMap<String, Instant> knownSince) {
  static final CertificateHistory NONE = new CertificateHistory(new TreeMap<>());

  public CertificateHistory {
    knownSince = Collections.unmodifiableSortedMap(new TreeMap<>(knownSince));
  }

  /**
   * Returns the history of the users that have a grant now. It keeps those that are absent.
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
        if (user.map(found -> found.logins().contains(login))
            .orElseGet(() -> UserIdentity.isLoginOf(name, login))) {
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

  /** Returns the users whose subject is also in an earlier certificate, each with its own time. */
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
