package dev.quorate.ensemble.validation;

import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The operator defaults and the live state of the ensemble, which validation needs in addition to
 * the spec.
 *
 * @param runningVersion the version that the members currently run; empty if the ensemble is not
 *     running yet
 * @param lastRunningVersion the newest running version, or the recorded one if no member responds
 * @param recordedVersion the version to use if the spec has none; empty for a new ensemble, which
 *     gets the default version
 * @param requestLimit the largest jute.maxbuffer among the running members; empty for ZooKeeper's
 *     default
 * @param users the ZookeeperUsers that a change of the TLS settings could lock out
 * @param restoreViolation why the backup that is requested for an in-place restore cannot be used
 * @param services looks up a live Service by name, with the addresses that Kubernetes has assigned
 * @param appliedConfig the settings that the ensemble's data was written with
 * @param lastRestartAt the value to use if the resource has no {@code restart-at} annotation
 */
public record ValidationContext(
    OperatorDefaults defaults,
    Optional<ZooKeeperVersion> runningVersion,
    Optional<ZooKeeperVersion> lastRunningVersion,
    Optional<ZooKeeperVersion> recordedVersion,
    OptionalLong requestLimit,
    UsersByAuthMethod users,
    Optional<Violation> restoreViolation,
    Function<String, Optional<Service>> services,
    AppliedConfig appliedConfig,
    Optional<String> lastRestartAt) {

  /** Creates a context for a cluster that has no Services yet. */
  public ValidationContext(OperatorDefaults defaults, Optional<ZooKeeperVersion> runningVersion) {
    this(
        defaults,
        runningVersion,
        runningVersion,
        runningVersion,
        OptionalLong.empty(),
        UsersByAuthMethod.NONE,
        Optional.empty(),
        _ -> Optional.empty(),
        AppliedConfig.NONE,
        Optional.empty());
  }
}
