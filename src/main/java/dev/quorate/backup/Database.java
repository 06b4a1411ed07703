package dev.quorate.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.util.SerializeUtils;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * All that an ensemble stores, at one moment. A member writes its snapshots while it goes on to
 * serve, so only together with the log that followed are they one state; here they are loaded as a
 * server loads them, and written as a snapshot that needs no log.
 */
public final class Database {
  /** It holds everything that applications store. */
  private static final FileAttribute<?> FOR_ITS_OWNER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  /** With the usual one, a gigabyte takes two million calls of the system. */
  private static final int BUFFER = 1 << 16;

  private static final int SNAPSHOT_VERSION = 2;
  private static final long ANY_DATABASE = -1;

  static {
    // Else the owner of a node that lives for some time is taken for a session.
    System.setProperty("zookeeper.extendedTypesEnabled", "true");
  }

  private final DataTree tree;
  private final ConcurrentHashMap<Long, Integer> sessions;
  private final long leaders;

  private Database(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, long leaders) {
    this.tree = tree;
    this.sessions = sessions;
    this.leaders = leaders;
  }

  /**
   * From the files of a member, as they are below {@code version-2} in a folder.
   *
   * @throws IOException when they cannot be read, or are not one whole state
   */
  public static Database ofMember(Path folder) throws IOException {
    var tree = new PortableTree();
    var broken = new AtomicBoolean();
    tree.addDigestWatcher(_ -> broken.set(true));
    var sessions = new ConcurrentHashMap<Long, Integer>();
    var files = folder.resolve("version-2");
    if (new FileSnap(files.toFile()).deserialize(tree, sessions) == -1) {
      throw new IOException("the member has no complete snapshot");
    }
    try (var log = new LogReader(files, tree.lastProcessedZxid)) {
      for (var entry = log.next(); entry != null; entry = log.next()) {
        track(entry, sessions);
        tree.processTxn(entry.getHeader(), entry.getTxn());
        tree.compareDigest(entry.getHeader(), entry.getTxn(), entry.getDigest());
      }
    }
    var digest = tree.getDigestFromLoadedSnapshot();
    long end = digest == null ? tree.endWithoutDigest() : digest.getZxid();
    if (broken.get() || end > tree.lastProcessedZxid) {
      throw new IOException(
          "the log does not lead to the end of the snapshot, so the data is not one state");
    }
    var leaders = files.resolve("currentEpoch");
    return new Database(
        tree,
        sessions,
        Files.exists(leaders) ? Long.parseLong(Files.readString(leaders).strip()) : 0);
  }

  /**
   * From a backup.
   *
   * @throws IOException when it is damaged, or none
   */
  public static Database ofBackup(Path file) throws IOException {
    var tree = new PortableTree();
    var sessions = new ConcurrentHashMap<Long, Integer>();
    try (var stream = new CheckedInputStream(unpack(file), new Adler32())) {
      var archive = BinaryInputArchive.getArchive(stream);
      FileSnap.deserialize(tree, sessions, archive);
      SnapStream.checkSealIntegrity(stream, archive);
      if (tree.deserializeZxidDigest(archive, 0)) {
        SnapStream.checkSealIntegrity(stream, archive);
      }
      if (tree.deserializeLastProcessedZxid(archive)) {
        SnapStream.checkSealIntegrity(stream, archive);
      }
    }
    // A snapshot that a member wrote while it served has nodes of two moments.
    var whole = tree.getDigestFromLoadedSnapshot();
    if (whole == null || whole.getDigest() != tree.getTreeDigest()) {
      throw new IOException(
          "the data is not that of one moment; use a file that backup has written");
    }
    return new Database(tree, sessions, 0);
  }

