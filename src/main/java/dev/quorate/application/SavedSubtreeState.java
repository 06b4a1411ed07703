package dev.quorate.application;

import dev.quorate.application.tree.RootZnodeOrigin;
import dev.quorate.application.tree.SubtreeOwnership;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a ZookeeperZnode's subtree that is saved in annotations of its ConfigMap, so that a
 * change of owner or permissions continues after the operator restarts.
 *
 * @param granted the names of the users to whom the operator has granted permissions
 * @param formerUsers see {@link dev.quorate.application.tree.AclPolicy.OtherUsers}
 * @param rootOrigin whether the root znode was created or adopted; empty if it was not saved
 */
record SavedSubtreeState(
    SubtreeOwnership ownership,
    SortedSet<String> granted,
    SortedSet<String> formerUsers,
    Optional<RootZnodeOrigin> rootOrigin) {
  static final SavedSubtreeState NONE =
      new SavedSubtreeState(
          SubtreeOwnership.UNKNOWN, new TreeSet<>(), new TreeSet<>(), Optional.empty());

  SavedSubtreeState {
    granted = Collections.unmodifiableSortedSet(new TreeSet<>(granted));
    formerUsers = Collections.unmodifiableSortedSet(new TreeSet<>(formerUsers));
  }
}
