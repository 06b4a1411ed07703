package dev.quorate.tenant.user;

import dev.quorate.api.ZookeeperUser;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Keeps a reconciliation and the {@link DeletedUserSweeper} from working on one user name at the
 * same time. The revocation of a deleted user could otherwise end its successor's new credentials.
 */
public final class UserLocks {

  private final List<ReentrantLock> stripes =
      Stream.generate(ReentrantLock::new).limit(1024).toList();

  Lock of(ZookeeperUser user) {
    return stripes.get(Math.floorMod(ResourceID.fromResource(user).hashCode(), stripes.size()));
  }
}
