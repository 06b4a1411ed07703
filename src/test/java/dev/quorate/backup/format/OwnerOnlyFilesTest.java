package dev.quorate.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the creation of confidential files, with and without POSIX permissions. */
class OwnerOnlyFilesTest {
  @TempDir private Path folder;

  @Test
  @RequiresPosix
  void onlyTheOwnerHasAccess() throws IOException {
    var file = folder.resolve("backup");
    OwnerOnlyFiles.create(file).close();

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  /** A zip file system has no POSIX permissions. Windows also rejects them as attributes. */
  @Test
  void fileIsWrittenWithoutPosixPermissions() throws IOException {
    try (var zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
      var file = zip.getPath("/backup");
      assertThat(OwnerOnlyFiles.attributesFor(file)).isEmpty();

      try (var out = Channels.newOutputStream(OwnerOnlyFiles.create(file))) {
        out.write("data".getBytes(UTF_8));
      }

      assertThat(Files.readString(file)).isEqualTo("data");
    }
  }

  @Test
  void existingFileIsNotOverwritten() throws IOException {
    var file = Files.writeString(folder.resolve("backup"), "old");

    assertThatThrownBy(() -> OwnerOnlyFiles.create(file).close())
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThat(file).hasContent("old");
  }
}
