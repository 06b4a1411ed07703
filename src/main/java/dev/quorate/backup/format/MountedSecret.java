package dev.quorate.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.model.job.ProxySecretKey;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the entries of a Secret that is mounted in a backup pod.
 *
 * @param description how messages name the Secret
 */
public record MountedSecret(Path directory, String description) {
  /** Editors on Windows put it at the start of a file. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Stands for bytes that are not UTF-8. */
  private static final String REPLACEMENT_CHARACTER = "\uFFFD";

  /** Their parser skips comments in any encoding, and reports invalid certificates itself. */
  private static final Set<String> CERTIFICATES =
      Set.of(ResourceKeys.TLS_CA, ProxySecretKey.CA.key());

  /**
   * Returns the text of an entry, or empty if the entry is missing or blank.
   *
   * @throws IOException if the entry is not UTF-8
   */
  public Optional<String> find(String key) throws IOException {
    String text;
    try {
      text = new String(Files.readAllBytes(directory.resolve(key)), UTF_8);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
    // Without a byte order mark, UTF-16 reads as UTF-8 with null characters.
    if (text.contains("\0")
        || (text.contains(REPLACEMENT_CHARACTER) && !CERTIFICATES.contains(key))) {
      throw new IOException(
          "the entry %s of %s is not UTF-8 text; save it as UTF-8, and update the Secret"
              .formatted(key, description));
    }
    return Optional.of(text.replace(BYTE_ORDER_MARK, "")).filter(value -> !value.isBlank());
  }
}
