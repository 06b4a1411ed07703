package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** What must exist in a namespace for the correct manifest of a setup to work. */
enum Prerequisite {
  /** The ServiceAccount, the PVC and the encryption key in {@code objects.yaml}. */
  OBJECTS,
  /** An S3 server at {@code $S3} with the bucket {@code backups}, and the Secret {@code s3}. */
  BUCKET,
  /** Azurite at {@code $AZURE} with the container {@code backups}, and the Secret {@code azure}. */
  AZURE,
  /** The same for Google Cloud Storage, with {@code $GCS} and the Secret {@code gcs}. */
  GCS,
  /** The Secret {@code company} with a certificate for the members, and its CA. */
  CERTIFICATE,
  /**
   * The Secret {@code keytab} for {@code zookeeper/zk} and {@code zookeeper/new} in EXAMPLE.COM.
   */
  KEYTAB,
  /** A running ensemble {@code zk} with one voter and with data. */
  ENSEMBLE,
  /** The same with SASL. */
  SASL_ENSEMBLE,
  /** The ZookeeperUsers {@code owner} and {@code reader}. */
  USERS,
  /** The ZookeeperZnode {@code data}, whose owner {@code orders} does not exist yet. */
  OWNED_ZNODE,
  /**
   * The encrypted backup {@code nightly} of another ensemble, in the path {@code shop} of the PVC.
   */
  BACKUP_ON_PVC,
  /** The same backup in the bucket. */
  BACKUP_IN_BUCKET,
  /** The same backup in Azurite. */
  BACKUP_IN_AZURE,
  /** The same backup in the emulator of Google Cloud Storage. */
  BACKUP_IN_GCS,
  /** A transaction log archive of {@code zk} on the PVC, which covers the time {@code $TIME}. */
  ARCHIVE,
  /** A StatefulSet {@code zk} of unmanaged servers with data, as a Helm chart creates it. */
  SERVERS_TO_ADOPT,
  /** A StatefulSet {@code old} of such servers, with dynamic reconfiguration. */
  SERVERS_TO_MIGRATE;

  /** The znode whose children exist before the resource under test does. */
  static final String EARLIER_DATA = "/earlier";

  private static final String BACKUPS = "backups";

  /** Whether an ensemble takes over {@link #EARLIER_DATA} from this prerequisite. */
  boolean hasData() {
    return List.of(
            BACKUP_ON_PVC,
            BACKUP_IN_BUCKET,
            BACKUP_IN_AZURE,
            BACKUP_IN_GCS,
            SERVERS_TO_ADOPT,
            SERVERS_TO_MIGRATE)
        .contains(this);
  }

  void provide(Sandbox sandbox, ObjectNode spec) throws Exception {
    var platform = sandbox.platform();
    switch (this) {
      case OBJECTS -> sandbox.applyFile("objects.yaml");
      case BUCKET -> provideBucket(sandbox);
      case AZURE -> provideEmulator(sandbox, CloudVendor.AZURE);
      case GCS -> provideEmulator(sandbox, CloudVendor.GOOGLE);
      case CERTIFICATE -> provideCertificate(sandbox);
      case KEYTAB -> createSecret(sandbox, "keytab", Map.of("keytab", keytab()));
      case ENSEMBLE -> startEnsemble(sandbox, Table.ensemble());
      case SASL_ENSEMBLE ->
          startEnsemble(sandbox, Table.ensemble().set("sasl", parse("{clients: Accepted}")));
      case USERS -> createUsers(sandbox);
      case OWNED_ZNODE ->
          new Subject(sandbox, "ZookeeperZnode", "data")
              .apply(spec("path: /orders, owner: orders"));
      case BACKUP_ON_PVC -> copyBackup(platform, sandbox.volume(BACKUPS));
      case BACKUP_IN_BUCKET ->
          platform.once(
              this, Path.class, () -> copyBackup(platform, platform.s3().bucketFolder(BACKUPS)));
      case BACKUP_IN_AZURE ->
          platform.once(this, Path.class, () -> uploadBackup(platform, CloudVendor.AZURE));
      case BACKUP_IN_GCS ->
          platform.once(this, Path.class, () -> uploadBackup(platform, CloudVendor.GOOGLE));
      case ARCHIVE -> startArchive(sandbox);
      case SERVERS_TO_ADOPT -> startServers(sandbox, "zk", spec.path("replicas").asInt(), false);
      case SERVERS_TO_MIGRATE -> startServers(sandbox, "old", 3, true);
    }
  }

  private static void provideBucket(Sandbox sandbox) throws IOException {
    var server = sandbox.platform().s3();
    server.bucketFolder(BACKUPS);
    sandbox.define("S3", server.address().getAuthority());
    var keys =
        Map.of(
            "AWS_ACCESS_KEY_ID", S3TestServer.USER, "AWS_SECRET_ACCESS_KEY", S3TestServer.PASSWORD);
    createSecret(sandbox, "s3", SecretData.encode(keys));
  }

