package dev.quorate.backup.job;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.TestBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The data tree and transaction log of a server. The test controls each transaction and its
 * timestamp.
 */
final class FakeServerLog {
  static final long SESSION = 7;
  private static final int DIGEST_VERSION = 2;

  private final DataTree tree = new DataTree();
  private final Path folder;
  private final FileTxnLog log;

  /**
   * Creates an empty log.
   *
   * @param folder an empty directory
   */
  FakeServerLog(Path folder) throws IOException {
    FileTxnLog.setPreallocSize(0);
    this.folder = folder;
    this.log = new FileTxnLog(Files.createDirectories(logDirectory()).toFile());
    startEpoch(1);
  }

  /** Returns the log directory, which has one file for each transaction. */
  Path logDirectory() {
    return folder.resolve("log");
  }

  long zxid() {
    return tree.lastProcessedZxid;
  }

  void startEpoch(long epoch) {
    tree.lastProcessedZxid = epoch << Integer.SIZE;
  }

  void create(String path, Instant time) throws IOException {
    var node = new CreateTxn(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1);
    commit(ZooDefs.OpCode.create, node, time);
  }

  void commit(int type, Record transaction, Instant time) throws IOException {
    var header = new TxnHeader(SESSION, 1, zxid() + 1, time.toEpochMilli(), type);
    tree.processTxn(header, transaction);
    log.append(
        new Request(header, transaction, new TxnDigest(DIGEST_VERSION, tree.getTreeDigest())));
    log.rollLog();
    log.commit();
  }

  /**
   * Stores a backup of the current data, with the session open.
   *
   * @param cluster as {@code namespace/name}; the namespace is also used as the uid
   */
  void backUp(BackupRepository backupRepository, String name, String cluster, Instant taken)
      throws IOException {
    backUp(backupRepository, name, cluster, cluster.replaceFirst("/.*", ""), taken);
  }

  /** Stores a backup for a cluster with the given uid. */
  void backUp(
      BackupRepository backupRepository, String name, String cluster, String uid, Instant taken)
      throws IOException {
    var data = Files.createTempDirectory(folder, "member");
    var files = Files.createDirectory(data.resolve("version-2"));
    var sessions = new ConcurrentHashMap<Long, Integer>();
    sessions.put(SESSION, 30_000);
    new FileSnap(files.toFile())
        .serialize(
            tree, sessions, files.resolve("snapshot." + Long.toHexString(zxid())).toFile(), false);
    var plain = data.resolve("plain");
    int nodes = OfflineDatabase.loadFromMember(data).writeBackup(plain).znodeCount();
    var key = backupRepository.key();
    var stored = key.isPresent() ? data.resolve("encrypted") : plain;
    if (key.isPresent()) {
      key.get().encrypt(plain, stored);
    }
    TestBackups.save(
        backupRepository,
        name,
        stored,
        new BackupManifest(
            cluster,
            uid,
            null,
            "nightly",
            taken.toString(),
            Long.toHexString(zxid()),
            nodes,
            "",
            Files.size(stored),
            BackupRepository.sha256(stored),
            key.map(BackupKey::fingerprint).orElse(null),
            null,
            null));
  }
}
