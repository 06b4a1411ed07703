package dev.quorate.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.ImmutableFiles;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.ChangeReport;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.model.job.TaskJson;
import dev.quorate.testing.Eventually;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the change report on a young archive, and the warning about restored ACLs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SubtreeReportsIT {
  private static final List<ACL> RESTRICTED =
      Collections.singletonList(new ACL(Perms.ALL, new Id("ip", "127.0.0.0/8")));

  @AutoClose private ArchivedEnsemble zk;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    zk = new ArchivedEnsemble(folder, 1 << 20);
  }

  private ChangeReport createAndListAllChanges(String path) throws Exception {
    zk.create(path, 0);
    var out = new ByteArrayOutputStream();

    var result =
        zk.run(zk.task(new SubtreeTask.Request(path, Instant.EPOCH, false, false, true)), out);

    assertThat(result.succeeded()).as(result.message()).isTrue();
    var json = out.toString(StandardCharsets.UTF_8).substring(ChangeReport.LOG_PREFIX.length());
    return TaskJson.read(json, ChangeReport.class);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void changeReportSkipsABackupThatNoArchiveContinues() throws Exception {
    zk.stopArchiver();
    new TransactionLogArchive(new DirectoryStorage(zk.store), "uid", Optional.empty(), zk.work())
        .deleteBefore(TransactionLogArchive.MAX_ZXID, new ImmutableFiles());
    // After more than 500 missed transactions, the archive needs a new base backup.
    IntStream.range(0, 600)
        .forEach(_ -> zk.client.setData("/", null, -1, (_, _, _, _) -> {}, null));
    zk.create("/unarchived", 0);
    var restart = Instant.now().minusSeconds(1);
    zk.startArchiver();
    Eventually.holds("a second backup", () -> zk.files(".json").size() == 2);

    var report = createAndListAllChanges("/later");

    assertThat(Instant.parse(report.since())).isAfter(restart);
    assertThat(report.changes()).hasSize(1);
  }

  @Test
  void changesAreListedFromTheStartOfAYoungerArchive() throws Exception {
    var report = createAndListAllChanges("/young");

    assertThat(report.since()).isEqualTo("2026-01-01T00:00:00.000Z");
    assertThat(report.changes())
        .extracting(ChangeReport.Group::operation)
        .containsExactly("create");
  }

  @Test
  void openZnodeUnderARestrictedParentIsRestoredWithoutAWarning() throws Exception {
    zk.client.create("/shop", null, RESTRICTED, CreateMode.PERSISTENT);
    zk.create("/shop/open", 0);
    var until = ArchivedEnsemble.now();
    zk.deleteAll("/shop/open");

    var result = zk.restore("/shop", until, false);

    assertThat(result.created()).isOne();
    assertThat(result.message()).doesNotContain("warning");
  }

  @ParameterizedTest
  @ValueSource(strings = {"child", "parent", "recreated"})
  void accessThatAnyoneHasLostSinceIsReported(String restricted) throws Exception {
    var parent = zk.create("/" + restricted, 0);
    var child = zk.create(parent + "/open", 0);
    if (restricted.equals("child")) {
      zk.client.setACL(parent, RESTRICTED, -1);
    }
    var until = ArchivedEnsemble.now();
    if (restricted.equals("recreated")) {
      zk.deleteAll(parent);
      zk.client.create(parent, null, RESTRICTED, CreateMode.PERSISTENT);
    } else {
      zk.client.setACL(restricted.equals("child") ? child : parent, RESTRICTED, -1);
      zk.deleteAll(child);
    }

    assertThat(zk.restore(child, until, false).message()).contains("world:anyone");
  }

  @Test
  void accessBelowARestrictedContainerIsReported() throws Exception {
    var parent = zk.create("/container", 0);
    zk.create(parent + "/open", 0);
    var until = ArchivedEnsemble.now();
    zk.deleteAll(parent);
    zk.client.create(parent, null, RESTRICTED, CreateMode.CONTAINER);

    assertThat(zk.restore(parent, until, false).message()).contains("world:anyone");
  }
}
