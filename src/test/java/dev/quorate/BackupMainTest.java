package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.BackupMain.Task;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A pod does only the task that it was given. */
class BackupMainTest {
  @Test
  void knowsTheTasksThatPodSpecsName() {
    assertThat(List.of("backup", "follow", "try", "restore"))
        .map(word -> Task.of(List.of(word)).orElseThrow())
        .containsExactly(Task.BACKUP, Task.FOLLOW, Task.TRY, Task.RESTORE);
  }

  @Test
  void anythingElseIsNoBackup() {
    assertThat(Task.of(List.of())).isEmpty();
    assertThat(Task.of(List.of("verify"))).isEmpty();
    assertThat(Task.of(List.of("backup", "--dry-run"))).isEmpty();
  }
}
