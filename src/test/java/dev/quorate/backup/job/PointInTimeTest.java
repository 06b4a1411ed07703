package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.Folders;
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
 * A restore gives the data that the ensemble had at the moment that is asked for, or is refused.
 */
@Tag("slow")
class PointInTimeTest {
  private static final int RUNS = Integer.getInteger("quorate.histories", 30);
  private static final long SEED = Long.getLong("quorate.seed", 1);
  private static final int STEPS = 150;
  private static final int MOMENTS = 5;

  @TempDir Path folder;

  @BeforeAll
  static void doNotWaitForTheDisk() {
    System.setProperty("zookeeper.forceSync", "no");
    FileTxnLog.setPreallocSize(0);
  }

  @Test
  void whateverTheEnsembleAndItsLogHaveGoneThrough(TestReporter reporter) throws IOException {
    int restored = 0;
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      var work = Files.createDirectory(folder.resolve("run"));
      var history = new SimulatedHistory(seed, work);
      for (int i = 0; i < STEPS; i++) {
        history.step();
      }
      for (int i = 0; i < MOMENTS; i++) {
        restored += isRight(history, seed) ? 1 : 0;
      }
      Folders.delete(work);
    }
    reporter.publishEntry("moments", "%d of %d are restored".formatted(restored, RUNS * MOMENTS));
    // Refusing everything would be right as well, and of no use.
    assertThat(restored).isGreaterThan(RUNS * MOMENTS / 3);
  }

  private static boolean isRight(SimulatedHistory history, long seed) {
    var moment = history.moment();
    try {
      assertThat(history.had(history.restore(moment), moment))
          .as("-Dquorate.seed=%d -Dquorate.histories=1: restored until %s", seed, moment)
          .isTrue();
      return true;
    } catch (IOException e) {
      // Nothing is damaged, so there is no other reason.
      assertThat(e)
          .as("seed %d", seed)
          .hasMessageFindingMatch("not all stored|can be restored, and not");
      return false;
    }
  }
}
