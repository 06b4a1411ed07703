package dev.quorate.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.job.BackupReader;
import dev.quorate.backup.job.PointInTimeReplayer;
import dev.quorate.backup.job.RestoreCheckJob;
import dev.quorate.backup.job.StorageDamage;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.ImmutableFiles;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.ChangeReport;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.TaskJson;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.SubtreeSession;
import dev.quorate.zookeeper.znode.ZnodeState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Restores subtrees into real servers whose {@code jute.maxbuffer} is small. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SubtreeJobIT {
  private static final long SEED = Long.getLong("quorate.seed", 1);
  private static final int RUNS = Integer.getInteger("quorate.histories", 6);
  private static final int STEPS = 80;

  @AutoClose private ArchivedEnsemble zk;
  private ZooKeeper client;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    zk = new ArchivedEnsemble(folder, 20_000);
    client = zk.client;
  }

  @Test
  void subtreeEqualsItsStateAtARandomTimeAndIssuesNoNumberTwice() throws Exception {
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      var random = new Random(seed);
      var root = zk.create("/random" + seed, 0);
      var neighbor = zk.create(root + "-neighbor", 0);
      var issued = new HashMap<String, Integer>();
      int target = random.nextInt(STEPS / 4, STEPS);
      for (int i = 0; i < target; i++) {
        writeRandomly(random, root, issued);
      }
      var expected = zk.describe(root);
      var until = ArchivedEnsemble.now();
      for (int i = 0; i < STEPS / 2; i++) {
        writeRandomly(random, i % 4 == 0 ? neighbor : root, issued);
      }
      var outside = zk.describe(neighbor);
      boolean replace = seed % 2 == 0;
      if (!replace) {
        expected.putAll(zk.describe(root));
      }

      var result = zk.restore(root, until, replace);

      assertThat(result.succeeded()).as("seed %d: %s", seed, result).isTrue();
      assertThat(zk.describe(root)).as("seed %d", seed).isEqualTo(expected);
      assertThat(zk.describe(neighbor)).isEqualTo(outside);
      for (var path : expected.keySet()) {
        assertThat(nextNumber(path))
            .as("seed %d: %s", seed, path)
            .isGreaterThan(issued.getOrDefault(path, -1));
      }
    }
  }

  private int nextNumber(String parent) throws Exception {
    var name =
        client.create(parent + "/s", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    return Integer.parseInt(name.substring(name.length() - 10));
  }

  private void writeRandomly(Random random, String root, Map<String, Integer> issued)
      throws Exception {
    var paths = ZKUtil.listSubTreeBFS(client, root).stream().sorted().toList();
    var path = paths.get(random.nextInt(paths.size()));
    byte[] data =
        random.nextInt(4) == 0
            ? null
            : Integer.toString(random.nextInt()).getBytes(StandardCharsets.UTF_8);
    var child = path + "/n" + random.nextInt(3);
    switch (random.nextInt(8)) {
      case 0, 1 -> issued.merge(path, nextNumber(path), Math::max);
      case 2, 3 -> client.setData(path, data, -1);
      case 4 ->
          client.setACL(
              path,
              Arrays.asList(
                  Ids.OPEN_ACL_UNSAFE.getFirst(),
                  new ACL(
                      ZooDefs.Perms.READ,
                      new Id("digest", "user%d:hash".formatted(random.nextInt(9))))),
              -1);
      default -> {
        if (paths.contains(child)) {
          zk.deleteAll(child);
        } else {
          client.multi(List.of(Op.create(child, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
        }
      }
    }
  }

  @Test
  void countersIncludeNumbersOfALaterZnodeWithTheSamePath() throws Exception {
    zk.create("/ids", 0);
    var until = ArchivedEnsemble.now();
    zk.deleteAll("/ids");
    zk.create("/ids", 0);
    for (int i = 0; i < 5; i++) {
      nextNumber("/ids");
    }
    zk.deleteAll("/ids");

    assertThat(zk.restore("/ids", until, false).created()).isOne();

    assertThat(nextNumber("/ids")).isEqualTo(5);
  }

  @Test
  void restoresTypesAndHighVersionsAndReportsTheDeletion() throws Exception {
    zk.create("/app", 0);
    client.create("/app/container", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
    client.create(
        "/app/ttl", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 3_600_000);
    for (int i = 0; i < 12; i++) {
      zk.create("/app/container/" + i, 9000);
    }
    for (int i = 0; i < 6; i++) {
      client.multi(
          Collections.nCopies(
              100, Op.setData("/app", "secret".getBytes(StandardCharsets.UTF_8), -1)));
    }
    var expected = zk.describe("/app");
    client.create("/app/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    var since = ArchivedEnsemble.now();
    zk.deleteAll("/app");

    var out = new ByteArrayOutputStream();
    zk.run(zk.task(new SubtreeTask.Request("/app", since, false, false, true)), out);
    var report =
        TaskJson.read(
            out.toString(StandardCharsets.UTF_8).substring(ChangeReport.LOG_PREFIX.length()),
            ChangeReport.class);
    assertThat(report.massDeletion().count()).isEqualTo(15);
    assertThat(report.massDeletion().bytes()).isEqualTo(12 * 9000 + 6);
    assertThat(report.massDeletion().session())
        .isEqualTo("0x" + Long.toHexString(client.getSessionId()));
    var until = Instant.parse(report.restorePoint());
    assertThat(
            zk.run(zk.task(new SubtreeTask.Request("/app", until, false, true, false)), out)
                .created())
        .isEqualTo(15);
    assertThat(client.exists("/app", false)).as("after a dry run").isNull();

    assertThat(zk.restore("/app", until, false).succeeded()).isTrue();

    assertThat(zk.describe("/app")).isEqualTo(expected);
    var after = ArchivedEnsemble.now();
    assertThat(zk.restore("/app", after, false).created()).isZero();
    var types = new SubtreeHistory(new SubtreeTask.Request("/app", after, false, false, false), -1);
    replayInto(types);
    assertThat(types.source().znodes().get("/app/container").mode())
        .isEqualTo(CreateMode.CONTAINER);
    assertThat(types.source().znodes().get("/app/ttl").ttl()).isEqualTo(3_600_000);
  }

  private OfflineDatabase read(Instant until) throws IOException {
    // Every reading of this clock is one minute later, so that the reader does not wait at a gap.
    var minutes = new AtomicInteger();
    InstantSource clock = () -> Instant.EPOCH.plusSeconds(60L * minutes.incrementAndGet());
    return new BackupReader(
            new RestoreParameters(zk.location, null, until, true),
            Optional.empty(),
            clock,
            Thread::sleep)
        .read(zk.work())
        .offlineDatabase();
  }

  private void replayInto(SubtreeHistory history) throws IOException {
    var repository =
        new BackupRepository(new DirectoryStorage(zk.store), Optional.empty(), zk.work());
    var newest = Collections.max(repository.list(), Comparator.comparingLong(StoredBackup::zxid));
    var log = repository.logOf(newest);
    assertThat(
            new PointInTimeReplayer(log, log.listSegments(), new StorageDamage())
                .replayAvailable(repository.read(newest, OfflineDatabase::loadFromBackup), history))
        .isTrue();
  }

  @Test
  void rejectsUnsafeRestoresBeforeTheFirstWrite() throws Exception {
    zk.create("/guarded", 0);
    zk.create("/guarded/a", 0);
    zk.create("/guarded/a/b", 0);
    var until = ArchivedEnsemble.now();
    zk.deleteAll("/guarded/a");
    client.create("/guarded/owner", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    zk.create("/zookeeper/quota/guarded", 0);
    client.create(
        Quotas.limitPath("/guarded"),
        "count=3,bytes=-1".getBytes(StandardCharsets.UTF_8),
        Ids.OPEN_ACL_UNSAFE,
        CreateMode.PERSISTENT);
    client.create(
        Quotas.statPath("/guarded"),
        "count=0,bytes=0".getBytes(StandardCharsets.UTF_8),
        Ids.OPEN_ACL_UNSAFE,
        CreateMode.PERSISTENT);
    var before = client.exists("/guarded", false);

    assertThat(zk.restore("/guarded", until, true).message())
        .contains("ephemeral znode /guarded/owner");
    assertThat(zk.restore("/guarded", until, false).message())
        .contains("needs 4 znodes under /guarded, but the quota allows 3");
    assertThat(zk.restore("/guarded/a/b", until, false).message())
        .contains("parent znode /guarded/a does not exist");
    assertThat(zk.restore("/guardet", until, true).message()).contains("did not exist");
    assertThat(zk.restore("/guarded", Instant.EPOCH, false).message()).contains("does not cover");
    assertThat(zk.restore("/guarded", until.plusSeconds(3600), false).message())
        .contains("in the future");
    assertThat(client.exists("/guarded", false)).isEqualTo(before);
  }

  @Test
  void resumesAZnodeWhoseVersionWasOnlyPartlyRaised() throws Exception {
    zk.create("/partial", 0);
    client.multi(Collections.nCopies(9, Op.setData("/partial", new byte[] {7}, -1)));
    var expected = zk.describe("/partial");
    var until = ArchivedEnsemble.now();
    var source =
        new TreeMap<>(
            Map.of(
                "/partial",
                new ZnodeState(
                    new byte[] {7}, Ids.OPEN_ACL_UNSAFE, 9, 0, CreateMode.PERSISTENT, -1, 1)));
    zk.deleteAll("/partial");
    for (var step : new RestorePlan(source, new TreeMap<>(), false).steps) {
      client.multi(step.operations().apply(step.from()));
    }

    assertThat(zk.restore("/partial", until, false).conflicts()).isZero();

    assertThat(zk.describe("/partial")).isEqualTo(expected);
  }

  @Test
  void lastRoundOfWritesIsVerified() throws Exception {
    var znode = new ZnodeState(null, Ids.OPEN_ACL_UNSAFE, 0, 0, CreateMode.PERSISTENT, -1, 1);
    var source =
        new SubtreeSource(new TreeMap<>(Map.of("/once", znode)), 1, Instant.EPOCH, false, false);
    var task = zk.task(new SubtreeTask.Request("/once", Instant.EPOCH, false, false, false));
    try (var session = openSession()) {
      assertThat(new SubtreeRestorer(session, task, Thread::sleep, 1).restore(source).created())
          .isOne();
    }
  }

  private SubtreeSession openSession() {
    var timeout = Duration.ofSeconds(30);
    return new SubtreeSession(
        new CuratorZooKeeperAdmin(new Timeouts(timeout, timeout, timeout))
            .openTreeSession(zk.servers(), new Login.Anonymous()));
  }

  @Test
  void placeholderOfACanceledRestoreIsNeverKept() throws Exception {
    var paths = List.of("/canceled/leaf", "/canceled/parent", "/canceled/newer");
    zk.create("/canceled", 0);
    zk.create(paths.get(0), 3);
    zk.create(paths.get(1), 4);
    var expected = zk.describe("/canceled");
    var until = ArchivedEnsemble.now();
    zk.create(paths.get(2), 5);
    zk.create("/canceled/parent/child", 0);
    for (var path : paths) {
      client.setData(path, "quorate:restoring".getBytes(StandardCharsets.UTF_8), -1);
    }
    var duringTheRestore = ArchivedEnsemble.now();

    var result = zk.restore("/canceled", until, false);

    assertThat(zk.describe("/canceled"))
        .containsEntry("/canceled/leaf", expected.get("/canceled/leaf"))
        .containsKey("/canceled/parent/child")
        .doesNotContainKey("/canceled/newer");
    assertThat(client.getData("/canceled/parent", false, null)).isEqualTo(new byte[4]);
    assertThat(result.conflictPaths()).as("its version is higher").containsExactly(paths.get(1));
    assertThat(zk.restore("/canceled", duringTheRestore, true).message())
        .contains("3 znodes have the placeholder", "/canceled/leaf");
  }

  @Test
  void resultNamesTheLastTransactionAndTheIdentitiesThatRegainAccess() throws Exception {
    var owner = new ACL(ZooDefs.Perms.ALL, new Id("ip", "127.0.0.0/8"));
    var reader = new ACL(ZooDefs.Perms.READ, new Id("digest", "reader:c2VjcmV0"));
    var writer = new ACL(ZooDefs.Perms.ALL, reader.getId());
    var revoked = new ACL(ZooDefs.Perms.ALL, new Id("digest", "reports:c2VjcmV0"));
    var kept = new ACL(ZooDefs.Perms.ALL, new Id("digest", "shop:c2VjcmV0"));
    var acl = Arrays.asList(owner, writer, revoked, kept);
    client.create("/acl", null, acl, CreateMode.PERSISTENT);
    var last = new Stat();
    client.create("/acl/child", null, acl, CreateMode.PERSISTENT, last);
    var until = ArchivedEnsemble.now();
    client.setACL("/acl", Arrays.asList(owner, reader, kept), -1);
    client.delete("/acl/child", -1);

    for (var request :
        List.of(
            new SubtreeTask.Request("/acl/child", until, false, true, false),
            new SubtreeTask.Request("/acl", until, true, true, false),
            new SubtreeTask.Request("/acl", until, false, false, false))) {
      assertThat(zk.run(zk.task(request), OutputStream.nullOutputStream()).message())
          .contains("digest:reader, digest:reports")
          .doesNotContain("c2VjcmV0", "digest:shop", "ip:")
          .contains(
              "0x" + Long.toHexString(last.getCzxid()),
              Instant.ofEpochMilli(last.getCtime()).toString());
    }
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void subtreeIsRestoredAcrossAGapWithTheCountersOfTheLaterBackup() throws Exception {
    long firstWrite = client.exists(zk.create("/gap", 0), false).getCzxid();
    zk.create("/gap/lost", 7);
    var expected = zk.describe("/gap/lost");
    var until = ArchivedEnsemble.now();
    client.delete("/gap/lost", -1);
    assertThat(zk.restore("/gap/lost", Instant.now(), false).message()).contains("did not exist");
    zk.stopArchiver();
    var withinTheGap = ArchivedEnsemble.now();
    zk.create("/gap/lost", 0);
    for (int i = 0; i < 5; i++) {
      nextNumber("/gap/lost");
    }
    // The leader keeps 500 transactions for a server that returns.
    for (int i = 0; i < 600; i++) {
      client.setData("/gap", null, -1, (_, _, _, _) -> {}, null);
    }
    zk.create("/gap/last", 0);
    zk.startArchiver();
    Eventually.holds("a new base backup", () -> zk.files(".json").size() == 2);
    zk.deleteAll("/gap/lost");

    var result = zk.restore("/gap/lost", until, false);

    assertThat(result.succeeded()).as(result.message()).isTrue();
    assertThat(result.message()).contains("the archive has a gap");
    assertThat(zk.describe("/gap/lost")).isEqualTo(expected);
    assertThat(nextNumber("/gap/lost")).isEqualTo(5);
    assertThat(zk.restore("/gap", withinTheGap, false).message()).contains("is within a gap");
    var report = zk.task(new SubtreeTask.Request("/gap", until, false, false, true));
    assertThat(zk.run(report, OutputStream.nullOutputStream()).message()).contains("has a gap");

    // An idle ensemble has only an empty segment between the target time and the gap.
    var storage = new DirectoryStorage(zk.store);
    var log = new TransactionLogArchive(storage, "uid", Optional.empty(), zk.work());
    long end = TransactionLogArchive.lastReachableZxid(log.listSegments(), firstWrite);
    log.upload(end, end, withinTheGap.plusSeconds(120), zk.work());
    assertThat(zk.restore("/gap", withinTheGap, false).lastZxid()).isEqualTo(Long.toHexString(end));
    zk.backdate(zk.files(".json").getLast());
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void endOfTheLogIsRestoredUnlessTheArchiveHasAGap() throws Exception {
    var until = ArchivedEnsemble.now();
    for (int i = 0; i < 3; i++) {
      var name = zk.create("/last" + i, 0).substring(1);
      Eventually.holds(
          "the write is archived", () -> read(RestoreSource.LATEST).children("/").contains(name));
    }
    zk.stopArchiver();
    var check =
        new RestoreCheckJob(
            new RestoreParameters(zk.location, null, RestoreSource.LATEST, true),
            Optional.empty(),
            InstantSource.system(),
            Thread::sleep);
    assertThat(check.run(zk.work()).dataTime()).isNotNull();

    // The second part of a name is the zxid before the segment, and the third is its last zxid.
    long first = client.exists("/last0", false).getCzxid();
    for (var segment : zk.files(".log.gz")) {
      var parts = segment.getFileName().toString().split("\\.", -1);
      if (Long.parseLong(parts[1], 16) < first && first <= Long.parseLong(parts[2], 16)) {
        Files.delete(segment);
      }
    }

    assertThatThrownBy(() -> read(RestoreSource.LATEST)).hasMessageContaining("has a gap");
    assertThat(zk.restore("/last0", until, false).message()).contains("has a gap");
  }

  @Test
  void replaysFromAnOlderBackupIfTheNewestIsCorrupt() throws Exception {
    zk.create("/fallback", 0);
    var zxid = Long.toHexString(client.exists("/fallback", false).getCzxid());
    var until = ArchivedEnsemble.now();
    client.delete("/fallback", -1);
    var repository =
        new BackupRepository(new DirectoryStorage(zk.store), Optional.empty(), zk.work());
    var manifest =
        new BackupManifest(
            "team/zk",
            "uid",
            null,
            null,
            "2026-01-01T00:00:00Z",
            zxid,
            1,
            "",
            1,
            "00",
            null,
            null,
            null);
    var corrupt =
        TestBackups.save(
            repository, "newest", Files.writeString(zk.work().resolve("data"), "x"), manifest);

    var result = zk.restore("/fallback", until, false);
    repository.delete(corrupt, new ImmutableFiles());

    assertThat(result.message())
        .contains("newest.uid.snapshot.gz in the backup storage is corrupt");
    assertThat(client.exists("/fallback", false)).isNotNull();
  }

  @Test
  void rejectsZnodesThatTheMembersWouldNotAccept() throws Exception {
    zk.create("/limits", 0);
    zk.create("/limits/large", 9000);
    client.create(
        "/limits/ttl", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 3_600_000);
    var request = new SubtreeTask.Request("/limits", ArchivedEnsemble.now(), false, false, false);
    zk.deleteAll("/limits");
    var secret = zk.task(request).target().superuserSecret();
    var out = OutputStream.nullOutputStream();

    var smallBuffer = new SubtreeTask.Target(zk.servers(), secret, null, 5000, true);
    assertThat(
            zk.run(new SubtreeTask("uid", zk.location, request, smallBuffer, null), out).message())
        .contains("/limits/large", "raise jute.maxbuffer");
    var withoutTtl = new SubtreeTask.Target(zk.servers(), secret, null, 20_000, false);
    assertThat(
            zk.run(new SubtreeTask("uid", zk.location, request, withoutTtl, null), out).message())
        .contains("/limits/ttl", "extendedTypesEnabled");
    try (var session = openSession()) {
      var certificateAcl = List.of(new ACL(ZooDefs.Perms.ALL, new Id("x509", "CN=shop")));
      var source =
          new TreeMap<>(
              Map.of(
                  "/limits",
                  new ZnodeState(null, certificateAcl, 0, 0, CreateMode.PERSISTENT, -1, 1)));
      assertThatThrownBy(() ->
              new SubtreeRestorer(session, zk.task(request), Thread::sleep)
                  .restore(new SubtreeSource(source, 1, Instant.EPOCH, false, false)))
          .hasMessageContaining("scheme x509");
    }
    assertThat(client.exists("/limits", false)).isNull();
  }

  @Test
  void wholeTreeIsRestorableAsSoonAsALaterTransactionIsArchived() throws Exception {
    zk.create("/before", 0);
    var until = ArchivedEnsemble.now();
    zk.create("/after", 0);
    Eventually.holds(
        "the write is archived", () -> read(RestoreSource.LATEST).children("/").contains("after"));

    // With this clock, the reader does not wait for more segments.
    var reader =
        new BackupReader(
            new RestoreParameters(zk.location, null, until, true),
            Optional.empty(),
            InstantSource.fixed(until.plusSeconds(3600)),
            Thread::sleep);

    assertThat(reader.read(zk.work()).offlineDatabase().children("/"))
        .contains("before")
        .doesNotContain("after");
  }
}
