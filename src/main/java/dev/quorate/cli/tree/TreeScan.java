package dev.quorate.cli.tree;

import dev.quorate.cli.tree.ScannedZnode.Size;
import dev.quorate.zookeeper.znode.ZnodeBrowser.Query;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Walks a whole subtree in batches of requests, and reports each znode after all of its children.
 * The walk is depth first, and forgets finished znodes, so its memory does not grow with the tree.
 * It reads a znode's metadata before its children, to know how large that response will be.
 */
public final class TreeScan {
  /** A batch ends with the request that takes the number of listed children beyond this. */
  private static final int NAMES_PER_BATCH = 5_000;

  /** Bounds the memory if wide znodes are nested. */
  private static final int MAX_PENDING = 250_000;

  private final Deque<Visit> pending = new ArrayDeque<>();
  private final Consumer<ScannedZnode> listener;
  private final ScanGaps gaps;

  /** A znode whose subtree is not finished. */
  private static final class Visit {
    final Visit parent;
    final String name;
    ZnodeMetadata metadata;
    Size size = Size.EMPTY;
    int unfinishedChildren;

    Visit(Visit parent, String name) {
      this.parent = parent;
      this.name = name;
    }

    /** The path is built on demand, because many siblings may share a long prefix. */
    Deque<String> names() {
      var names = new ArrayDeque<String>();
      for (var visit = this; visit != null; visit = visit.parent) {
        names.push(visit.name);
      }
      return names;
    }

    String path() {
      return String.join("/", names()).replace("//", "/");
    }
  }

  public TreeScan(String path, Consumer<ScannedZnode> listener, ScanGaps gaps) {
    this.listener = listener;
    this.gaps = gaps;
    pending.push(new Visit(null, path));
  }

  public boolean isFinished() {
    return pending.isEmpty();
  }

  /** Sends one batch, and returns its size. If the server throws, the scan is unchanged. */
  public int advance(int maxRequests, Function<List<Query>, List<ZnodeLookup>> server) {
    var batch = new ArrayList<Visit>();
    int names = 0;
    for (var visit : pending) {
      batch.add(visit);
      names += visit.metadata == null ? 0 : visit.metadata.children();
      if (batch.size() == maxRequests || names > NAMES_PER_BATCH) {
        break;
      }
    }
    var lookups =
        server.apply(batch.stream().map(v -> new Query(v.path(), v.metadata != null)).toList());
    batch.forEach(_ -> pending.pop());
    for (int i = batch.size() - 1; i >= 0; i--) {
      var visit = batch.get(i);
      switch (lookups.get(i)) {
        case ZnodeLookup.Found found -> accept(visit, found);
        case ZnodeLookup.NotFound _ -> finish(visit, Size.EMPTY); // deleted since it was listed
        case ZnodeLookup.Denied _ -> {
          gaps.add(ScanGaps.Cause.DENIED, visit.path());
          finish(visit, new Size(1, 0, false));
        }
      }
    }
    return batch.size();
  }

  /** Ends the scan early, and reports the unfinished subtrees as incomplete. */
  public void abandon() {
    while (!pending.isEmpty()) {
      var visit = pending.pop();
      finish(visit, new Size(visit.metadata == null ? 0 : 1, 0, false));
    }
  }

  private void accept(Visit visit, ZnodeLookup.Found found) {
    var znode = found.metadata();
    visit.metadata = znode;
    if (znode.children() == 0) {
      finish(visit, new Size(1, znode.bytes(), true));
    } else if (znode.isTooWideToList() || pending.size() + znode.children() > MAX_PENDING) {
      gaps.add(ScanGaps.Cause.TOO_WIDE, visit.path());
      finish(visit, new Size(1L + znode.children(), znode.bytes(), false));
    } else if (found.children().isEmpty()) {
      pending.push(visit); // The next request lists the children.
    } else {
      visit.size = new Size(1, znode.bytes(), true);
      visit.unfinishedChildren = found.children().size();
      found.children().reversed().forEach(child -> pending.push(new Visit(visit, child)));
    }
  }

  /** Reports the znode, and each ancestor that was waiting only for it. */
  private void finish(Visit leaf, Size size) {
    leaf.size = size;
    for (var visit = leaf; visit != null && visit.unfinishedChildren == 0; visit = visit.parent) {
      if (visit.size.znodes() > 0) {
        listener.accept(
            new ScannedZnode(visit.path(), visit.names().size() - 1, visit.metadata, visit.size));
      }
      if (visit.parent != null) {
        visit.parent.size = visit.parent.size.plus(visit.size);
        visit.parent.unfinishedChildren--;
      }
    }
  }
}
