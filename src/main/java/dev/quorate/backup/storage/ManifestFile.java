package dev.quorate.backup.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Reads and writes the JSON file of a {@link BackupManifest}. The file has a checksum, because a
 * changed zxid or time would make a restore select the wrong backup. Files of earlier releases have
 * none.
 */
final class ManifestFile {
  private static final String CHECKSUM = "checksum";
  private static final long MAX_BYTES = 1 << 16;
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private ManifestFile() {}

  static void write(BackupManifest manifest, Path file) throws IOException {
    ObjectNode fields = JSON.valueToTree(manifest);
    fields.put(CHECKSUM, checksum(fields));
    JSON.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), fields);
  }

  /** Returns empty if the file is damaged or is not a manifest. */
  static Optional<BackupManifest> read(Path file) throws IOException {
    try {
      if (Files.size(file) > MAX_BYTES
          || !(JSON.readTree(Files.readAllBytes(file)) instanceof ObjectNode fields)) {
        return Optional.empty();
      }
      var recorded = fields.remove(CHECKSUM);
      boolean isIntact = recorded == null || recorded.asText().equals(checksum(fields));
      return isIntact && hasRequiredFields(fields)
          ? Optional.of(JSON.treeToValue(fields, BackupManifest.class))
          : Optional.empty();
    } catch (JsonProcessingException | CharConversionException | DateTimeException _) {
      return Optional.empty();
    }
  }

  private static boolean hasRequiredFields(ObjectNode fields) {
    return Stream.of("cluster", "uid", "sha256").allMatch(fields::hasNonNull)
        && fields.path("zxid").asText().matches("[0-9a-f]{1,16}")
        && !Instant.parse(fields.path("taken").asText()).isBefore(Instant.EPOCH);
  }

  private static String checksum(ObjectNode fields) throws JsonProcessingException {
    var checksum = new CRC32();
    checksum.update(JSON.writeValueAsBytes(fields));
    return Long.toHexString(checksum.getValue());
  }
}
