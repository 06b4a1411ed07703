package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.backup.storage.BackupListing;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the storage check with storages that deny one operation. */
@RequiresPosix
class StorageCheckJobTest {
  @TempDir Path folder;

  private record DenyingStorage(BackupStorageBackend files, String denied)
      implements BackupStorageBackend {
    private BackupStorageBackend allow(String operation) throws IOException {
      if (operation.equals(denied)) {
        throw new IOException(operation + " is denied");
      }
      return files;
    }

    @Override
    public void put(String name, Path file) throws IOException {
      allow("put").put(name, file);
    }

    @Override
    public boolean get(String name, Path target) throws IOException {
      return allow("get").get(name, target);
    }

    @Override
    public List<String> list() throws IOException {
      return allow("list").list();
    }

    @Override
    public List<String> list(Duration minAge) throws IOException {
      return allow("list").list(minAge);
    }

    @Override
    public void delete(String name) throws IOException {
      allow("delete").delete(name);
    }
  }

  private BackupStorageBackend files() {
    return new DirectoryStorage(folder.resolve("store"));
  }

  private void checkWithout(String operation) throws IOException {
    new StorageCheckJob(new DenyingStorage(files(), operation))
        .run(Files.createTempDirectory(folder, "work"));
  }

  @Test
  void checkLeavesNoFile() throws IOException {
    checkWithout("nothing");

    assertThat(folder.resolve("store")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "put", "get"})
  void checkFailsWithoutAnOperationThatBackupsNeed(String operation) throws IOException {
    assertThatIOException()
        .isThrownBy(() -> checkWithout(operation))
        .withMessage(operation + " is denied");
    assertThat(files().list()).isEmpty();
  }

  /** Every release selects its files by these parts of their names. */
  @Test
  void fileThatCannotBeDeletedIsInvisibleToRestoresAndRetention() throws IOException {
    checkWithout("delete");
    checkWithout("delete");

    assertThat(files().list())
        .hasSize(2)
        .allSatisfy(name -> assertThat(name).doesNotContain(".json", ".snapshot", ".log"));
    assertThat(new BackupRepository(files(), Optional.empty(), folder).scan(""))
        .isEqualTo(new BackupListing(List.of(), List.of(), List.of()));
  }
}