  /** The snapshot in a backup, also when somebody has unpacked the file. */
  public static InputStream unpack(Path file) throws IOException {
    var plain = new BufferedInputStream(Files.newInputStream(file));
    try {
      plain.mark(2);
      boolean isPacked = plain.read() == 0x1f && plain.read() == 0x8b;
      plain.reset();
      return isPacked ? new BufferedInputStream(new GZIPInputStream(plain)) : plain;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  /**
   * Goes on by the transactions of a server. Each says what the tree is like after it, so a log
   * that belongs to other data is found out.
   *
   * @param folder with its log
   * @param upTo none later than this is taken
   * @throws IOException when one is missing, or the log is that of another history
   */
  public void replay(Path folder, long upTo) throws IOException {
    try (var log = new LogReader(folder, zxid())) {
      for (var entry = log.next(); entry != null; entry = log.next()) {
        var header = entry.getHeader();
        if (Long.compareUnsigned(header.getZxid(), zxid()) <= 0) {
          continue;
        }
        if (Long.compareUnsigned(header.getZxid(), upTo) > 0) {
          return;
        }
        if (!LogFiles.follows(header.getZxid(), zxid())) {
          throw new MissingTransactions(zxid(), header.getZxid());
        }
        apply(entry);
      }
    }
  }

  private void apply(TxnLogEntry entry) throws IOException {
    var header = entry.getHeader();
    var after = entry.getDigest();
    tree.processTxn(header, entry.getTxn(), after);
    if (after != null
        && after.getVersion() == PortableTree.DIGEST_VERSION
        && after.getTreeDigest() != tree.getTreeDigest()) {
      throw new IOException(
          "transaction 0x%x belongs to other data than that before it".formatted(header.getZxid()));
    }
    track(entry, sessions);
  }

  private static void track(TxnLogEntry entry, Map<Long, Integer> sessions) {
    var header = entry.getHeader();
    if (entry.getTxn() instanceof CreateSessionTxn session) {
      sessions.put(header.getClientId(), session.getTimeOut());
    } else if (header.getType() == ZooDefs.OpCode.closeSession) {
      sessions.remove(header.getClientId());
    }
  }

  /** What tells one state from another. */
  public record Contents(long zxid, int nodes, long digest) {}

  public Contents contents() {
    return new Contents(zxid(), nodes(), tree.getTreeDigest());
  }

  /**
   * Writes a backup. Whether it can be read is for {@link #check} to say, in which this one need
   * not be in memory any more.
   *
   * @param file must not be there yet
   * @return what to check it for
   */
  public Contents write(Path file) throws IOException {
    writePacked(file, true);
    return contents();
  }

  /** Writes the snapshot of {@link #writeAsMember} into a new gzip file. */
  public void writeForMember(Path file) throws IOException {
    writePacked(file, false);
  }

  private void writePacked(Path file, boolean isBackup) throws IOException {
    try (var out = FileChannel.open(file, Set.of(CREATE_NEW, WRITE), FOR_ITS_OWNER);
        var packed = new GZIPOutputStream(Channels.newOutputStream(out), BUFFER)) {
      writeSnapshot(packed, isBackup);
      packed.finish();
      out.force(true);
    }
  }

  /**
   * Writes the format of {@link FileSnap}. A backup ends with the digest and the last zxid. A
   * member's snapshot has neither: a server fails on a section that its settings do not expect, but
   * every server accepts that both are missing.
   */
  private void writeSnapshot(OutputStream out, boolean isBackup) throws IOException {
    var buffer = new BufferedOutputStream(out, BUFFER);
    var stream = new CheckedOutputStream(buffer, new Adler32());
    var archive = BinaryOutputArchive.getArchive(stream);
    new FileHeader(FileSnap.SNAP_MAGIC, SNAPSHOT_VERSION, ANY_DATABASE)
        .serialize(archive, "fileheader");
    SerializeUtils.serializeSnapshot(tree, archive, sessions);
    SnapStream.sealStream(stream, archive);
    if (isBackup && tree.serializeZxidDigest(archive)) {
      SnapStream.sealStream(stream, archive);
    }
    if (isBackup && tree.serializeLastProcessedZxid(archive)) {
      SnapStream.sealStream(stream, archive);
    }
    buffer.flush();
  }

  /** How many bytes a member's snapshot of it has. */
  public long size() throws IOException {
    var counter = new Counter();
    writeSnapshot(counter, false);
    return counter.bytes;
  }

  /** Keeps nothing of what is written. */
  private static final class Counter extends OutputStream {
    private long bytes;

    @Override
    public void write(int one) {
      bytes++;
    }

    @Override
    public void write(byte[] some, int offset, int length) {
      bytes += length;
    }
  }

  /**
   * Reads a backup back.
   *
   * @throws IOException when it is not what was written; then it is deleted
   */
  public static void check(Path file, Contents written) throws IOException {
    if (!ofBackup(file).contents().equals(written)) {
      Files.delete(file);
      throw new IOException("what was written is not what was read back");
    }
  }

  /** The last transaction that is in it. */
  public long zxid() {
    return tree.lastProcessedZxid;
  }

  /**
   * The same data as the beginning of another history. No session goes on in it: whoever holds a
   * lock, or waits for a change, has to learn that this is another moment.
   *
   * @param zxid above everything that servers have seen, because they compare only numbers to find
   *     out whether another one has the data
   */
  public Database as(long zxid) {
    var owners = new TreeSet<>(tree.getSessions());
    owners.addAll(sessions.keySet());
    for (long session : owners) {
      tree.processTxn(new TxnHeader(session, 0, zxid, 0, ZooDefs.OpCode.closeSession), null);
    }
    sessions.clear();
    tree.lastProcessedZxid = zxid;
    return this;
  }

  /**
   * Writes the files with which a member begins.
   *
   * @param folder that is its {@code version-2}
   * @param epoch of its last leader
   */
  public void writeAsMember(Path folder, long epoch) throws IOException {
    var snapshot = folder.resolve("snapshot." + Long.toHexString(zxid()));
    try (var out = FileChannel.open(snapshot, CREATE, TRUNCATE_EXISTING, WRITE)) {
      writeSnapshot(Channels.newOutputStream(out), false);
      out.force(true);
    }
    Files.writeString(folder.resolve("acceptedEpoch"), Long.toString(epoch));
    Files.writeString(folder.resolve("currentEpoch"), Long.toString(epoch));
  }

  DataTree tree() {
    return tree;
  }

  /** How many nodes there are, ZooKeeper's own included. */
  public int nodes() {
    return tree.getNodeCount();
  }

  /** Names of the nodes right below one; none when that is not there. */
  public Set<String> children(String path) {
    var node = tree.getNode(path);
    return node == null ? Set.of() : Set.copyOf(node.getChildren());
  }

  /** Whether anybody has stored anything. */
  public boolean isUsed() {
    return children("/").stream().anyMatch(child -> !child.equals("zookeeper"));
  }

  /**
   * The last leader that it has followed, who may have written nothing. Whoever takes the data over
   * has to begin above it.
   */
  public long epoch() {
    return Math.max(leaders, zxid() >>> Integer.SIZE);
  }
}
