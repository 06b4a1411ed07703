package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.Directories;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a point-in-time restore either returns the data that the ensemble had at the target
 * time or is rejected.
 */
@Tag("slow")
@RequiresPosix
class PointInTimeReplayerTest {
  private static final int RUNS = Integer.getInteger("quorate.histories", 30);
  private static final long SEED = Long.getLong("quorate.seed", 1);
  private static final int STEPS = 150;
  private static final int TARGET_TIMES = 5;

  @TempDir Path folder;

  @BeforeAll
  static void disableFsync() {
    System.setProperty("zookeeper.forceSync", "no");
    FileTxnLog.setPreallocSize(0);
  }

  @Test
  void restoreReturnsTheDataAtTheTargetTimeInRandomHistories(TestReporter reporter)
      throws IOException {
    int restored = 0;
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      var work = Files.createDirectory(folder.resolve("run"));
      var history = new SimulatedHistory(seed, work);
      for (int i = 0; i < STEPS; i++) {
        history.step();
      }
      for (int i = 0; i < TARGET_TIMES; i++) {
        restored += restoreAndVerify(history, seed) ? 1 : 0;
      }
      Directories.deleteRecursively(work);
    }
    reporter.publishEntry(
        "moments", "%d of %d are restored".formatted(restored, RUNS * TARGET_TIMES));
    // Rejecting every restore would also be correct, but useless.
    assertThat(restored).isGreaterThan(RUNS * TARGET_TIMES / 3);
  }

  private static boolean restoreAndVerify(SimulatedHistory history, long seed) {
    var targetTime = history.randomTime();
    try {
      assertThat(history.hadDataAt(history.restore(targetTime), targetTime))
          .as("-Dquorate.seed=%d -Dquorate.histories=1: restored until %s", seed, targetTime)
          .isTrue();
      return true;
    } catch (IOException e) {
      // No file is damaged, so these are the only valid reasons.
      assertThat(e)
          .as("seed %d", seed)
          .hasMessageFindingMatch("archive is incomplete|the earliest possible target time is");
      return false;
    }
  }
}
