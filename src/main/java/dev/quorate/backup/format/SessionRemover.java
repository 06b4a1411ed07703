package dev.quorate.backup.format;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Copies the content of a snapshot as if all sessions were closed: without the sessions and their
 * ephemeral znodes. A scan of the snapshot first reports where each znode is, so that the copy
 * parses nothing. All positions are those in the uncompressed file.
 */
final class SessionRemover {
  /** The znodes above the next one, with its parent first. A snapshot is in depth-first order. */
  private final Deque<Ancestor> ancestors = new ArrayDeque<>();

  private final SortedMap<Long, Edit> editsByStart = new TreeMap<>();
  private long treeStart;
  private long treeEnd;
  private long removedBytes;

  private record Ancestor(int pathLength, long end) {}

  /**
   * A range that is not copied.
   *
   * @param isPzxid true for the last field of a znode that loses a child, which gets a new value;
   *     false for an ephemeral znode
   */
  private record Edit(long end, boolean isPzxid) {}

  void addZnode(String path, boolean isEphemeral, long start, long end) {
    int parentLength = path.lastIndexOf('/');
    while (!ancestors.isEmpty() && ancestors.peek().pathLength() > parentLength) {
      ancestors.pop();
    }
    if (isEphemeral) {
      long parentEnd = ancestors.element().end();
      editsByStart.put(parentEnd - Long.BYTES, new Edit(parentEnd, true));
      editsByStart.put(start, new Edit(end, false));
      removedBytes += end - start;
    } else {
      ancestors.push(new Ancestor(path.length(), end));
    }
  }

  /** Sets the range with the ACLs and all znodes. */
  void setTree(long start, long end) {
    treeStart = start;
    treeEnd = end;
  }

  long remainingBytes() {
    return treeEnd - treeStart - removedBytes;
  }

  /**
   * Writes an empty list of sessions and the remaining tree.
   *
   * @param snapshot the scanned file, from its first byte
   * @param zxid the transaction that closes the sessions
   */
  void copy(InputStream snapshot, OutputStream target, long zxid) throws IOException {
    var in = new DataInputStream(snapshot);
    var out = new DataOutputStream(target);
    var buffer = new byte[PortableDataTree.BUFFER_SIZE];
    out.writeInt(0);
    in.skipNBytes(treeStart);
    long position = treeStart;
    for (var edit : editsByStart.entrySet()) {
      transfer(in, out, edit.getKey() - position, buffer);
      position = edit.getValue().end();
      in.skipNBytes(position - edit.getKey());
      if (edit.getValue().isPzxid()) {
        out.writeLong(zxid);
      }
    }
    transfer(in, out, treeEnd - position, buffer);
    // Gzip compares its checksum only at the end of the file.
    in.transferTo(OutputStream.nullOutputStream());
  }

  private static void transfer(DataInputStream in, OutputStream out, long bytes, byte[] buffer)
      throws IOException {
    for (long left = bytes; left > 0; left -= buffer.length) {
      int length = (int) Math.min(left, buffer.length);
      in.readFully(buffer, 0, length);
      out.write(buffer, 0, length);
    }
  }
}
