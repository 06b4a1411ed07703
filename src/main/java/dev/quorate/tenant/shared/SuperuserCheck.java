package dev.quorate.tenant.shared;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.Optional;

/**
 * Finds out whether the operator can change ACLs while a new superuser password waits for a rolling
 * restart. It can unless the password changed while no operator was running.
 */
public record SuperuserCheck(SessionPool sessions) {
  /** Returns why ACLs cannot change. Opens no session if all members have the current password. */
  public Optional<ConditionValue> findBlocker(CachedEnsemble ensemble) {
    if (!ensemble.running().hasPreviousSuperuserPassword() || !isRefused(ensemble)) {
      return Optional.empty();
    }
    var names = ensemble.ensemble().names();
    return Optional.of(
        ConditionValue.ofFalse(
            Reason.SUPERUSER_REFUSED,
            ("the operator cannot maintain ACLs until the members have restarted with the password"
                    + " in Secret %s; restore the previous Secret, or check whether the restart"
                    + " waits for an approval or a maintenance window: %s")
                .formatted(
                    names.superuserSecret(),
                    ShellLine.format(
                        "kubectl zk plan %s -n %s", names.cluster(), names.namespace()))));
  }

  private boolean isRefused(CachedEnsemble ensemble) {
    try (var session = sessions.shared(ensemble)) {
      return !session.isSuperuser();
    } catch (RequestFailedException _) {
      // The ZookeeperCluster reports members that do not answer.
      return false;
    }
  }
}
