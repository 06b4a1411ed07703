package dev.quorate.cli;

import dev.quorate.backup.Database;
import dev.quorate.backup.Folders;
import dev.quorate.backup.MemberFit;
import dev.quorate.backup.NewEpoch;
import dev.quorate.cli.cluster.Changes;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Connection;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.text.Hint;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Brings a backup to the volume of an only member, has that start with it, and waits until it
 * serves. The start script takes the backup up, where no server runs, and refuses it when there are
 * other members by then.
 *
 * @param member the only one
 */
record FileRestore(
    Connection connection, CommandContext context, ClusterFacts facts, String member) {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  /** A pod may have to wait for its volume or its image. */
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final MemberScript EPOCH =
      new MemberScript(
          """
          file=$QUORATE_DATA_DIR/version-2/acceptedEpoch
          if [[ -r $file ]]; then cat "$file"; else echo 0; fi
          """);

  /**
   * Arguments: bytes of the file, its transaction, the epoch, a word to know it by, and what it
   * was.
   */
  private static final MemberScript BRING =
      new MemberScript(
          """
          set -euo pipefail
          given=$QUORATE_DATA_DIR/to-restore
          rm -rf "$given" "$given.part"
          mkdir "$given.part"
          head -c "$0" | gzip -d >"$given.part/snapshot.$1"
          echo "$2" | tee "$given.part/acceptedEpoch" >"$given.part/currentEpoch"
          echo "$3" >"$given.part/restored"
          echo "$4" >"$given.part/restored-from"
          sync "$given.part"/*
          mv "$given.part" "$given"
          """);

  private static final MemberScript TAKE_BACK =
      new MemberScript("rm -rf \"$QUORATE_DATA_DIR\"/to-restore{,.part}");

  /** Which backup the data began with; nothing for any other. */
  private static final MemberScript BEGAN_WITH =
      new MemberScript(
          """
          file=$QUORATE_DATA_DIR/version-2/restored
          if [[ -r $file ]]; then cat "$file"; fi
          """);

  /** Of which file the data are, and what was stored in the beginning. */
  private static final MemberScript FROM =
      new MemberScript(
          """
          file=$QUORATE_DATA_DIR/version-2/restored-from
          if [[ -r $file ]]; then cat "$file"; fi
          """);

  /**
   * Whether the member has what is in the file and nothing else, because it was restored before.
   * Its data are only read when they began with the same file.
   */
  boolean isThere(Path file) throws IOException {
    var from = said(FROM);
    return !from.isEmpty()
        && from.startsWith(text(Database.ofBackup(file).contents()) + " ")
        && from.endsWith(" " + digest(BackupCommand.read(connection, member).contents()));
  }

  private static String text(Database.Contents contents) {
    return Long.toHexString(contents.zxid()) + "/" + digest(contents);
  }

  private static String digest(Database.Contents contents) {
    return Long.toHexString(contents.digest());
  }

  /** Returns how the command ends. */
  int load(Path file) throws IOException {
    var database = Database.ofBackup(file);
    var target = new RestoreTarget(connection, facts.resource());
    MemberFit.check(database, target.limits(), target.keepsTimedNodes());
    var from = text(database.contents());
    long taken = database.zxid();
    long epoch = nextEpoch(database);
    // Above every transaction of the former data: else a server that has some of that could be
    // taken for one that has the backup.
    long begin = epoch << Integer.SIZE;
    var word = UUID.randomUUID().toString();
    var before = pod().get();
    bring(database.as(begin), epoch, word, from);
    end();
    context.out().printf("%s has the backup, and starts again.%n", member);
    context.out().flush();
    return await(before, word, begin)
        .map(problem -> {
          context.err().println(problem);
          return ExitCode.PROBLEMS;
        })
        .orElseGet(() -> {
          context
              .out()
              .printf(
                  "%s serves its %d nodes, as of transaction 0x%x. For more members: kubectl scale zkc/%s -n %s --replicas=3%n",
                  member, database.nodes(), taken, facts.name(), facts.namespace());
          return ExitCode.CLEAR;
        });
  }

  private MemberScript.Place place() {
    return new MemberScript.Place(connection.client(), connection.namespace(), member);
  }

  private PodResource pod() {
    return connection.client().pods().inNamespace(connection.namespace()).withName(member);
  }

  /** Above that of the backup and that of the member. */
  private long nextEpoch(Database database) {
    long present = Long.parseLong(said(EPOCH));
    return NewEpoch.after(Math.max(database.epoch(), present), context.clock().instant());
  }

  private String said(MemberScript script) {
    var said = new ByteArrayOutputStream();
    script.run(place(), printed -> printed.transferTo(said));
    return said.toString(StandardCharsets.UTF_8).strip();
  }

  private void bring(Database database, long epoch, String word, String from) throws IOException {
    var folder = Files.createTempDirectory("quorate-restore");
    try {
      var file = folder.resolve("snapshot.gz");
      database.writeForMember(file);
      try (InputStream backup = Files.newInputStream(file)) {
        BRING.run(
            place(),
            backup,
            InputStream::readAllBytes,
            Long.toString(Files.size(file)),
            Long.toHexString(database.zxid()),
            Long.toString(epoch),
            word,
            from + " " + digest(database.contents()));
      }
    } finally {
      Folders.delete(folder);
    }
  }

  private void end() {
    try {
      pod().delete();
    } catch (KubernetesClientException e) {
      TAKE_BACK.run(place(), InputStream::readAllBytes);
      throw new CommandException(
          "%s cannot be ended, so nothing is restored. %s"
              .formatted(member, connection.explain(e)));
    }
  }

  /**
   * @return what is wrong; empty when the member serves the backup
   */
  private Optional<String> await(Pod before, String word, long begin) {
    Instant end = context.clock().instant().plus(PATIENCE);
    try (var changes = new Changes(connection, facts.name())) {
      while (context.clock().instant().isBefore(end)) {
        changes.await(BETWEEN_LOOKS);
        var now = pod().get();
        if (now == null || isSame(now, before) || !Readiness.isPodReady(now)) {
          continue;
        }
        if (!said(BEGAN_WITH).equals(word)) {
          TAKE_BACK.run(place(), InputStream::readAllBytes);
          return Optional.of(
              "Nothing is restored: %s serves its former data. \"kubectl logs %s -n %s\" says why; if it says nothing, the operator is older than this command."
                  .formatted(member, member, facts.namespace()));
        }
        if (serves(begin)) {
          return Optional.empty();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.of(
        "%s has the backup, and does not serve it yet. To see why: %s"
            .formatted(member, new Hint(facts.namespace(), facts.name()).doctor()));
  }

  private static boolean isSame(Pod one, Pod other) {
    return one.getMetadata().getUid().equals(other.getMetadata().getUid());
  }

  private boolean serves(long begin) {
    return new ClusterReader(connection, context)
        .withMembers(facts.resource())
        .liveMember(member)
        .filter(live -> Long.compareUnsigned(live.zxid(), begin) >= 0)
        .isPresent();
  }
}
