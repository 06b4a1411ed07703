package dev.quorate.tenant.credential;

import java.util.Optional;
import java.util.SortedSet;

/**
 * The ACLs that contain one user, as far as ZookeeperZnodes manage them. A credential rotation uses
 * this view to wait until every ACL accepts the user's new login (its ACL identity).
 */
public interface UserAcls {
  /** Returns why a new login would not be added to all ACLs; empty if it would be. */
  Optional<String> findRotationBlocker();

  /** Returns whether all ACLs already contain these logins. */
  boolean allContain(SortedSet<String> logins);
}
