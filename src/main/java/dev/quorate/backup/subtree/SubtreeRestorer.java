package dev.quorate.backup.subtree;

import dev.quorate.model.job.SubtreeResult;
import dev.quorate.model.job.SubtreeTask;
import dev.quorate.zookeeper.RequestFailedException;
import dev.quorate.zookeeper.SubtreeSession;
import dev.quorate.zookeeper.ZnodeState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a subtree into a running ensemble, until a comparison with the source finds nothing left
 * to do.
 */
record SubtreeRestorer(SubtreeSession session, SubtreeTask task) {
  private static final Logger LOG = LoggerFactory.getLogger(SubtreeRestorer.class);
  private static final int MAX_ROUNDS = 20;
  private static final int MAX_LISTED_CONFLICTS = 10;
  private static final int MAX_LISTED_PATH_BYTES = 200;

  /** A cautious rate for the estimate; see docs/reference/performance.md. */
  private static final int WRITES_PER_SECOND = 1000;

  /**
   * Restores the source, or only plans the restore in a dry run.
   *
   * @throws IOException if the restore is rejected or does not finish
   */
  SubtreeResult restore(NavigableMap<String, ZnodeState> source)
      throws IOException, InterruptedException {
    var request = task.request();
    if (source.isEmpty()) {
      throw new IOException(
          "spec.path: %s did not exist at %s, or had only ephemeral znodes; check the path and the time with kubectl zk changes"
              .formatted(request.path(), request.until()));
    }
    RestorePlan first = null;
    var obstacle = "";
    var writer = new BatchWriter(session, task.target().maxBuffer());
    Map<String, ZnodeState> justCreated = Map.of();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      try {
        var live = session.read(request.path(), justCreated, writer.batchLimit());
        var plan = new RestorePlan(source, live, request.replace());
        new RestoreChecks(session, task).check(plan, live);
        first = Objects.requireNonNullElse(first, plan);
        if (request.dryRun() || plan.writes() == 0) {
          return toResult(first, request.replace() ? first.conflicts : plan.conflicts);
        }
        LOG.info("restoring {} with {} writes", request.path(), plan.writes());
        obstacle = "a client keeps changing the subtree";
        writer.write(plan);
        justCreated = plan.created;
      } catch (RequestFailedException e) {
        justCreated = Map.of();
        obstacle = e.getMessage();
        LOG.warn("a request failed, so the subtree is read again: {}", obstacle);
        SubtreeJob.pause();
      }
    }
    throw new IOException(
        "the restore of %s is incomplete after %d attempts: %s; stop the application that uses the path, check that the ensemble is ready, and restore again"
            .formatted(request.path(), MAX_ROUNDS, obstacle));
  }

  private SubtreeResult toResult(RestorePlan plan, Set<String> conflicts) {
    var request = task.request();
    conflicts.forEach(path -> LOG.info("conflict: {}", path));
    var message =
        request.dryRun()
            ? "the restore would create %d znodes, delete %d and %s %d that differ; it needs %d writes and about %d s"
                .formatted(
                    plan.created.size(),
                    plan.deleted.size(),
                    request.replace() ? "replace" : "keep",
                    conflicts.size(),
                    plan.writes(),
                    Math.ceilDiv(plan.writes(), WRITES_PER_SECOND))
            : "the restore created %d znodes, deleted %d and %s %d that differed; the result was compared with the data of %s"
                .formatted(
                    plan.created.size(),
                    plan.deleted.size(),
                    request.replace() ? "replaced" : "kept",
                    conflicts.size(),
                    request.until());
    var listed =
        conflicts.stream()
            .filter(path -> path.getBytes(StandardCharsets.UTF_8).length <= MAX_LISTED_PATH_BYTES)
            .limit(MAX_LISTED_CONFLICTS)
            .toList();
    return new SubtreeResult(
        true, message, plan.created.size(), plan.deleted.size(), conflicts.size(), listed);
  }
}
