package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.VolumeSizes;
import dev.quorate.cli.screen.DiskUsage;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Tone;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.SrvrReport.Latency;
import java.time.Duration;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the formatting of sizes and durations, and the calculation of disk usage. */
class FormattingAndDiskUsageTest {
  private static final double GIB = 1 << 30;

  @ParameterizedTest
  @CsvSource({"0,0 B", "1023,1023 B", "1536,1.5 KiB", "1073741824,1 GiB", "5e15,4547 TiB"})
  void sizesAreFormattedInBinaryUnits(double bytes, String text) {
    assertThat(HumanFormat.bytes(bytes)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"-5,0s", "119,119s", "120,2m", "7199,119m", "7200,2h", "172799,47h", "172800,2d"})
  void durationsAreFormattedInASingleUnit(long seconds, String text) {
    assertThat(HumanFormat.duration(Duration.ofSeconds(seconds))).isEqualTo(text);
  }

  @Test
  void unparsableTimestampIsShownUnchanged() {
    assertThat(HumanFormat.age("yesterday", ClusterFactsFixture.NOW)).isEqualTo("yesterday");
    assertThat(HumanFormat.age(null, ClusterFactsFixture.NOW)).isEqualTo("?");
    assertThat(HumanFormat.age("2026-07-01T12:07:00Z", ClusterFactsFixture.NOW)).isEqualTo("30s");
  }

  private static LiveMember member(double data, double log) {
    return new LiveMember(
        ServerMode.FOLLOWER,
        1,
        new Latency(0, 0, 0),
        0,
        0,
        OptionalDouble.of(data),
        OptionalDouble.of(log));
  }

  /** ZooKeeper reports the same size twice if snapshots and transaction logs share a directory. */
  private static DiskUsage onOneVolume(double used) {
    var sizesAreFormattedInBinaryUnits =
        new VolumeSizes(OptionalDouble.of(10 * GIB), OptionalDouble.empty());
    return DiskUsage.of(member(used, used), sizesAreFormattedInBinaryUnits).orElseThrow();
  }

  @Test
  void sharedDataAndLogDirectoryIsCountedOnce() {
    assertThat(onOneVolume(4.6 * GIB).describe()).isEqualTo("4.6 GiB of 10 GiB");
    assertThat(onOneVolume(4.6 * GIB).tone()).isEqualTo(Tone.PLAIN);
  }

  @Test
  void fullerOfTwoVolumesIsShown() {
    var both = new VolumeSizes(OptionalDouble.of(10 * GIB), OptionalDouble.of(5 * GIB));
    var usage = DiskUsage.of(member(3 * GIB, 4 * GIB), both).orElseThrow();
    assertThat(usage.describe()).isEqualTo("4 GiB of 5 GiB");
    assertThat(usage.tone()).isEqualTo(Tone.WARNING);
  }

  @Test
  void nearlyFullVolumeIsShownAsCritical() {
    assertThat(onOneVolume(9.5 * GIB).tone()).isEqualTo(Tone.BAD);
  }

  @Test
  void largerDirectoryIsShownWhenVolumeSizesAreUnknown() {
    assertThat(DiskUsage.of(member(GIB, 2 * GIB), VolumeSizes.UNKNOWN).orElseThrow().describe())
        .isEqualTo("2 GiB");
  }
}
