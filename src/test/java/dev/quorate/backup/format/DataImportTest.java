package dev.quorate.backup.format;

import static dev.quorate.backup.format.SourceDirectory.createTxn;
import static dev.quorate.backup.format.SourceDirectory.setData;
import static dev.quorate.backup.format.SourceDirectory.txn;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.CreateTxnV0;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the input that an import accepts, and the data that results from it. */
class DataImportTest {
  private static final long LAST_ZXID = 0x18;

  @TempDir Path input;
  @TempDir Path output;

  private DataImport.Result importFrom(Path... paths) throws IOException {
    return DataImport.run(List.of(paths), output.resolve("backup.gz"), false);
  }

  private OfflineDatabase backup() throws IOException {
    return OfflineDatabase.loadFromBackup(output.resolve("backup.gz"));
  }

  @Test
  void restoredServerHasTheVersionsAclsAndSequenceCountersOfZookeeper34() throws Exception {
    SourceDirectory.zookeeper34In(input);
    var result = importFrom(input);
    assertThat(result.sessionCount()).isOne();
    assertThat(result.ephemeralCount()).isOne();
    assertThat(result.warnings())
        .singleElement()
        .asString()
        .contains("/kerberos", "spec.sasl")
        .doesNotContain("cannot authenticate");

    backup().startNewHistory(1L << 32).writeMemberFiles(SourceDirectory.emptyIn(output).path(), 1);
    var server = new ZooKeeperServer(output.toFile(), output.toFile(), 2000);
    var connections = new NIOServerCnxnFactory();
    connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    connections.startup(server);
    var client = new ZooKeeper("127.0.0.1:" + connections.getLocalPort(), 30_000, _ -> {});
    try {
      var stat = new Stat();
      assertThat(client.getData("/app", false, stat)).asString(UTF_8).isEqualTo("v2");
      assertThat(stat.getVersion()).isEqualTo(2);
      client.addAuthInfo("digest", "alice:secret".getBytes(UTF_8));
      assertThat(client.getACL("/secret", stat).getFirst().getId().getId()).startsWith("alice:");
      assertThat(stat.getAversion()).isOne();
      assertThat(client.getChildren("/live", false)).isEmpty();
      assertThat(
              client.create(
                  "/queue/item-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
          .isEqualTo("/queue/item-0000000004");
    } finally {
      client.close();
      connections.shutdown();
      server.getTxnLogFactory().close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "my volume", "my volume/data", "my volume/data/version-2"})
  void findsTheDataAmongStrayFiles(String path) throws Exception {
    var source = SourceDirectory.zookeeper34In(input.resolve("my volume/data"));
    for (var name : List.of("myid", "log.txt", "snapshot.55.bak", ".DS_Store", "._log.1")) {
      Files.writeString(source.file(name), "1");
    }
    SourceDirectory.zookeeper34In(input.resolve("my volume/lost+found"));

    var result = importFrom(input.resolve(path));

    assertThat(result.summary().zxid()).isEqualTo(LAST_ZXID);
    assertThat(result.warnings()).anyMatch(warning -> warning.contains("snapshot.55.bak"));
  }

  @Test
  void acceptsLooseFiles() throws Exception {
    try (var files = Files.list(SourceDirectory.zookeeper34In(input).path())) {
      assertThat(importFrom(files.toArray(Path[]::new)).summary().zxid()).isEqualTo(LAST_ZXID);
    }
  }

  @Test
  void acceptsACompressedSnapshotAndASeparateLogDirectory() throws Exception {
    var logs = SourceDirectory.zookeeper34In(input.resolve("datalog"));
    var snapshot = SourceDirectory.emptyIn(input.resolve("data")).file("snapshot.b.gz");
    try (var out = new GZIPOutputStream(Files.newOutputStream(snapshot))) {
      Files.copy(logs.file("snapshot.b"), out);
    }
    logs.delete("snapshot.b");

    var result = importFrom(input.resolve("data"), input.resolve("datalog"));

    assertThat(result.snapshot()).contains(snapshot.toRealPath());
    assertThat(result.summary().zxid()).isEqualTo(LAST_ZXID);
  }

  @Test
  void logsFromTheFirstTransactionNeedNoSnapshot() throws Exception {
    var source = SourceDirectory.zookeeper34In(input);
    var expected = DataImport.run(List.of(input), output.resolve("expected.gz"), false).summary();
    source.delete("snapshot.b");

    assertThat(importFrom(input).summary()).isEqualTo(expected);
  }

  @Test
  void olderSnapshotReplacesAHalfWrittenOne() throws Exception {
    var source = SourceDirectory.zookeeper34In(input);
    Files.copy(source.file("snapshot.b"), source.file("snapshot.15"));
    source.truncate("snapshot.15", 400);

    var result = importFrom(input);

    assertThat(result.summary().zxid()).isEqualTo(LAST_ZXID);
    assertThat(result.warnings().getFirst())
        .contains("snapshot.15 is incomplete", "snapshot.b instead");
  }

  @Test
  void partlyWrittenFinalRecordIsSkippedWithAWarning() throws Exception {
    var source = SourceDirectory.zookeeper34In(input);
    int size = (int) Files.size(source.file("log.16"));
    source.fill("log.16", size - 90, size, 0);

    var result = importFrom(input);

    assertThat(result.summary().zxid()).isEqualTo(LAST_ZXID - 1);
    assertThat(result.warnings().getFirst()).contains("log.16 ends with a partly written record");
  }

  @Test
  void finalLogWithoutPaddingMayBeAnInterruptedCopy() throws Exception {
    SourceDirectory.zookeeper34In(input)
        .edit("log.16", bytes -> Arrays.copyOf(bytes, bytes.length - 90));

    assertThat(importFrom(input).warnings().getFirst()).contains("log.16", "interrupted copy");
  }

  @Test
  void snapshotAloneIsAcceptedOnRequest() throws Exception {
    var snapshot = SourceDirectory.zookeeper34In(input).file("snapshot.b");

    var result = DataImport.run(List.of(snapshot), output.resolve("backup.gz"), true);

    assertThat(result.lastTime()).isEmpty();
    assertThat(result.warnings().getFirst()).contains("All later writes are lost");
  }

  @Test
  void snapshotAtTheStartOfAnEpochNeedsNoLaterTransaction() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    source.writeLog(createTxn(0x1_0000_0001L, "/a", 1));
    source.writeSnapshot(0x2_0000_0000L, createTxn(0x1_0000_0001L, "/a", 1));

    assertThat(importFrom(input).warnings()).isEmpty();
  }

  @Test
  void electionBetweenLogsWithoutDigestsCausesAWarning() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    source.writeLog(createTxn(0x1_0000_0001L, "/a", 1));
    source.writeLog(createTxn(0x2_0000_0001L, "/b", 2));

    assertThat(importFrom(input).warnings()).singleElement().asString().contains("log.200000001");
  }

