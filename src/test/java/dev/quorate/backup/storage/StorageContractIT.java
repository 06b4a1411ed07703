package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.storage.cloud.CloudBucket;
import dev.quorate.backup.storage.cloud.CloudStorage;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.testing.CloudEmulator;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.ServiceAccountKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/**
 * Tests that all types of storage behave the same, with Versity Gateway, Azurite and
 * fake-gcs-server.
 */
@Tag("storage")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StorageContractIT {
  private static final String BUCKET = CloudEmulator.BUCKET;
  private static final int PAGE_SIZE = 1000;

  @AutoClose private S3TestServer s3;
  @AutoClose private CloudEmulator azure;
  @AutoClose private CloudEmulator gcs;
  private Path folder;
  private Path smallFile;
  private Path largeFile;

  enum Type {
    PVC,
    S3,
    AZURE,
    GCS
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    this.folder = folder;
    s3 = S3TestServer.start(newFolder(), "127.0.0.1");
    s3.bucketFolder(BUCKET);
    azure = new CloudEmulator(CloudVendor.AZURE, newFolder(), "127.0.0.1", Map.of());
    gcs = new CloudEmulator(CloudVendor.GOOGLE, newFolder(), "127.0.0.1", Map.of());
    smallFile = Files.writeString(folder.resolve("small"), "data");
    // Larger than the socket buffers, so that a client blocks while it writes.
    var content = new byte[16 << 20];
    new Random(1).nextBytes(content);
    largeFile = Files.write(folder.resolve("large"), content);
  }

  private Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "work");
  }

  /** An unused path in a storage, behind a link that can fail. */
  private final class Place implements AutoCloseable {
    private final Type type;
    private final String path = "team=a+b@c/" + UUID.randomUUID();
    private final FaultyLink link;
    private final Path secret;
    private final Path download = newFolder().resolve("download");
    private LongFunction<Duration> timeout = RequestLimits::uploadTimeout;

    Place(Type type) throws IOException {
      this.type = type;
      link =
          new FaultyLink(
              type == Type.AZURE || type == Type.GCS ? emulator().endpoint() : s3.address());
      secret =
          type == Type.AZURE || type == Type.GCS
              ? MountedSecrets.write(folder, emulator().secret())
              : MountedSecrets.forS3(folder, "");
    }

    private CloudEmulator emulator() {
      return type == Type.AZURE ? azure : gcs;
    }

    BackupStorageBackend open() {
      return open(BUCKET, path);
    }

    BackupStorageBackend open(String bucket, String directory) {
      var backoff = BackoffStrategy.retryImmediately();
      return switch (type) {
        case PVC -> new DirectoryStorage(folder.resolve(bucket).resolve(directory));
        case S3 ->
            new S3Storage(
                new S3Bucket(
                    bucket,
                    "us-east-1",
                    Optional.of(link.address()),
                    true,
                    Optional.of(secret),
                    Optional.empty(),
                    Optional.empty()),
                directory,
                backoff,
                timeout);
        case AZURE ->
            new CloudStorage(inCloud(CloudVendor.AZURE, bucket), directory, _ -> {}, timeout);
        case GCS ->
            new CloudStorage(inCloud(CloudVendor.GOOGLE, bucket), directory, _ -> {}, timeout);
      };
    }

    private CloudBucket inCloud(CloudVendor vendor, String bucket) {
      return new CloudBucket(
          vendor,
          CloudEmulator.name(vendor, bucket),
          link.address(),
          Optional.of(secret),
          Optional.empty());
    }

    void assertHasOnly(String name, Path content) throws IOException {
      try (var store = open()) {
        assertThat(store.get(name, download)).isTrue();
        assertThat(Files.mismatch(download, content)).isEqualTo(-1);
        assertThat(store.list()).containsExactly(name);
      }
    }

    @Override
    public void close() {
      link.close();
      assertThat(link.hasAppliedAllFaults()).as("every fault has happened").isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void storageWritesReplacesReadsAndDeletesFiles(Type type) throws IOException {
    try (var place = new Place(type);
        var store = place.open()) {
      assertThat(store.list()).isEmpty();
      assertThat(store.get("one.json", place.download)).isFalse();

      store.put("one.json", largeFile);
      place.assertHasOnly("one.json", largeFile);
      store.put("one.json", smallFile);
      place.assertHasOnly("one.json", smallFile);

      var empty = Files.createFile(newFolder().resolve("empty"));
      store.put("one.json.old", empty);
      store.delete("one.json");
      store.delete("one.json");
      assertThat(store.get("one.json", place.download)).isFalse();
      place.assertHasOnly("one.json.old", empty);
    }
  }

  @ParameterizedTest
  @EnumSource
  void listingHasAllPagesButNoOtherDirectory(Type type) throws IOException {
    var names = IntStream.rangeClosed(0, PAGE_SIZE).mapToObj(i -> "file-" + i).toList();
    try (var place = new Place(type);
        var store = place.open();
        var below = place.open(BUCKET, place.path + "/below");
        var beside = place.open(BUCKET, place.path + "-2")) {
      for (var name : names) {
        store.put(name, smallFile);
      }
      below.put("other", smallFile);
      beside.put("other", smallFile);

      assertThat(store.list()).containsExactlyInAnyOrderElementsOf(names);
    }
  }

  @ParameterizedTest
  @EnumSource
  void listingByAgeLeavesOutNewFiles(Type type) throws IOException {
    try (var place = new Place(type);
        var store = place.open()) {
      store.put("one.json", smallFile);

      assertThat(store.list(Duration.ofHours(1))).isEmpty();
      Eventually.holds(
          "the file has aged", () -> store.list(Duration.ofMillis(1)).contains("one.json"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "AZURE", "GCS"})
  void interruptedTransfersAreRepeated(Type type) throws IOException {
    try (var place = new Place(type);
        var store = place.open()) {
      place.link.enqueue(FaultyLink::interruptUpload, FaultyLink::interruptUpload);
      store.put("large", largeFile);

      place.link.enqueue(FaultyLink::interruptDownload);
      place.assertHasOnly("large", largeFile);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "AZURE", "GCS"})
  void uploadThatIsAlwaysInterruptedLeavesNoFile(Type type) throws IOException {
    try (var place = new Place(type);
        var store = place.open()) {
      IntStream.range(0, RequestLimits.MAX_ATTEMPTS)
          .forEach(_ -> place.link.enqueue(FaultyLink::interruptUpload));

      assertThatThrownBy(() -> store.put("large", largeFile))
          .hasMessageContainingAll("cannot write", "no valid response");
      assertThat(store.list()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "AZURE", "GCS"})
  void stalledTransfersAreRepeated(Type type) throws IOException {
    try (var place = new Place(type)) {
      place.timeout = _ -> Duration.ofSeconds(10);
      place.link.enqueue(FaultyLink::stallUpload);
      try (var store = place.open()) {
        store.put("large", largeFile);
      }

      place.link.enqueue(FaultyLink::stallDownload);
      place.assertHasOnly("large", largeFile);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "AZURE", "GCS"})
  void throttledRequestsAreRepeatedForAWhile(Type type) throws IOException {
    try (var place = new Place(type)) {
      place.link.enqueue(FaultyLink.respond(429), FaultyLink.respond(503), FaultyLink.respond(500));
      try (var store = place.open()) {
        store.put("one.json", smallFile);
      }
      IntStream.range(0, RequestLimits.MAX_ATTEMPTS)
          .forEach(_ -> place.link.enqueue(FaultyLink.respond(503)));
      try (var store = place.open()) {
        assertThatThrownBy(() -> store.get("one.json", place.download))
            .hasMessageContainingAll("HTTP 503", "the load of the service");
      }
      place.assertHasOnly("one.json", smallFile);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "AZURE", "GCS"})
  void expiredCredentialsAreExplainedAndCanBeRenewedInPlace(Type type) throws Exception {
    try (var place = new Place(type);
        var store = place.open();
        var tokenService = StubHttpServer.start()) {
      store.put("one.json", smallFile);
      tokenService.respondByDefault(
          400, "{\"error\": \"invalid_grant\", \"error_description\": \"Invalid JWT Signature.\"}");

      replaceCredentials(place, true, tokenService.address());
      assertThatThrownBy(() -> store.get("one.json", place.download))
          .hasMessageFindingMatch(
              "HTTP 40[03], .*(renew the credentials in the Secret|use a SAS token)");

      replaceCredentials(place, false, gcs.tokenService());
      assertThat(store.get("one.json", place.download)).isTrue();
    }
  }

  private void replaceCredentials(Place place, boolean isExpired, URI tokenService)
      throws Exception {
    var expiry = OffsetDateTime.now(ZoneOffset.UTC).plusHours(isExpired ? -1 : 1);
    Files.deleteIfExists(place.secret.resolve(CloudVendor.ACCOUNT_KEY));
    Files.writeString(place.secret.resolve(CloudVendor.SAS_TOKEN), azure.sasToken("rwdl", expiry));
    Files.writeString(
        place.secret.resolve(CloudVendor.SERVICE_ACCOUNT_KEY),
        ServiceAccountKeys.create(tokenService));
    Files.writeString(
        place.secret.resolve("AWS_SECRET_ACCESS_KEY"),
        isExpired ? "revoked" : S3TestServer.PASSWORD);
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "AZURE", "GCS"})
  void missingBucketDoesNotLookLikeAMissingFile(Type type) throws IOException {
    var remedy = "HTTP 404, .*; create the \\w+, or correct (s3.bucket|azure.container|gcs.bucket)";
    try (var place = new Place(type);
        var store = place.open("bakcups", place.path)) {
      assertThatThrownBy(() -> store.get("one.json", place.download))
          .hasMessageFindingMatch(remedy);
      assertThatThrownBy(() -> store.delete("one.json")).hasMessageFindingMatch(remedy);
      assertThatThrownBy(() -> store.put("one.json", smallFile)).hasMessageFindingMatch(remedy);
      assertThatThrownBy(store::list)
          .hasMessageFindingMatch(remedy)
          .hasMessageContaining("bakcups");
    }
  }

  /**
   * The manual promises that these four permissions suffice, in each form that Azure's tools print.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {"%s\n", "?%s", "\"%s\"\r\n", "https://quorate.blob.core.windows.net/backups?%s"})
  void sasTokenWorksAsItIsPasted(String form) throws Exception {
    try (var place = new Place(Type.AZURE);
        var store = place.open()) {
      var token = azure.sasToken("rwdl", OffsetDateTime.now(ZoneOffset.UTC).plusHours(1));
      Files.delete(place.secret.resolve(CloudVendor.ACCOUNT_KEY));
      Files.writeString(place.secret.resolve(CloudVendor.SAS_TOKEN), form.formatted(token));

      store.put("one.json", smallFile);
      place.assertHasOnly("one.json", smallFile);
      store.delete("one.json");
      assertThat(store.list()).isEmpty();
    }
  }
}
