package dev.quorate.backup.subtree;

import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.SubtreeSession;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.Op;

/**
 * Writes a {@link RestorePlan} as multis whose requests and responses both fit into {@code
 * jute.maxbuffer}.
 */
record BatchWriter(SubtreeSession session, int maxBuffer) {
  /** Larger multis delay the requests of other clients noticeably. */
  private static final int MAX_OPERATIONS = 500;

  private static final int MAX_BATCH_BYTES = 256 * 1024;

  /** The header of a request or response, and the end marker of a multi. */
  static final int ENVELOPE_BYTES = 25;

  private static final int OPERATION_HEADER_BYTES = 9;

  /** A result has at most a path with its length, and a stat. */
  private static final int RESULT_BYTES = 4 + 68;

  int batchLimit() {
    return Math.min(maxBuffer, MAX_BATCH_BYTES) - ENVELOPE_BYTES;
  }

  void write(RestorePlan plan) throws RequestFailedException {
    int limit = batchLimit();
    var batch = new ArrayList<Op>();
    int bytes = 0;
    for (var step : plan.steps) {
      for (int i = step.from(); i < step.to(); i++) {
        var operations = step.operations().apply(i);
        int size = size(operations);
        if (!batch.isEmpty() && (bytes + size > limit || batch.size() >= MAX_OPERATIONS)) {
          session.commit(List.copyOf(batch));
          batch.clear();
          bytes = 0;
        }
        batch.addAll(operations);
        bytes += size;
      }
    }
    if (!batch.isEmpty()) {
      session.commit(batch);
    }
    for (var change : plan.aclChanges.entrySet()) {
      session.setAcl(change.getKey(), change.getValue());
    }
  }

  /**
   * Returns an upper bound for the bytes that the operations need in the request and in the
   * response.
   */
  static int size(List<Op> operations) {
    int size = 0;
    for (var operation : operations) {
      var request = new DataOutputStream(OutputStream.nullOutputStream());
      try {
        operation.toRequestRecord().serialize(new BinaryOutputArchive(request), "request");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      int responseSize = RESULT_BYTES + operation.getPath().getBytes(StandardCharsets.UTF_8).length;
      size += OPERATION_HEADER_BYTES + Math.max(request.size(), responseSize);
    }
    return size;
  }
}
