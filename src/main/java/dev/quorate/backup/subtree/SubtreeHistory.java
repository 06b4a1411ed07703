package dev.quorate.backup.subtree;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.task.ChangeReport;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.zookeeper.znode.ZnodeState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.server.ByteBufferInputStream;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Observes a replay of the transaction log. It copies a subtree just before the first transaction
 * after the target time, and records the subtree's later changes and the highest value of each
 * sequence counter.
 */
final class SubtreeHistory implements OfflineDatabase.ReplayListener {
  private final SubtreeTask.Request request;
  private long markerSession;
  private final Map<String, Integer> highestCounters = new HashMap<>();
  private final ChangeRecorder changes = new ChangeRecorder();
  private NavigableMap<String, ZnodeState> copy;
  private long copiedZxid;
  private Instant copiedTime;
  private boolean hasReachedMarker;
  private boolean hasLaterGap;
  private boolean hasTransactions;
  private Instant reportStart;
  private boolean mayHaveRestrictedAnyone;

  /**
   * Creates the observer.
   *
   * @param markerSession a session that was opened for this restore, so its first transaction marks
   *     the present
   */
  SubtreeHistory(SubtreeTask.Request request, long markerSession) {
    this.request = request;
    this.markerSession = markerSession;
  }

  /** Records when the backup was taken from which a replay starts. */
  void startFrom(Instant backupTime) {
    if (!hasPassedTargetTime()) {
      copiedTime = backupTime;
      reportStart = backupTime.isAfter(request.until()) ? backupTime : request.until();
    }
  }

  /** Replaces the marker, because the session may have expired since the start. */
  void awaitMarker(long session) {
    markerSession = session;
  }

  boolean hasReachedMarker() {
    return hasReachedMarker;
  }

  boolean hasPassedTargetTime() {
    return copy != null;
  }

  /**
   * A change report must not omit changes, so it skips only backups from before archiving began.
   */
  boolean canSkipGap() {
    return !request.reportOnly() || !hasTransactions;
  }

  ChangeReport changes() {
    return changes.toReport(request.path(), reportStart);
  }

  /**
   * Returns the subtree at the target time, with each counter at the highest value that it has
   * reached.
   */
  SubtreeSource source() {
    copy.replaceAll((path, znode) ->
        new ZnodeState(
            znode.data(),
            znode.acl(),
            znode.version(),
            Math.max(znode.counter(), highestCounters.getOrDefault(path, 0)),
            znode.mode(),
            znode.ttl(),
            znode.czxid()));
    return new SubtreeSource(
        copy, copiedZxid, copiedTime, hasLaterGap, hasLaterGap || mayHaveRestrictedAnyone);
  }

  /** Copies the subtree from data that is known to be that of the target time. */
  void copyFrom(DataTree tree) {
    copy = request.reportOnly() ? new TreeMap<>() : copyOf(tree);
    copiedZxid = tree.lastProcessedZxid;
  }

  /** Takes the counters from the backup with which the replay continues after a gap. */
  void continueAfterGap(DataTree tree) {
    hasLaterGap = true;
    for (var path : copy.keySet()) {
      var znode = tree.getNode(path);
      if (znode != null) {
        raiseCounter(path, znode.stat.getCversion());
      }
    }
  }

  @Override
  public void beforeTransaction(TxnHeader header, Record transaction, DataTree tree)
      throws IOException {
    hasTransactions = true;
    hasReachedMarker |= header.getClientId() == markerSession;
    if (copy == null && header.getTime() > request.until().toEpochMilli()) {
      copyFrom(tree);
    } else if (copy == null) {
      copiedTime = Instant.ofEpochMilli(header.getTime());
    }
    if (!(transaction instanceof MultiTxn multi)) {
      observe(header, transaction, tree);
    } else if (multi.getTxns().stream().noneMatch(part -> part.getType() == OpCode.error)) {
      for (var part : multi.getTxns()) {
        var operation = emptyRecord(part.getType());
        if (operation.isPresent()) {
          ByteBufferInputStream.byteBuffer2Record(ByteBuffer.wrap(part.getData()), operation.get());
          observe(header, operation.get(), tree);
        }
      }
    }
  }

