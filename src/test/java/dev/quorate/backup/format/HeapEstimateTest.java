package dev.quorate.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.job.MemberLimits;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the heap estimate for large znodes, to which G1 gives whole regions. */
class HeapEstimateTest {
  private static final int MEBIBYTE = 1 << 20;

  private static Optional<String> findShortage(int heapMebibytes, int znodes, int bytes) {
    var estimate = new HeapEstimate(new MemberLimits(Integer.MAX_VALUE, 0, heapMebibytes, true));
    for (int i = 0; i < znodes; i++) {
      estimate.add("/node", bytes);
    }
    return estimate.findShortage();
  }

  @Test
  void znodesOfLessThanHalfARegionNeedOnlyTheirSize() {
    assertThat(findShortage(3072, 3200, 600_000)).isEmpty();
  }

  /** The sizes are those that {@code -XX:+PrintFlagsFinal} shows on Java 17 and 25. */
  @ParameterizedTest
  @CsvSource({
    "96, 1",
    "2048, 1",
    "2049, 2",
    "3072, 2",
    "4096, 2",
    "4097, 4",
    "12288, 8",
    "40000, 32",
    "70000, 32"
  })
  void znodesOfHalfARegionNeedAWholeRegion(int heapMebibytes, int regionMebibytes) {
    int regions = heapMebibytes / regionMebibytes;
    int halfRegion = regionMebibytes * MEBIBYTE / 2;

    assertThat(findShortage(heapMebibytes, regions, halfRegion - 100)).isEmpty();
    assertThat(findShortage(heapMebibytes, 2 * regions, halfRegion / 2)).isEmpty();
    assertThat(findShortage(heapMebibytes, regions, halfRegion)).isPresent();
  }
}
