package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.walk.TreeWalk;
import dev.quorate.zookeeper.session.RequestFailedException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes the credentials of users that were revoked by their deletion from the ACLs of their
 * subtrees, which is all that keeps them out of a server that enforces no access records. The
 * ZookeeperZnode controller is not enough, because a user is often deleted together with its
 * ZookeeperZnode, whose data stays. The record of revocations lists the subtrees until they are
 * done, so the work survives a pause of the ensemble and a restart of the operator.
 */
record DeletedUserAclCleaner(
    ResourceID cluster, RevocationStore store, RevocationJobs.Dependencies dependencies) {

  /** Returns the cause for each user whose ACLs are not done. */
  Map<String, String> clean(List<String> names) {
    var failures = new HashMap<String, String>();
    for (var name : names) {
      var cached = dependencies.ensembles().find(cluster);
      if (Thread.currentThread().isInterrupted()
          || cached.isEmpty()
          || RevocationJob.findBlocker(cached.get()).isPresent()) {
        break;
      }
      try {
        if (!cleanUser(cached.get(), name)) {
          failures.put(name, "the user or its ACLs have changed during the update");
        }
      } catch (RequestFailedException | RuntimeException e) {
        failures.put(name, String.valueOf(e.getMessage()));
      }
    }
    return failures;
  }

  private UserIdentities users(CachedEnsemble cached, Revocations revocations) {
    return dependencies.index().knownUsers().identitiesIn(cached, _ -> true, revocations);
  }

  /**
   * Updates the user's subtrees, and removes them from the record. Returns false if that must be
   * repeated.
   */
  private boolean cleanUser(CachedEnsemble cached, String name) throws RequestFailedException {
    var revocations = store.read();
    var entry = revocations.of(name);
    var user = users(cached, revocations).only(name);
    boolean isComplete = true;
    try (var session = dependencies.sessions().exclusive(cached)) {
      for (var path : entry.departure().paths()) {
        isComplete &= TreeWalk.updateLogins(session, path, user);
        // A ZookeeperZnode of this path has to see the new ACLs, as it does after a restore.
        dependencies.ensembles().onSubtreeRestored(cluster, path);
      }
    }
    // The walk may have removed the login of a user that was created again meanwhile.
    if (!isComplete || !users(cached, store.read()).find(name).equals(user.find(name))) {
      return false;
    }
    var updated =
        store.update(all ->
            all.of(name).revokedAt() == entry.revokedAt()
                ? all.with(name, all.of(name).withoutPaths())
                : all);
    return updated.of(name).departure().paths().isEmpty();
  }
}
