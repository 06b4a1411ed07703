package dev.quorate.cli.tree;

import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PacingClock;
import dev.quorate.zookeeper.znode.ZnodeBrowser.Query;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a {@link TreeScan} at a limited rate, and reports its progress.
 *
 * @param rate the maximum number of requests per second
 */
public record PacedScan(
    Function<List<Query>, List<ZnodeLookup>> server,
    int rate,
    PacingClock clock,
    Consumer<String> progress) {
  /** Hides the round trip through the API server, but stays below globalOutstandingLimit. */
  private static final int MAX_BATCH = 250;

  private static final long PROGRESS_INTERVAL = TimeUnit.SECONDS.toNanos(5);

  /**
   * Offers the znodes of a subtree to the selection, and returns why any could not be read.
   *
   * @param stopsAtLimit whether the scan ends as soon as the selection overflows
   */
  public List<String> run(String path, ZnodeSelection selection, boolean stopsAtLimit)
      throws InterruptedException {
    var gaps = new ScanGaps();
    var scan = new TreeScan(path, selection::offer, gaps);
    var unknown = new ArrayList<String>();
    long reported = clock.nanos();
    try {
      while (!scan.isFinished() && !(stopsAtLimit && selection.isTruncated())) {
        long start = clock.nanos();
        if (start - reported >= PROGRESS_INTERVAL) {
          reported = start;
          progress.accept("Scanned %d znodes so far.".formatted(selection.scanned()));
        }
        int requests = scan.advance(Math.clamp(rate / 10, 1, MAX_BATCH), server);
        // Time lost to a slow member is not made up for, which would add to its load.
        clock.waitUntil(start + TimeUnit.SECONDS.toNanos(requests) / rate);
      }
    } catch (CommandException | KubernetesClientException e) {
      unknown.add(
          "The scan stopped after %d znodes. %s".formatted(selection.scanned(), e.getMessage()));
    }
    scan.abandon();
    unknown.addAll(gaps.messages());
    return unknown;
  }
}
