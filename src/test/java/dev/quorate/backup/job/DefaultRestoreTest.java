package dev.quorate.backup.job;

import static dev.quorate.backup.job.TieredStorage.hours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.model.job.RestoreResult;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which data a restore without a target time delivers, and what it reports. */
@RequiresPosix
class DefaultRestoreTest {
  @TempDir Path folder;
  private TieredStorage storage;

  @BeforeEach
  void backUp() throws IOException {
    storage = new TieredStorage(folder);
    storage.write(0);
    storage.backUp("nightly", 0);
  }

  /** The trial and the member must agree. */
  private RestoreResult result(String backup, Instant until) throws IOException {
    var result = storage.reader(backup, until).prepare(storage.newDirectory()).result();
    assertThat(storage.read(backup, until).toResult()).isEqualTo(result);
    return result;
  }

  private Instant suggestedTime() {
    var error = catchIOException(() -> storage.restore(null, null));
    assertThat(error).isNotNull();
    var time = Pattern.compile("spec.restoreFrom.until to (\\S+Z)").matcher(error.getMessage());
    assertThat(time.find()).as(error.getMessage()).isTrue();
    return Instant.parse(time.group(1));
  }

  @Test
  void newEnsembleGetsTheArchivedWritesOnce() throws IOException {
    storage.writeAndArchive(1);
    var member = new RestoreJobFixture(folder, storage.location());

    member.restore(Optional.empty());
    storage.writeAndArchive(2);
    member.restore(Optional.empty());

    assertThat(OfflineDatabase.loadFromMember(member.volume()).children("/"))
        .containsExactlyInAnyOrder("0", "1", "zookeeper");
  }

  @Test
  void missingArchiveIsReportedOnlyIfItWasRequested() throws IOException {
    assertThat(result(null, null).lacksLog()).isFalse();
    assertThat(result(null, RestoreSource.LATEST).lacksLog()).isTrue();

    storage.writeAndArchive(1);
    storage.write(2);
    storage.backUp("after-archiving", 2);

    assertThat(storage.restore(null, null)).isEqualTo("012");
    assertThat(result(null, null).lacksLog()).isFalse();
  }

  @Test
  void namedBackupIsExactAndReportsNewerData() throws IOException {
    var empty = storage.newDirectory();
    storage.repository().log("team").upload(storage.zxid(), storage.zxid(), hours(1), empty);
    assertThat(result("nightly", null).describe()).doesNotContain("newer");

    storage.writeAndArchive(1);

    assertThat(storage.restore("nightly", null)).isEqualTo("0");
    assertThat(result("nightly", null).describe()).contains("archive has newer data");
    assertThat(result(null, null).describe()).doesNotContain("newer");
    assertThat(result("nightly", hours(1)).describe()).doesNotContain("newer");
  }

  @Test
  void reusedNameDoesNotFallBackToTheOlderBackup() throws IOException {
    storage.write(1);
    storage.backUp("nightly.bbbbbbbb", 1);
    Files.delete(folder.resolve("store/nightly.bbbbbbbb.team.json"));

    assertThatIOException()
        .isThrownBy(() -> storage.restore("nightly", null))
        .withMessageContaining("nightly.bbbbbbbb.team.json is missing");
    assertThat(storage.restore("nightly.team", null)).isEqualTo("0");
  }

  @Test
  void gapNamesATargetTimeThatWorks() throws IOException {
    storage.writeAndArchive(1);
    storage.write(2);
    storage.writeAndArchive(3);

    assertThat(storage.restore(null, suggestedTime())).isEqualTo("01");
  }

  @Test
  void corruptSegmentNamesATargetTimeThatWorks() throws IOException {
    storage.writeAndArchive(1);
    Files.writeString(folder.resolve("store").resolve(storage.writeAndArchive(2)), "corrupt");

    assertThat(storage.restore(null, suggestedTime())).isEqualTo("01");
  }

  @Test
  void gapRightAfterTheBackupNamesThatBackup() throws IOException {
    storage.write(1);
    storage.writeAndArchive(2);

    assertThatIOException()
        .isThrownBy(() -> storage.restore(null, null))
        .withMessageContainingAll("has a gap", "backup: nightly.team");
    assertThat(storage.restore("nightly.team", null)).isEqualTo("0");
  }

  @Test
  void choiceBetweenEnsemblesDoesNotDropTheArchive() throws IOException {
    storage.backUp("test", "drill", 1);

    assertThatIOException()
        .isThrownBy(() -> storage.restore(null, null))
        .withMessageContainingAll("several ensembles", "spec.restoreFrom.until to Latest");
  }
}
