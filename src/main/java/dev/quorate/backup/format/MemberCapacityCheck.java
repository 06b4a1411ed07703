package dev.quorate.backup.format;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.spec.RecordLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.EphemeralType;

/**
 * Checks before a restore that the members can load the data with their heap, {@code
 * jute.maxbuffer} and TTL settings. A member receives only a snapshot without ephemeral znodes, so
 * those do not count, and neither do the transactions that were replayed.
 */
public final class MemberCapacityCheck {

  /** The bytes reserved for the other fields of a request that writes the znode. */
  private static final int REQUEST_OVERHEAD = 1024;

  private static final int MAX_QUOTED_PATH_LENGTH = 200;

  static final String ACCESS_RECORDS = "/zookeeper/quorate/access";

  private final MemberLimits limits;
  private final HeapEstimate heap;
  private final SortedSet<String> ttlZnodes = new TreeSet<>();
  private long largestField;
  private String largestFieldPath = "";
  private boolean hasAccessRecords;

  public MemberCapacityCheck(MemberLimits limits) {
    this.limits = limits;
    this.heap = new HeapEstimate(limits);
  }

  void add(String storedPath, DataNode node, List<ACL> acl) {
    if (PortableDataTree.isEphemeral(node)) {
      return;
    }
    var path = storedPath.isEmpty() ? "/" : storedPath;
    int data = node.getData() == null ? 0 : node.getData().length;
    heap.add(path, data);
    hasAccessRecords |= path.startsWith(ACCESS_RECORDS + "/");
    long field = Math.max(data, length(path));
    for (var entry : acl) {
      field = Math.max(field, length(entry.getId().getId()));
    }
    if (field > largestField) {
      largestField = field;
      largestFieldPath = path;
    }
    if (EphemeralType.get(node.stat.getEphemeralOwner()) == EphemeralType.TTL) {
      ttlZnodes.add(path);
    }
  }

  /**
   * Rejects data that the members would fail to load, or would change.
   *
   * @throws IOException with every setting that has to change, and its new value
   */
  public void check(boolean supportsTtlZnodes) throws IOException {
    List<String> problems = new ArrayList<>();
    if (largestField > limits.maxFieldBytes()) {
      problems.add(
          "znode %s has %d bytes, and the members load at most %d (jute.maxbuffer plus jute.maxbuffer.extrasize); set jute.maxbuffer: \"%d\" or more in spec.config"
              .formatted(
                  abbreviate(largestFieldPath),
                  largestField,
                  limits.maxFieldBytes(),
                  neededBuffer()));
    }
    heap.findShortage().ifPresent(problems::add);
    if (!ttlZnodes.isEmpty() && !supportsTtlZnodes) {
      problems.add(
          "the data has %d TTL znodes, for example %s, which the members would delete; set extendedTypesEnabled: \"true\" in spec.config"
              .formatted(ttlZnodes.size(), abbreviate(ttlZnodes.first())));
    }
    if (!problems.isEmpty()) {
      throw new IOException(String.join(". Also, ", problems));
    }
  }

  /** Whether the data needs members that enforce access rules. */
  public boolean hasAccessRecords() {
    return hasAccessRecords;
  }

  /** Describes the keys of {@code spec.config} whose defaults do not suit the data. */
  List<String> describeRequiredConfig() {
    List<String> settings = new ArrayList<>();
    if (largestField + REQUEST_OVERHEAD > RecordLimit.DEFAULT_REQUEST) {
      settings.add(
          ("The znode %s has %d bytes. Set jute.maxbuffer: \"%d\" or more in spec.config, and the"
                  + " same value in the clients, so that they can read and write it.")
              .formatted(abbreviate(largestFieldPath), largestField, neededBuffer()));
    }
    if (!ttlZnodes.isEmpty()) {
      settings.add(
          ("The data has TTL znodes, for example %s. Set extendedTypesEnabled: \"true\" in"
                  + " spec.config before you restore.")
              .formatted(abbreviate(ttlZnodes.first())));
    }
    return settings;
  }

  /**
   * Returns a {@code jute.maxbuffer} that lets clients write the znode again. The extra buffer size
   * does not apply to client requests.
   */
  private long neededBuffer() {
    return Math.ceilDiv(largestField + length(largestFieldPath) + REQUEST_OVERHEAD, MEBIBYTE)
        * MEBIBYTE;
  }

  private static int length(String text) {
    return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** A container's termination message holds only 4096 bytes. */
  static String abbreviate(String path) {
    return path.length() <= MAX_QUOTED_PATH_LENGTH
        ? path
        : path.substring(0, MAX_QUOTED_PATH_LENGTH) + "...";
  }
}
