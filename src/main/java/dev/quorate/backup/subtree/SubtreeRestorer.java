package dev.quorate.backup.subtree;

import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.model.Sleeper;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.SubtreeSession;
import dev.quorate.zookeeper.znode.ZnodeState;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a subtree into a running ensemble, until a comparison with the source finds nothing left
 * to do.
 *
 * @param maxRounds how often it writes before it gives up
 */
record SubtreeRestorer(SubtreeSession session, SubtreeTask task, Sleeper sleeper, int maxRounds) {
  private static final Logger LOG = LoggerFactory.getLogger(SubtreeRestorer.class);
  private static final int MAX_ROUNDS = 20;
  private static final int MAX_LISTED_CONFLICTS = 10;
  private static final int MAX_LISTED_PATH_BYTES = 200;
  private static final int MAX_LISTED_IDENTITIES = 10;

  /** A cautious rate for the estimate. */
  private static final int WRITES_PER_SECOND = 1000;

  SubtreeRestorer(SubtreeSession session, SubtreeTask task, Sleeper sleeper) {
    this(session, task, sleeper, MAX_ROUNDS);
  }

  /**
   * Restores the source, or only plans the restore in a dry run.
   *
   * @throws IOException if the restore is rejected or does not finish
   */
  SubtreeResult restore(SubtreeSource source) throws IOException, InterruptedException {
    var request = task.request();
    if (source.znodes().isEmpty()) {
      throw new IOException(
          "spec.path: %s did not exist at %s, or had only ephemeral znodes; check the path and the time with kubectl zk changes"
              .formatted(request.path(), request.until()));
    }
    RestorePlan first = null;
    Set<String> regained = Set.of();
    var obstacle = "";
    var writer = new BatchWriter(session, task.target().maxBuffer());
    Map<String, ZnodeState> justCreated = Map.of();
    // The last round only verifies the writes of the round before it.
    for (int round = 0; round <= maxRounds; round++) {
      try {
        var live = session.read(request.path(), justCreated, writer.batchLimit());
        var plan = new RestorePlan(source.znodes(), live, request.replace());
        new SubtreeRestoreGuards(session, task).check(plan, live);
        if (first == null) {
          regained = RegainedAccess.find(source, plan, live, readParentAcl());
          first = plan;
        }
        if (request.dryRun() || plan.writes() == 0) {
          return toResult(source, first, plan, regained);
        }
        if (round == maxRounds) {
          break;
        }
        LOG.info("restoring {} with {} writes", request.path(), plan.writes());
        obstacle = "a client keeps changing the subtree";
        writer.write(plan);
        justCreated = plan.created;
      } catch (RequestFailedException e) {
        justCreated = Map.of();
        obstacle = e.getMessage();
        LOG.warn("a request failed, so the subtree is read again: {}", obstacle);
        sleeper.sleep(SubtreeJob.POLL_INTERVAL);
      }
    }
    throw new IOException(
        "the restore of %s is incomplete after %d attempts: %s; stop the application that uses the path, check that the ensemble is ready, and restore again"
            .formatted(request.path(), maxRounds, obstacle));
  }

  private List<AclEntry> readParentAcl() throws RequestFailedException {
    var parent = ZnodePaths.parent(task.request().path());
    return session.session().readAcl(parent).map(ZnodeWithAcl::acl).orElse(List.of());
  }

  /**
   * Describes the restore.
   *
   * @param plan the first plan
   * @param last the plan that verified the result
   */
  private SubtreeResult toResult(
      SubtreeSource source, RestorePlan plan, RestorePlan last, Set<String> regained) {
    var request = task.request();
    var conflicts = request.replace() ? plan.conflicts : last.conflicts;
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
    var zxid = Long.toHexString(source.zxid());
    return new SubtreeResult(
            true,
            "%s; the last restored transaction has zxid 0x%s, and the data is from %s%s"
                .formatted(message, zxid, source.time(), warnings(source, last, regained)),
            plan.created.size(),
            plan.deleted.size(),
            conflicts.size(),
            listed,
            source.time(),
            zxid)
        .shortened();
  }

  private static String warnings(SubtreeSource source, RestorePlan plan, Set<String> regained) {
    var warnings = new StringBuilder();
    if (source.hasLaterGap()) {
      warnings.append(
          "; warning: the archive has a gap after that time, so sequence counters come from a later backup, and a znode that was deleted within the gap may issue a number again");
    }
    if (!plan.placeholders.isEmpty()) {
      warnings.append(
          "; warning: %d znodes have the placeholder of an unfinished restore instead of data, for example %s"
              .formatted(plan.placeholders.size(), plan.placeholders.first()));
    }
    if (!regained.isEmpty()) {
      regained.forEach(identity -> LOG.info("regains access: {}", identity));
      warnings
          .append("; warning: the restored ACLs grant access that the live znodes do not, to ")
          .append(regained.stream().limit(MAX_LISTED_IDENTITIES).collect(Collectors.joining(", ")));
      if (regained.size() > MAX_LISTED_IDENTITIES) {
        warnings.append(" and %d more".formatted(regained.size() - MAX_LISTED_IDENTITIES));
      }
    }
    return warnings.toString();
  }
}
