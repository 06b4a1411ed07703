package dev.quorate.cli.command.backup;

import dev.quorate.backup.format.DataSummary;
import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.RequestGuard;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.HistoryEpochs;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Restores a local backup file into an ensemble of one member: uploads the backup to the member's
 * volume, restarts the member, and waits until it serves. The start script installs the backup
 * while no server is running, and rejects it if the ensemble has gained other members in the
 * meantime.
 *
 * @param member the pod name of the only member
 */
record FileRestore(
    ApiConnection apiConnection, CommandContext context, ClusterFacts facts, String member) {
  /** Long, because a pod may have to wait for its volume or its image. */
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(10);

  /** Prints a file of the data directory, or nothing if it does not exist. */
  private static final MemberScript READ_DATA_FILE =
      new MemberScript("file=$QUORATE_DATA_DIR/version-2/$0; [[ ! -r $file ]] || cat \"$file\"");

  private static final MemberScript UPLOAD_BACKUP =
      MemberScript.load(FileRestore.class, "upload-backup.sh");

  private static final MemberScript REMOVE_UPLOAD =
      new MemberScript("rm -rf \"$QUORATE_DATA_DIR\"/to-restore{,.part}");

  /** Has the ID of the restore that the data originates from, if it was restored. */
  private static final String RESTORE_ID_FILE = "restored";

  /** Has the fingerprint of the restored backup, and the digest of the data that was stored. */
  private static final String RESTORE_ORIGIN_FILE = "restored-from";

  /**
   * Returns whether this file was restored before and the member's data has not changed since. The
   * member's data is only downloaded if it originates from the same file.
   */
  boolean isAlreadyRestored(Path file) throws IOException {
    var origin = readDataFile(RESTORE_ORIGIN_FILE);
    return !origin.isEmpty()
        && origin.startsWith(fingerprint(OfflineDatabase.loadFromBackup(file).summary()) + " ")
        && origin.endsWith(
            " " + digest(MemberDatabase.current(member).download(apiConnection).summary()));
  }

  private static String fingerprint(DataSummary summary) {
    return Long.toHexString(summary.zxid()) + "/" + digest(summary);
  }

  private static String digest(DataSummary summary) {
    return Long.toHexString(summary.digest());
  }

  /** Restores the file and returns the exit code of the command. */
  int restore(Path file) throws IOException, InterruptedException {
    var offlineDatabase = OfflineDatabase.loadFromBackup(file);
    var target = new RestoreTarget(apiConnection, facts.resource());
    offlineDatabase.measure(target.limits()).check(target.supportsTtlZnodes());
    var fingerprint = fingerprint(offlineDatabase.summary());
    long backupZxid = offlineDatabase.zxid();
    long epoch = nextEpoch(offlineDatabase);
    // The first zxid is higher than every zxid of the previous data. Otherwise a server with some
    // of the previous data could be mistaken for one that has the backup.
    long firstZxid = epoch << Integer.SIZE;
    var restoreId = UUID.randomUUID().toString();
    var previousPod = pod().get();
    try (var guard = new RequestGuard(context, () -> withdraw(restoreId), cancelCommand())) {
      upload(guard, offlineDatabase.startNewHistory(firstZxid), epoch, restoreId, fingerprint);
      deletePod();
      guard.keepIfOk(ExitCode.OK);
    }
    context.out().printf("Uploaded the backup to %s. The member is restarting.%n", member);
    context.out().flush();
    int exitCode = awaitRestored(previousPod, restoreId, firstZxid);
    if (exitCode == ExitCode.OK) {
      context
          .out()
          .printf(
              "Restore complete: %s serves %d znodes, up to zxid 0x%x. To add members: %s%n",
              member,
              offlineDatabase.znodeCount(),
              backupZxid,
              ShellLine.format(
                  "kubectl scale zkc/%s -n %s --replicas=3", facts.name(), facts.namespace()));
    }
    return exitCode;
  }

  private PodResource pod() {
    return apiConnection.pods().withName(member);
  }

  /** Returns an epoch that is higher than both the backup's and the member's. */
  private long nextEpoch(OfflineDatabase offlineDatabase) {
    var accepted = readDataFile("acceptedEpoch");
    long memberEpoch = accepted.isEmpty() ? 0 : Long.parseLong(accepted);
    return HistoryEpochs.nextEpoch(
        Math.max(offlineDatabase.epoch(), memberEpoch), context.clock().instant());
  }

  private String readDataFile(String name) {
    return READ_DATA_FILE.readText(MemberDatabase.target(apiConnection, member), name);
  }

  private void upload(
      RequestGuard guard,
      OfflineDatabase offlineDatabase,
      long epoch,
      String restoreId,
      String fingerprint)
      throws IOException {
    var folder = Files.createTempDirectory("quorate-restore");
    try {
      var file = folder.resolve("snapshot.gz");
      offlineDatabase.writeGzippedMemberSnapshot(file);
      var size = Long.toString(Files.size(file));
      try (InputStream backup = Files.newInputStream(file)) {
        guard.send(() ->
            UPLOAD_BACKUP.run(
                MemberDatabase.target(apiConnection, member),
                backup,
                InputStream::readAllBytes,
                size,
                Long.toHexString(offlineDatabase.zxid()),
                Long.toString(epoch),
                restoreId,
                fingerprint + " " + digest(offlineDatabase.summary())));
      }
    } finally {
      Directories.deleteRecursively(folder);
    }
  }

  private void deletePod() {
    try {
      pod().delete();
    } catch (KubernetesClientException e) {
      throw new CommandException(
          "Cannot delete pod %s. %s".formatted(member, apiConnection.explain(e)));
    }
  }

  /** The member would install an upload that is left behind at its next restart (invariant I14). */
  private String withdraw(String restoreId) {
    REMOVE_UPLOAD.run(MemberDatabase.target(apiConnection, member), InputStream::readAllBytes);
    return readDataFile(RESTORE_ID_FILE).equals(restoreId)
        ? "%s has already restarted with the backup.".formatted(member)
        : "Nothing was restored, and the upload was removed from %s.".formatted(member);
  }

  private String cancelCommand() {
    return ShellLine.format(
        "kubectl exec %s -n %s -c %s -- bash -c %s",
        member, facts.namespace(), ResourceKeys.SERVER_CONTAINER, REMOVE_UPLOAD.text());
  }

  /** Waits until the restarted member serves the backup, and returns the exit code. */
  private int awaitRestored(Pod previousPod, String restoreId, long firstZxid)
      throws InterruptedException {
    return new Poller(apiConnection, new ProgressPrinter(context.out()), RESTART_TIMEOUT)
        .awaitWatching(facts.name(), () -> checkRestored(previousPod, restoreId, firstZxid))
        .orElseGet(() ->
            fail(
                "The backup was uploaded to %s, but the member is not serving it yet. To find the cause: %s"
                    .formatted(
                        member, new CommandHints(facts.namespace(), facts.name()).doctor())));
  }

  private Optional<Integer> checkRestored(Pod previousPod, String restoreId, long firstZxid) {
    var currentPod = pod().get();
    if (currentPod == null
        || hasSameUid(currentPod, previousPod)
        || !Readiness.isPodReady(currentPod)) {
      return Optional.empty();
    }
    if (readDataFile(RESTORE_ID_FILE).equals(restoreId)) {
      return Optional.of(ExitCode.OK).filter(_ -> servesFromZxid(firstZxid));
    }
    REMOVE_UPLOAD.run(MemberDatabase.target(apiConnection, member), InputStream::readAllBytes);
    return Optional.of(
        fail(
            ("Nothing was restored: %s still serves its previous data. To find the cause, run"
                    + " \"%s\". If the log does not mention the restore, the operator is older than this"
                    + " CLI; upgrade the operator.")
                .formatted(
                    member, ShellLine.format("kubectl logs %s -n %s", member, facts.namespace()))));
  }

  private int fail(String message) {
    context.err().println(message);
    return ExitCode.PROBLEMS;
  }

  private static boolean hasSameUid(Pod one, Pod other) {
    return one.getMetadata().getUid().equals(other.getMetadata().getUid());
  }

  private boolean servesFromZxid(long firstZxid) {
    return new ClusterReader(apiConnection, context)
        .readWithMembers(facts.resource())
        .liveMember(member)
        .filter(live -> Long.compareUnsigned(live.zxid(), firstZxid) >= 0)
        .isPresent();
  }
}