  private static Optional<Record> emptyRecord(int type) {
    return switch (type) {
      case OpCode.create, OpCode.create2 -> Optional.of(new CreateTxn());
      case OpCode.createTTL -> Optional.of(new CreateTTLTxn());
      case OpCode.createContainer -> Optional.of(new CreateContainerTxn());
      case OpCode.delete, OpCode.deleteContainer -> Optional.of(new DeleteTxn());
      case OpCode.setData -> Optional.of(new SetDataTxn());
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether the operation may take permissions from world:anyone in or above the subtree.
   */
  private boolean mayRestrictAnyone(Record operation, DataTree tree) {
    return switch (operation) {
      case SetACLTxn set when isAncestor(set.getPath()) || copy.containsKey(set.getPath()) -> {
        var znode = tree.getNode(set.getPath());
        yield znode == null || RegainedAccess.restrictsAnyone(tree.getACL(znode), set.getAcl());
      }
      case CreateTxn create -> isRecreatedWithLessAccess(create.getPath(), create.getAcl());
      case CreateTTLTxn create -> isRecreatedWithLessAccess(create.getPath(), create.getAcl());
      case CreateContainerTxn create ->
          isRecreatedWithLessAccess(create.getPath(), create.getAcl());
      case DeleteTxn delete -> isAncestor(delete.getPath());
      case null, default -> false;
    };
  }

  private boolean isRecreatedWithLessAccess(String path, List<ACL> acl) {
    return copy.containsKey(path) && RegainedAccess.restrictsAnyone(copy.get(path).acl(), acl);
  }

  private boolean isAncestor(String path) {
    return !path.equals(request.path()) && ZnodePaths.isWithin(request.path(), path);
  }

  private void observe(TxnHeader header, Record operation, DataTree tree) {
    mayHaveRestrictedAnyone |= hasPassedTargetTime() && mayRestrictAnyone(operation, tree);
    switch (operation) {
      case CreateTxn create ->
          created(header, create.getPath(), create.getData(), create.getParentCVersion());
      case CreateTTLTxn create ->
          created(header, create.getPath(), create.getData(), create.getParentCVersion());
      case CreateContainerTxn create ->
          created(header, create.getPath(), create.getData(), create.getParentCVersion());
      case SetDataTxn set -> changed(header, "setData", set.getPath(), set.getData(), false);
      case SetACLTxn set -> changed(header, "setAcl", set.getPath(), null, false);
      case DeleteTxn delete -> deleted(header, delete.getPath(), tree.getNode(delete.getPath()));
      case null, default -> {
        if (header.getType() == OpCode.closeSession) {
          tree.getEphemerals(header.getClientId())
              .forEach(path -> deleted(header, path, tree.getNode(path)));
        }
      }
    }
  }

  private void created(TxnHeader header, String path, byte[] data, int parentCounter) {
    raiseCounter(ZnodePaths.parent(path), parentCounter);
    changed(header, "create", path, data, false);
  }

  /** The znode is null if the same multi has created it. */
  private void deleted(TxnHeader header, String path, DataNode znode) {
    if (znode == null) {
      changed(header, ChangeRecorder.DELETE, path, null, true);
      return;
    }
    raiseCounter(path, znode.stat.getCversion());
    boolean isRoutine = header.getType() == OpCode.deleteContainer || modeOf(znode).isEphemeral();
    changed(header, ChangeRecorder.DELETE, path, znode.getData(), isRoutine);
  }

  private void raiseCounter(String path, int value) {
    if (value > 0 && ZnodePaths.isWithin(path, request.path())) {
      highestCounters.merge(path, value, Math::max);
    }
  }

  private void changed(
      TxnHeader header, String operation, String path, byte[] data, boolean isRoutine) {
    if (copy != null && request.reportOnly() && ZnodePaths.isWithin(path, request.path())) {
      changes.record(header, operation, path, data == null ? 0 : data.length, isRoutine);
    }
  }

  /**
   * Leaves out ephemeral znodes, and containers that are empty without them, because servers would
   * delete those.
   */
  private NavigableMap<String, ZnodeState> copyOf(DataTree tree) {
    var znodes = new TreeMap<String, ZnodeState>();
    var paths = new ArrayDeque<>(List.of(request.path()));
    while (!paths.isEmpty()) {
      var path = paths.pop();
      var znode = tree.getNode(path);
      if (znode != null && !modeOf(znode).isEphemeral()) {
        var mode = modeOf(znode);
        long ttl = mode.isTTL() ? EphemeralType.TTL.getValue(znode.stat.getEphemeralOwner()) : -1;
        znodes.put(
            path,
            new ZnodeState(
                znode.getData(),
                tree.getACL(znode),
                znode.stat.getVersion(),
                znode.stat.getCversion(),
                mode,
                ttl,
                znode.stat.getCzxid()));
        znode.getChildren().forEach(child -> paths.push(path + "/" + child));
      }
    }
    for (var path : List.copyOf(znodes.descendingKeySet())) {
      if (znodes.get(path).mode().isContainer() && ZnodePaths.below(znodes, path).isEmpty()) {
        znodes.remove(path);
      }
    }
    return znodes;
  }

  private static CreateMode modeOf(DataNode znode) {
    return switch (EphemeralType.get(znode.stat.getEphemeralOwner())) {
      case VOID -> CreateMode.PERSISTENT;
      case NORMAL -> CreateMode.EPHEMERAL;
      case CONTAINER -> CreateMode.CONTAINER;
      case TTL -> CreateMode.PERSISTENT_WITH_TTL;
    };
  }
}
