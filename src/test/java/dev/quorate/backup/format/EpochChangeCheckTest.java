package dev.quorate.backup.format;

import static dev.quorate.backup.format.SourceDirectory.createTxn;
import static dev.quorate.backup.format.SourceDirectory.setData;
import static dev.quorate.backup.format.SourceDirectory.txn;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which transactions an observer may archive after an election. */
class EpochChangeCheckTest {
  private static final long EPOCH_2 = 2L << 32;
  private static final long EPOCH_3 = 3L << 32;

  @TempDir Path folder;

  private Instant now = Instant.EPOCH;
  private final DataTree leader = new DataTree();
  private final EpochChangeCheck check = new EpochChangeCheck(() -> now);
  private SourceDirectory files;
  private ObservedDatabase observer;

  @BeforeEach
  void startWithOneZnode() throws IOException {
    files = SourceDirectory.emptyIn(folder);
    files.writeSnapshot(1, commit(createTxn(1, "/a", 1)));
    observer = new ObservedDatabase(new FileTxnSnapLog(folder.toFile(), folder.toFile()), check);
    observer.loadDataBase();
  }

  @AfterEach
  void close() throws IOException {
    observer.close();
  }

  private TxnLogEntry commit(TxnLogEntry entry) {
    leader.processTxn(entry.getHeader(), entry.getTxn());
    return withDigest(entry, leader.getTreeDigest());
  }

  private static TxnLogEntry withDigest(TxnLogEntry entry, long digest) {
    return new TxnLogEntry(entry.getTxn(), entry.getHeader(), new TxnDigest(2, digest));
  }

  private void receive(TxnLogEntry entry) {
    observer.processTxn(entry.getHeader(), entry.getTxn(), entry.getDigest());
  }

  private static TxnLogEntry failedRequest(long zxid) {
    return txn(zxid, OpCode.error, new ErrorTxn(Code.NODEEXISTS.intValue()));
  }

  private static TxnLogEntry setAcl(long zxid, int version) {
    return txn(zxid, OpCode.setACL, new SetACLTxn("/a", Ids.READ_ACL_UNSAFE, version));
  }

  private long verifiedZxid() {
    return check.limitToVerified(observer.getDataTreeLastProcessedZxid());
  }

  private void assertGap(String reason) {
    assertThat(check.findGap().orElseThrow()).contains(reason);
    assertThat(verifiedZxid()).isEqualTo(1);
  }

  private void assertContinuousUpTo(long zxid) {
    now = now.plusSeconds(3600);
    assertThat(check.findGap()).isEmpty();
    assertThat(verifiedZxid()).isEqualTo(zxid);
  }

  @Test
  void matchingDigestContinuesTheLog() {
    receive(commit(setData(EPOCH_2 + 1, "/a", 1)));
    receive(commit(createTxn(EPOCH_3 + 1, "/a/b", 1)));
    assertContinuousUpTo(EPOCH_3 + 1);
  }

  @Test
  void gapRemainsAlthoughALaterDigestMatches() {
    commit(setData(2, "/a", 1));
    receive(commit(txn(EPOCH_2 + 1, OpCode.closeSession, null)));
    receive(commit(txn(EPOCH_3 + 1, OpCode.delete, new DeleteTxn("/a"))));
    assertGap("transaction 0x200000001 does not match the data at zxid 0x1");
  }

  static List<List<TxnLogEntry>> writesOfWhichTheLastHidesTheOthers() {
    return List.of(
        List.of(setData(2, "/a", 1), setData(EPOCH_2 + 1, "/a", 2)),
        List.of(setAcl(2, 1), setAcl(EPOCH_2 + 1, 2)),
        List.of(
            createTxn(2, "/a/lock", 1),
            txn(3, OpCode.delete, new DeleteTxn("/a/lock")),
            createTxn(EPOCH_2 + 1, "/a/lock", 2)));
  }

  @ParameterizedTest
  @MethodSource("writesOfWhichTheLastHidesTheOthers")
  void skippedVersionIsAGapAlthoughTheDigestMatches(List<TxnLogEntry> writes) {
    receive(writes.stream().map(this::commit).toList().getLast());
    assertThat(observer.getDataTree().getTreeDigest()).isEqualTo(leader.getTreeDigest());
    assertGap("does not match");
  }

  @Test
  void failedRequestsWaitForTheNextDigest() {
    receive(failedRequest(EPOCH_2 + 1));
    receive(failedRequest(EPOCH_3 + 1));
    assertThat(check.findGap()).isEmpty();
    assertThat(verifiedZxid()).isEqualTo(1);

    receive(commit(setData(EPOCH_3 + 2, "/a", 1)));
    assertContinuousUpTo(EPOCH_3 + 2);
  }

  @Test
  void failedRequestsDoNotWaitIndefinitely() {
    receive(failedRequest(EPOCH_2 + 1));
    now = now.plusSeconds(31);
    assertGap("no digest shows");
  }

  @Test
  void electionWithoutDigestsIsAGap() {
    receive(setData(EPOCH_2 + 1, "/a", 1));
    assertGap("digest.enabled is false");
  }

  @Test
  void wrongOrMissingDigestWithinAnEpochIsNoGap() {
    receive(withDigest(setData(2, "/a", 1), 42));
    receive(setData(3, "/a", 2));
    assertContinuousUpTo(3);
  }

  @Test
  void mismatchWhileTheObserverLoadsAFuzzySnapshotIsNoGap() throws IOException {
    var first = commit(setData(EPOCH_2 + 1, "/a", 1));
    var second = commit(createTxn(EPOCH_2 + 2, "/b", 2));
    files.writeSnapshot(1, createTxn(1, "/a", 1), second);
    files.writeLog(first, second);
    observer.clear();
    observer.loadDataBase();
    assertContinuousUpTo(EPOCH_2 + 2);
  }

  /** ZooKeeper applies the rest of its log in this way when it loses the leader. */
  @Test
  void transactionsThatAreAppliedFromTheLogAfterADisconnectAreChecked() throws IOException {
    commit(setData(2, "/a", 1));
    files.writeLog(commit(createTxn(EPOCH_2 + 1, "/b", 2)));
    observer.fastForwardDataBase();
    assertGap("does not match");
  }
}