  private void provideEmulator(Sandbox sandbox, CloudVendor vendor) throws Exception {
    var emulator = sandbox.platform().emulator(vendor);
    sandbox.define(name(), emulator.endpoint().getAuthority());
    createSecret(sandbox, vendor.field(), SecretData.encode(emulator.secret()));
  }

  private static Path uploadBackup(Platform platform, CloudVendor vendor) throws Exception {
    var folder = platform.newFolder();
    copyBackup(platform, folder);
    try (var storage = platform.emulator(vendor).open("shop");
        var files = Files.list(folder.resolve("shop"))) {
      for (var file : files.toList()) {
        storage.put(file.getFileName().toString(), file);
      }
    }
    return folder;
  }

  private static void provideCertificate(Sandbox sandbox) throws Exception {
    var ensemble = Ensembles.of(3).inNamespace(sandbox.namespace()).tls(true).build();
    var files = new ExternalCa("EC").issueSecret(CertificateHostNames.all(ensemble));
    createSecret(sandbox, "company", SecretData.encode(files));
  }

  private static void createSecret(Sandbox sandbox, String name, Map<String, String> data) {
    var secret = new SecretBuilder().withNewMetadata().withName(name).and().withData(data).build();
    sandbox.client().resource(secret).create();
  }

  /** Returns a keytab in Base64. Members start without a KDC. */
  private static String keytab() throws IOException {
    var file = new ByteArrayOutputStream();
    var header = new DataOutputStream(file);
    header.writeShort(0x502);
    for (String host : List.of("zk", "new")) {
      var entry = keytabEntry(host);
      header.writeInt(entry.length);
      file.write(entry);
    }
    return Base64.getEncoder().encodeToString(file.toByteArray());
  }

  /** Returns one AES-256 key. */
  private static byte[] keytabEntry(String host) throws IOException {
    var entry = new ByteArrayOutputStream();
    var fields = new DataOutputStream(entry);
    fields.writeShort(2); // the number of components of the principal
    for (String part : List.of("EXAMPLE.COM", "zookeeper", host)) {
      fields.writeUTF(part);
    }
    fields.writeInt(1); // the name type
    fields.writeInt(0); // the timestamp
    fields.writeByte(1); // the key version
    fields.writeShort(18); // the key type
    fields.writeUTF("k".repeat(32));
    return entry.toByteArray();
  }

  private static void startEnsemble(Sandbox sandbox, ObjectNode spec) {
    sandbox.create(Setup.CLUSTER, Sandbox.ENSEMBLE, spec.put("replicas", 1), "Ready=True");
    sandbox.clients().write(EARLIER_DATA);
  }

  private static void createUsers(Sandbox sandbox) {
    for (String name : List.of("owner", "reader")) {
      sandbox.create("ZookeeperUser", name, spec("type: Password"), "Ready=True");
    }
  }

  private static Path copyBackup(Platform platform, Path storage) throws Exception {
    var source = platform.once(BACKUPS, Path.class, () -> takeBackup(platform));
    var target = Files.createDirectories(storage.resolve("shop"));
    try (var files = Files.list(source)) {
      for (var file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    return target;
  }

  /** The namespace stays, because its PVC holds the backup. */
  private static Path takeBackup(Platform platform) throws IOException {
    var sandbox = platform.newSandbox();
    sandbox.applyFile("objects.yaml");
    startEnsemble(sandbox, Table.ensemble());
    var spec = spec("storage: {claimName: backups, path: shop, keySecretName: key}");
    sandbox.create("ZookeeperBackup", "nightly", spec, "Ready=True");
    new Subject(sandbox, Setup.CLUSTER, Sandbox.ENSEMBLE).delete();
    return sandbox.volume(BACKUPS).resolve("shop");
  }

  private static void startArchive(Sandbox sandbox) throws IOException {
    var spec =
        spec("schedule: '@yearly', continuous: true, storage: {claimName: backups, path: shop}");
    sandbox.create("ZookeeperBackupSchedule", "nightly", spec, "is archived within");
    // The first minute after a backup is not a valid target time.
    try (var files = Files.list(sandbox.volume(BACKUPS).resolve("shop"))) {
      for (var file : files.filter(one -> one.toString().endsWith(".json")).toList()) {
        TestBackups.backdate(file, Instant.now().minusSeconds(600));
      }
    }
    sandbox.define("TIME", Instant.now());
    sandbox.clients().write("/later");
  }

  private static void startServers(Sandbox sandbox, String name, int count, boolean isDynamic)
      throws IOException {
    sandbox.define("SOURCE", name);
    sandbox.define("COUNT", count);
    sandbox.define("DYNAMIC", isDynamic);
    sandbox.applyFile("unmanaged-servers.yaml");
    Eventually.holds("all servers serve", () -> sandbox.clients().servers().size() == count);
    sandbox.clients().write(EARLIER_DATA);
  }

  private static ObjectNode spec(String fields) {
    return parse("{clusterRef: {name: zk}, %s}".formatted(fields));
  }

  private static ObjectNode parse(String yaml) {
    return Yaml.parse(ObjectNode.class, "%s", yaml);
  }
}
