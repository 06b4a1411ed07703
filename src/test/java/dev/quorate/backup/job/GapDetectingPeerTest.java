package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.model.quorum.HistoryEpochs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer.SyncMode;
import org.apache.zookeeper.server.quorum.QuorumPeer.ZabState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the log archive observer detects when the leader's data does not continue its own. */
class GapDetectingPeerTest {
  private static final Instant NOW = Instant.parse("2026-12-20T01:00:00Z");

  @TempDir Path folder;

  private static GapDetectingPeer peer() throws IOException {
    return new GapDetectingPeer(Optional.of(NOW), InstantSource.fixed(NOW), true);
  }

  private GapDetectingPeer peerInEpoch(long epoch) throws IOException {
    var files = Files.createDirectory(folder.resolve("version-2"));
    Files.writeString(files.resolve("acceptedEpoch"), Long.toString(epoch));
    var peer = peer();
    peer.setTxnFactory(new FileTxnSnapLog(folder.toFile(), folder.toFile()));
    return peer;
  }

  @Test
  void electionInTheFirstMinutesOfAHistoryLeavesNoGap() throws IOException {
    long first = HistoryEpochs.nextEpoch(0, NOW);
    var peer = peerInEpoch(first);

    peer.setAcceptedEpoch(first + 1);

    assertThat(peer.hasGap()).isFalse();
  }

  @Test
  void leaderOfAnotherHistoryIsRejected() throws IOException {
    var peer = peerInEpoch(3);

    assertThatIOException()
        .isThrownBy(() -> peer.setAcceptedEpoch(HistoryEpochs.nextEpoch(3, NOW)))
        .withMessageContaining("a different data history");
    assertThat(peer.hasGap()).isTrue();
  }

  @Test
  void onlyConsecutiveFailuresOfADiffSyncAreAGap() throws IOException {
    var peer = peer();
    IntStream.range(0, 3).forEach(_ -> peer.setSyncMode(SyncMode.DIFF));
    peer.setZabState(ZabState.BROADCAST);
    IntStream.range(0, 3).forEach(_ -> peer.setSyncMode(SyncMode.DIFF));
    assertThat(peer.hasGap()).isFalse();

    peer.setSyncMode(SyncMode.DIFF);

    assertThat(peer.findGap().orElseThrow()).contains("failed repeatedly");
  }

  @ParameterizedTest
  @CsvSource({"DIFF, false", "SNAP, true", "TRUNC, true"})
  void onlyADiffSyncLeavesNoGap(SyncMode mode, boolean hasGap) throws IOException {
    var peer = peer();

    peer.setSyncMode(mode);

    assertThat(peer.hasGap()).isEqualTo(hasGap);
  }
}
