package dev.quorate.ensemble.planner.recovery;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.ByteSize;
import dev.quorate.model.kubernetes.MemberMount;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks whether the members' volumes can hold a backup in addition to one copy of the current
 * data. Other content is not counted: a restore deletes it if necessary, and its size is unknown to
 * the operator.
 *
 * @param backupSize the size of the backup in bytes; empty if unknown
 */
record RestoreSpaceCheck(OptionalLong backupSize, ObservedState state) {

  /** Describes the lack of disk space, if it is certain. */
  Optional<String> findShortage() {
    return backupSize.stream()
        .boxed()
        .flatMap(
            size -> dataVolumes().stream().flatMap(volume -> findShortage(volume, size).stream()))
        .findFirst();
  }

  /** A volume that holds more than its reported capacity has a different limit, or none. */
  private Optional<String> findShortage(VolumeFacts volume, long size) {
    long dataSize = currentDataSize();
    return capacity(volume)
        .filter(capacity -> dataSize < capacity && size + dataSize > capacity)
        .map(capacity ->
            ("the backup needs %s in addition to %s of current data, which is"
                    + " kept during the restore, but PVC %s has a capacity of %s")
                .formatted(
                    ByteSize.format(size),
                    ByteSize.format(dataSize),
                    volume.pvcName(),
                    ByteSize.format(capacity)));
  }

  /**
   * Returns the required volume size, including 10% for the file system and for new transactions.
   */
  String requiredSize() {
    return ByteSize.format((backupSize.orElse(0) + currentDataSize()) / 10 * 11);
  }

  boolean isKnown() {
    return backupSize.isPresent()
        && dataVolumes().stream().anyMatch(volume -> capacity(volume).isPresent());
  }

  private List<VolumeFacts> dataVolumes() {
    return state.statefulSets().values().stream()
        .flatMap(set -> set.volumes().stream())
        .filter(volume -> volume.template().equals(MemberMount.DATA.volume()))
        .toList();
  }

  private static Optional<Long> capacity(VolumeFacts volume) {
    return volume.capacity().map(Quantity::getNumericalAmount).map(Number::longValue);
  }

  /** Returns 0 if no member is serving. */
  private long currentDataSize() {
    return state.dataSize().orElse(0);
  }
}
