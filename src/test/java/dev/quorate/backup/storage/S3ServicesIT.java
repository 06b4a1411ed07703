package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.job.S3SecretKey;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.S3TestServer.Vendor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;

/**
 * Tests two S3 services that are set up as in companies: with a private CA, and with buckets that
 * lock every version for a day.
 */
@Tag("storage")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class S3ServicesIT {
  private static final String LOCKED = "backups";

  private final Map<Vendor, S3TestServer> servers = new EnumMap<>(Vendor.class);
  private Path folder;
  private String caPem;
  private Path ownerSecret;
  private Path file;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    this.folder = folder;
    file = Files.writeString(folder.resolve("written"), "data");
    var certificate = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of("localhost")));
    caPem = certificate.get(S3SecretKey.CA_CERTIFICATE.key());
    ownerSecret =
        secret(
            "owner",
            Map.of(
                S3SecretKey.ACCESS_KEY_ID, S3TestServer.USER,
                S3SecretKey.SECRET_ACCESS_KEY, S3TestServer.PASSWORD));
    for (var vendor : Vendor.values()) {
      var place = Files.createDirectory(folder.resolve(vendor.name()));
      servers.put(vendor, S3TestServer.start(vendor, place, certificate));
      try (var connection = connection(vendor)) {
        Eventually.passes(() -> createLockedBucket(connection.client()));
      }
    }
  }

  private static void createLockedBucket(S3Client client) {
    if (client.listBuckets().buckets().isEmpty()) {
      client.createBucket(request -> request.bucket(LOCKED).objectLockEnabledForBucket(true));
    }
    client.putObjectLockConfiguration(request ->
        request
            .bucket(LOCKED)
            .objectLockConfiguration(lock ->
                lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                    .rule(rule ->
                        rule.defaultRetention(
                            days -> days.mode(ObjectLockRetentionMode.GOVERNANCE).days(1)))));
  }

  @AfterAll
  void stop() {
    servers.values().forEach(S3TestServer::close);
  }

  /** Writes a Secret as Kubernetes mounts it into a pod. */
  private Path secret(String name, Map<S3SecretKey, String> keys) throws IOException {
    var secret = Files.createDirectories(folder.resolve("secrets").resolve(name));
    for (var key : keys.entrySet()) {
      Files.writeString(secret.resolve(key.getKey().key()), key.getValue());
    }
    Files.writeString(secret.resolve(S3SecretKey.CA_CERTIFICATE.key()), caPem);
    return secret;
  }

  private S3Bucket bucket(Vendor vendor, String name, Path secret) {
    return new S3Bucket(
        name,
        "us-east-1",
        Optional.of(servers.get(vendor).address()),
        true,
        Optional.of(secret),
        Optional.empty(),
        Optional.empty());
  }

  private S3Connection connection(Vendor vendor) {
    return new S3Connection(
        bucket(vendor, LOCKED, ownerSecret),
        BackoffStrategy.retryImmediately(),
        RequestLimits.TIMEOUT);
  }

  private S3Storage store(Vendor vendor, String bucket, Path secret, String path) {
    return new S3Storage(bucket(vendor, bucket, secret), path, BackoffStrategy.retryImmediately());
  }

  Stream<BackupStorageBackend> stores() {
    return Stream.of(Vendor.values()).map(vendor -> store(vendor, LOCKED, ownerSecret, "team/zk"));
  }

  @ParameterizedTest
  @MethodSource("stores")
  void storageWritesReadsListsAndDeletesFiles(BackupStorageBackend store) throws IOException {
    var read = folder.resolve("read");
    assertThat(store.list()).isEmpty();
    assertThat(store.get("one.json", read)).isFalse();

    store.put("one.json", file);
    store.put("two.json", file);
    store.put("two.json", file);
    assertThat(store.get("one.json", read)).isTrue();
    assertThat(read).hasSameBinaryContentAs(file);
    assertThat(store.list()).containsExactlyInAnyOrder("one.json", "two.json");

    store.delete("one.json");
    store.delete("one.json");
    assertThat(store.list()).containsExactly("two.json");
    assertThat(store.get("one.json", read)).isFalse();
  }

  /** Confirms that Object Lock is active in the bucket that all other tests write to. */
  @ParameterizedTest
  @EnumSource
  void writtenObjectsAreLocked(Vendor vendor) throws IOException {
    try (var store = store(vendor, LOCKED, ownerSecret, "locked");
        var connection = connection(vendor)) {
      store.put("one.json", file);
      var client = connection.client();
      var key = "locked/one.json";
      var version = client.headObject(request -> request.bucket(LOCKED).key(key)).versionId();

      assertThat(version).isNotBlank();
      assertThatThrownBy(() ->
              client.deleteObject(request -> request.bucket(LOCKED).key(key).versionId(version)))
          .hasMessageFindingMatch("(?i)WORM|object lock");
    }
  }

  @ParameterizedTest
  @EnumSource
  void rejectionIsReportedWithTheServiceErrorCode(Vendor vendor) throws IOException {
    try (var missing = store(vendor, "missing", ownerSecret, "team/zk")) {
      assertThatThrownBy(missing::list)
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll(
              "S3 bucket missing at https://localhost",
              "HTTP 404, NoSuchBucket",
              "correct s3.bucket");
    }
    var wrong =
        secret(
            "wrong",
            Map.of(
                S3SecretKey.ACCESS_KEY_ID,
                S3TestServer.USER,
                S3SecretKey.SECRET_ACCESS_KEY,
                "another"));
    try (var store = store(vendor, LOCKED, wrong, "team/zk")) {
      assertThatThrownBy(store::list)
          .hasMessageContainingAll(
              LOCKED, "HTTP 403, SignatureDoesNotMatch", "the Secret in s3.secretName");
    }
  }

  @ParameterizedTest
  @EnumSource
  void restrictedCredentialsReportTheMissingPermission(Vendor vendor) throws IOException {
    try (var store =
        store(
            vendor, LOCKED, secret("narrow " + vendor, restrictedCredentials(vendor)), "narrow")) {
      store.put("one.json", file);
      assertThat(store.get("one.json", folder.resolve("narrow"))).isTrue();
      assertThatThrownBy(store::list)
          .hasMessageContaining("grant the IAM permission s3:ListBucket");
      assertThatThrownBy(() -> store.delete("one.json"))
          .hasMessageContaining("grant the IAM permission s3:DeleteObject");
    }
  }

  private Map<S3SecretKey, String> restrictedCredentials(Vendor vendor) throws IOException {
    var store = servers.get(vendor);
    try (var connection = connection(vendor)) {
      return switch (vendor) {
        case VERSITY -> RestrictedS3Credentials.permanent(store, LOCKED, connection.client());
        case MINIO ->
            RestrictedS3Credentials.temporary(
                store,
                LOCKED,
                StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(S3TestServer.USER, S3TestServer.PASSWORD)),
                PrivateCaTrust.withAdditionalCas(Map.of("the test CA", caPem)));
      };
    }
  }

  /** The service is down for some seconds while a backup is written. */
  @ParameterizedTest
  @EnumSource
  void uploadSurvivesARestartOfTheStorageService(Vendor vendor) throws Exception {
    var server = servers.get(vendor);
    server.close();
    try (var store = new S3Storage(bucket(vendor, LOCKED, ownerSecret), "away");
        var backup = Executors.newVirtualThreadPerTaskExecutor()) {
      var written =
          backup.submit(() -> {
            store.put("one.json", file);
            return store.list();
          });
      assertThatThrownBy(() -> store(vendor, LOCKED, ownerSecret, "away").list())
          .hasMessageContaining("refused the connection");
      server.resume();
      assertThat(Eventually.awaitResult("a backup", written)).containsExactly("one.json");
    }
  }
}
