package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.List;

/**
 * The status of a {@link ZookeeperBackupSchedule}: its latest backup and when the next one is due.
 */
@ResourcePart
@JsonDeserialize(using = ZookeeperBackupScheduleStatus.Reader.class)
public record ZookeeperBackupScheduleStatus(
    @JsonPropertyDescription("The metadata.generation that this status describes.")
        Long observedGeneration,
    @JsonPropertyDescription("Name of the most recent successful ZookeeperBackup.")
        String lastBackup,
    @JsonPropertyDescription("Time of the most recent successful backup.") String lastTaken,
    @JsonPropertyDescription("Time when the next backup is due.") String next,
    @JsonPropertyDescription(
            "The conditions Ready, LogStored and LogContinuous (only with continuous: true), and"
                + " Stalled (no backups are taken until you edit the schedule).")
        List<Condition> conditions,
    @JsonPropertyDescription(
            "With continuous: true, the ten newest time ranges that point-in-time recovery can"
                + " restore, oldest first.")
        List<TimeRangeStatus> restorable,
    @JsonPropertyDescription(
            "Fingerprint of the last storage in which a check or a backup has succeeded.")
        String checkedStorage) {
  /**
   * Creates a status without a checked storage.
   *
   * @deprecated kept only for the signature of an earlier release; use the canonical constructor
   */
  @Deprecated
  public ZookeeperBackupScheduleStatus(
      Long observedGeneration,
      String lastBackup,
      String lastTaken,
      String next,
      List<Condition> conditions,
      List<TimeRangeStatus> restorable) {
    this(observedGeneration, lastBackup, lastTaken, next, conditions, restorable, null);
  }

  /**
   * Creates a status without restorable ranges.
   *
   * @deprecated kept only for the signature of an earlier release; use the canonical constructor
   */
  @Deprecated
  public ZookeeperBackupScheduleStatus(
      Long observedGeneration,
      String lastBackup,
      String lastTaken,
      String next,
      List<Condition> conditions) {
    this(observedGeneration, lastBackup, lastTaken, next, conditions, null, null);
  }

  /** Treats a status that cannot be read as absent. */
  static final class Reader extends StatusReader<ZookeeperBackupScheduleStatus> {
    Reader() {
      super(ZookeeperBackupScheduleStatus.class);
    }
  }
}
