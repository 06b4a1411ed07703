package dev.quorate.ensemble.validation;

import dev.quorate.api.ObserversSpec;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.RetentionSpec;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.model.quorum.Role;
import java.util.Optional;

/** Reads {@code retention.whenDeleted} from a spec that may be invalid. */
public final class SpecRetention {
  private SpecRetention() {}

  /**
   * Observers inherit the voters' policy. A spec with a value of the wrong type retains all PVCs,
   * because a {@code Retain} may have been omitted together with that value.
   */
  public static RetentionPolicy whenDeleted(ZookeeperClusterSpec spec, Role role) {
    if (spec == null || (spec.unreadable() != null && !spec.unreadable().isEmpty())) {
      return RetentionPolicy.RETAIN;
    }
    return Optional.ofNullable(spec.observers())
        .filter(_ -> role == Role.OBSERVER)
        .map(ObserversSpec::storage)
        .flatMap(SpecRetention::whenDeleted)
        .or(() -> Optional.ofNullable(spec.storage()).flatMap(SpecRetention::whenDeleted))
        .orElse(RetentionPolicy.RETAIN);
  }

  private static Optional<RetentionPolicy> whenDeleted(StorageSpec storage) {
    return Optional.ofNullable(storage.retention()).map(RetentionSpec::whenDeleted);
  }
}
