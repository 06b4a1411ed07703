package dev.quorate.validation;

import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.validation.subject.AppliedConfig;
import dev.quorate.validation.subject.LoggedIn;
import dev.quorate.validation.subject.OperatorDefaults;
import dev.quorate.validation.subject.Refusal;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * What a specification is judged by beside itself.
 *
 * @param running what the members run now; empty for a cluster that does not run yet
 * @param ran the same when one of them answered last, perhaps now
 * @param kept the release that an absent version means; empty for a new cluster, which gets the
 *     default
 * @param requestLimit the largest jute.maxbuffer that they run with; empty for ZooKeeper's own
 * @param users whom a change of encryption could lock out
 * @param backup what speaks against the backup that the ensemble is asked to go back to
 * @param services by their names, with the addresses that Kubernetes has given them
 * @param applied the settings that the ensemble's data was written with
 */
public record Circumstances(
    OperatorDefaults defaults,
    Optional<ZooKeeperVersion> running,
    Optional<ZooKeeperVersion> ran,
    Optional<ZooKeeperVersion> kept,
    OptionalLong requestLimit,
    LoggedIn users,
    Optional<Refusal> backup,
    Function<String, Optional<Service>> services,
    AppliedConfig applied) {

  /** Before Kubernetes has made any Service. */
  public Circumstances(
      OperatorDefaults defaults,
      Optional<ZooKeeperVersion> running,
      Optional<ZooKeeperVersion> ran,
      Optional<ZooKeeperVersion> kept,
      OptionalLong requestLimit,
      LoggedIn users,
      Optional<Refusal> backup) {
    this(
        defaults,
        running,
        ran,
        kept,
        requestLimit,
        users,
        backup,
        _ -> Optional.empty(),
        AppliedConfig.NONE);
  }

  public Circumstances(OperatorDefaults defaults, Optional<ZooKeeperVersion> running) {
    this(
        defaults,
        running,
        running,
        running,
        OptionalLong.empty(),
        LoggedIn.NOBODY,
        Optional.empty());
  }
}
