package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.List;

/** The status of a {@link ZookeeperBackup}: whether it has completed, and what it contains. */
@ResourcePart
@JsonDeserialize(using = ZookeeperBackupStatus.Reader.class)
public record ZookeeperBackupStatus(
    @JsonPropertyDescription("The metadata.generation that this status describes.")
        Long observedGeneration,
    @JsonPropertyDescription(
            "Time when the data was copied. The backup contains every write that was"
                + " acknowledged before this time.")
        String taken,
    @JsonPropertyDescription("ID (zxid) of the last transaction in the backup, in hexadecimal.")
        String zxid,
    @JsonPropertyDescription("Number of znodes in the backup.") Integer znodes,
    @JsonPropertyDescription("Size of the backup file.") String size,
    @JsonPropertyDescription("SHA-256 checksum of the backup file, in hexadecimal.") String sha256,
    @JsonPropertyDescription(
            "The conditions Ready (the backup is complete) and Stalled (the backup has failed"
                + " permanently).")
        List<Condition> conditions) {
  /** Treats a status that cannot be read as absent. */
  static final class Reader extends StatusReader<ZookeeperBackupStatus> {
    Reader() {
      super(ZookeeperBackupStatus.class);
    }
  }
}