  @Test
  void fuzzySnapshotOfARecreatedParentKeepsItsChildren() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    var delete = txn(2, OpCode.delete, new DeleteTxn("/a"));
    source.writeLog(createTxn(1, "/a", 1), delete, createTxn(3, "/a", 2), createTxn(4, "/a/b", 1));
    source.writeSnapshot(1, createTxn(3, "/a", 2), createTxn(4, "/a/b", 1));

    importFrom(input);

    assertThat(backup().children("/a")).containsExactly("b");
  }

  @Test
  void logSuppliesAnAclThatAFuzzySnapshotLacks() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    var created = txn(2, OpCode.create, new CreateTxn("/b", null, Ids.CREATOR_ALL_ACL, false, 2));
    var tree = new ReplayedDataTree();
    tree.processTxn(createTxn(1, "/a", 1).getHeader(), createTxn(1, "/a", 1).getTxn());
    tree.processTxn(created.getHeader(), created.getTxn());
    var acls = tree.getReferenceCountedAclCache();
    long id = acls.convertAcls(Ids.CREATOR_ALL_ACL);
    acls.removeUsage(id);
    acls.removeUsage(id);
    source.writeSnapshot(1, tree);
    source.writeLog(createTxn(1, "/a", 1), created);

    importFrom(input);

    var imported = backup().tree();
    assertThat(imported.getACL(imported.getNode("/b"))).isEqualTo(Ids.CREATOR_ALL_ACL);
  }

  @Test
  void createWithoutParentVersionAdvancesTheSequenceCounter() throws Exception {
    var old = txn(2, OpCode.create, new CreateTxnV0("/a/b", null, Ids.OPEN_ACL_UNSAFE, false));
    SourceDirectory.emptyIn(input).writeLog(createTxn(1, "/a", 1), old, setData(3, "/a/b", 1));

    importFrom(input);

    assertThat(backup().tree().getNode("/a").stat.getCversion()).isOne();
  }

  @Test
  void serverListOfTheSourceIsRemoved() throws Exception {
    var servers = new SetDataTxn(ZooDefs.CONFIG_NODE, "server.1=old".getBytes(UTF_8), -1);
    SourceDirectory.emptyIn(input)
        .writeLog(createTxn(1, "/a", 1), txn(2, OpCode.reconfig, servers));

    importFrom(input);

    assertThat(backup().tree().getNode(ZooDefs.CONFIG_NODE).getData()).isEmpty();
  }

  @Test
  void reportsTheSettingsThatLargeAndTtlZnodesNeed() throws Exception {
    var open = Ids.OPEN_ACL_UNSAFE;
    SourceDirectory.emptyIn(input)
        .writeLog(
            txn(1, OpCode.create, new CreateTxn("/large", new byte[1_500_000], open, false, 1)),
            txn(2, OpCode.createTTL, new CreateTTLTxn("/ttl", null, open, 2, 1000)),
            txn(3, OpCode.createContainer, new CreateContainerTxn("/container", null, open, 3)));

    var result = importFrom(input);

    assertThat(result.ephemeralCount()).isZero();
    assertThat(String.join("\n", result.warnings()))
        .contains("jute.maxbuffer: \"2097152\"", "extendedTypesEnabled: \"true\"");
    var restored = backup().startNewHistory(1L << 32).tree();
    assertThat(restored.getTtls()).containsExactly("/ttl");
    assertThat(restored.getContainers()).containsExactly("/container");
  }

  @ParameterizedTest
  @CsvSource({
    "x509, CN=kafka, spec.tls.trustedCAs",
    "digest, u:/Y8xRBngpX5duYn15uUqIRaIaCviy5TEwSk419hCwuA=, SHA-1"
  })
  void warnsAboutAclsThatLockClientsOutOfANewEnsemble(String scheme, String id, String advice)
      throws Exception {
    var acl = List.of(new ACL(ZooDefs.Perms.ALL, new Id(scheme, id)));
    SourceDirectory.emptyIn(input)
        .writeLog(
            SourceDirectory.txn(
                1, ZooDefs.OpCode.create, new CreateTxn("/app", new byte[0], acl, false, 1)));

    assertThat(importFrom(input).warnings()).singleElement().asString().contains("/app", advice);
  }
}
