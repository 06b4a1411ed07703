package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.storage.cloud.CloudBucket;
import dev.quorate.backup.storage.cloud.CloudStorage;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.testing.CloudEmulator;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ServiceAccountKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests what the emulators of Azure and Google Cloud lack, with responses in the formats of their
 * references.
 */
@Tag("slow")
class CloudStorageTest {
  /** The MD5 digest of the file. */
  private static final String CHECKSUM = "jXd/OF09/siBXSD3SWAm3A==";

  private static final String REQUEST_ID = "x-ms-request-id";
  private static final String EMPTY_LISTING = "{\"kind\": \"storage#objects\"}";

  @TempDir Path folder;
  @AutoClose private StubHttpServer server;
  @AutoClose private StubHttpServer tokenService;
  private Path file;
  private Path secret;

  @BeforeEach
  void start() throws IOException {
    server = StubHttpServer.start();
    tokenService = StubHttpServer.start();
    tokenService.respondByDefault(200, ServiceAccountKeys.tokenResponse("token", 3600));
    file = Files.writeString(folder.resolve("file"), "data");
    secret =
        MountedSecrets.write(
            folder,
            Map.of(
                CloudVendor.ACCOUNT_KEY,
                "a2V5",
                CloudVendor.SERVICE_ACCOUNT_KEY,
                ServiceAccountKeys.create(tokenService.address())));
  }

  private CloudStorage store(CloudVendor vendor) {
    return store(vendor, server.address());
  }

  private CloudStorage store(CloudVendor vendor, URI endpoint) {
    var bucket =
        new CloudBucket(
            vendor,
            CloudEmulator.name(vendor, "backups"),
            endpoint,
            Optional.of(secret),
            Optional.empty());
    return new CloudStorage(bucket, "team/zk", _ -> {});
  }

  private void enqueueError(CloudVendor vendor, int status, String code, String message) {
    if (vendor == CloudVendor.AZURE) {
      var body =
          "\uFEFF<?xml version=\"1.0\"?><Error><Code>%s</Code><Message>%s\nRequestId:1\nTime:2</Message></Error>"
              .formatted(code, message);
      server.enqueue(
          status, body, Map.of("x-ms-error-code", code, "Content-Type", "application/xml"));
    } else {
      server.enqueue(
          status,
          "{\"error\": {\"message\": \"%s\", \"errors\": [{\"reason\": \"%s\"}]}}"
              .formatted(message, code));
    }
  }

  private void enqueueChecksum(CloudVendor vendor, String checksum) {
    if (vendor == CloudVendor.AZURE) {
      server.enqueue(200, "", Map.of(REQUEST_ID, "1", "Content-MD5", checksum));
    } else {
      server.enqueue(200, "{\"md5Hash\": \"%s\"}".formatted(checksum));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "AZURE, 409, BlobImmutableDueToPolicy",
    "AZURE, 409, BlobImmutableDueToLegalHold",
    "GOOGLE, 403, retentionPolicyNotMet",
    "GOOGLE, 403, objectUnderActiveHold"
  })
  void immutableFileCanBeWrittenAgainOnlyWithTheSameContent(
      CloudVendor vendor, int status, String code) throws IOException {
    try (var store = store(vendor)) {
      enqueueError(vendor, status, code, "Immutable");
      enqueueChecksum(vendor, CHECKSUM);
      store.put("one.json", file);

      enqueueError(vendor, status, code, "Immutable");
      enqueueChecksum(vendor, "AAAAAAAAAAAAAAAAAAAAAA==");
      assertThatThrownBy(() -> store.put("one.json", file))
          .hasMessageContainingAll(code, "retention period");

      enqueueError(vendor, status, code, "Immutable");
      assertThatThrownBy(() -> store.delete("one.json")).isInstanceOf(ImmutableFileException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"BlobArchived", "BlobBeingRehydrated"})
  void blobInTheArchiveTierIsReportedAsArchived(String code) {
    enqueueError(CloudVendor.AZURE, 409, code, "Not permitted");
    try (var store = store(CloudVendor.AZURE)) {
      assertThatThrownBy(() -> store.get("one.json", folder.resolve("read")))
          .isInstanceOf(ArchivedFileException.class)
          .hasMessageContaining("team/zk/one.json");
    }
  }

  @ParameterizedTest
  @CsvSource({"AZURE, BlobNotFound", "GOOGLE, notFound"})
  void missingFileIsNoError(CloudVendor vendor, String code) throws IOException {
    server.respondByDefault(200, EMPTY_LISTING);
    try (var store = store(vendor)) {
      enqueueError(vendor, 404, code, "No such file");
      assertThat(store.get("one.json", file)).isFalse();
      assertThat(file).doesNotExist();

      enqueueError(vendor, 404, code, "No such file");
      store.delete("one.json");
    }
  }

  @ParameterizedTest
  @CsvSource({"AZURE, ContainerNotFound", "GOOGLE, notFound"})
  void missingBucketIsAnError(CloudVendor vendor, String code) {
    enqueueError(vendor, 404, code, "No such bucket");
    enqueueError(vendor, 404, code, "No such bucket");
    try (var store = store(vendor)) {
      assertThatThrownBy(() -> store.get("one.json", file)).hasMessageContaining("create the");
    }
  }

  @Test
  void uploadsCarryTheirChecksum() throws IOException {
    server
        .enqueue(201, "", Map.of(REQUEST_ID, "1", "x-ms-request-server-encrypted", "true"))
        .enqueue(200, "{}");
    try (var azure = store(CloudVendor.AZURE);
        var gcs = store(CloudVendor.GOOGLE)) {
      azure.put("one.json", file);
      gcs.put("one.json", file);
    }
    assertThat(server.requests().getFirst().header("Content-MD5")).isEqualTo(CHECKSUM);
    assertThat(server.requests().getLast().body())
        .contains("\"md5Hash\":\"%s\"".formatted(CHECKSUM));
  }

  @Test
  void directoriesOfAHierarchicalNamespaceAreNoFiles() throws IOException {
    var listing =
        """
        <?xml version="1.0" encoding="utf-8"?><EnumerationResults><Blobs>\
        <BlobPrefix><Name>team/zk/old/</Name><Properties><ResourceType>directory</ResourceType></Properties></BlobPrefix>\
        <Blob><Name>team/zk/one.json</Name><Properties><Last-Modified>Mon, 01 Jan 2001 00:00:00 GMT</Last-Modified>\
        <ResourceType>file</ResourceType></Properties></Blob></Blobs><NextMarker/></EnumerationResults>\
        """;
    server.enqueue(200, listing, Map.of(REQUEST_ID, "1", "Content-Type", "application/xml"));

    try (var store = store(CloudVendor.AZURE)) {
      assertThat(store.list(Duration.ofDays(1))).containsExactly("one.json");
    }
    assertThat(server.requests().getFirst().query()).contains("prefix=team/zk/", "delimiter=/");
  }

  @Test
  void emptyPageAndFolderPlaceholderDoNotEndOrEnterAListing() throws IOException {
    server.enqueue(200, "{\"kind\": \"storage#objects\", \"nextPageToken\": \"a+b\"}");
    server.enqueue(
        200,
        """
        {"kind": "storage#objects", "items": [
          {"name": "team/zk/", "timeCreated": "2001-01-01T00:00:00.000Z"},
          {"name": "team/zk/one.json", "timeCreated": "2001-01-01T00:00:00.000Z"}]}
        """);

    try (var store = store(CloudVendor.GOOGLE)) {
      assertThat(store.list()).containsExactly("one.json");
    }
    assertThat(server.requests().getLast().query()).endsWith("pageToken=a+b");
  }

  @ParameterizedTest
  @EnumSource
  void unrelatedServerDoesNotLookLikeAnEmptyStorage(CloudVendor vendor) {
    try (var store = store(vendor)) {
      server.respondByDefault(404, "<h1>Not here</h1>");
      assertThatThrownBy(() -> store.get("one.json", folder.resolve("read")))
          .hasMessageContainingAll("HTTP 404, Not here", vendor.field() + ".endpoint");

      server.respondByDefault(200, "<html><h1>Welcome</h1></html>");
      assertThatThrownBy(store::list).hasMessageContaining(vendor.field() + ".endpoint");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AZURE  | 403 | AuthorizationPermissionMismatch | Not authorized | use a SAS token for this container with the permissions rwdl, or rl for a restore, and check the firewall of the storage account
          AZURE  | 400 | Novel     | Something new                     | look up this error code in the documentation of the service
          GOOGLE | 403 | forbidden | No storage.objects.delete access  | grant roles/storage.objectUser on the bucket, or roles/storage.objectViewer for a restore
          GOOGLE | 403 | vpcServiceControls | Request is prohibited    | look up this error code in the documentation of the service
          """)
  void errorHasTheCodeTheTextAndARemedy(
      CloudVendor vendor, int status, String code, String text, String remedy) {
    enqueueError(vendor, status, code, text);
    try (var store = store(vendor)) {
      assertThatThrownBy(() -> store.delete("one.json"))
          .hasMessage(
              "cannot delete team/zk/one.json in %s at %s: HTTP %d, %s, %s; %s",
              vendor.describe(CloudEmulator.name(vendor, "backups")),
              server.address(),
              status,
              code,
              text,
              remedy);
    }
  }

  @Test
  void tokenIsKeptUntilItExpiresSoonOrIsRejected() throws IOException {
    tokenService
        .enqueue(200, ServiceAccountKeys.tokenResponse("expiring", 60))
        .enqueue(200, ServiceAccountKeys.tokenResponse("revoked", 3600));
    server.enqueue(200, EMPTY_LISTING).enqueue(200, EMPTY_LISTING).enqueue(401, "");
    server.respondByDefault(200, EMPTY_LISTING);

    try (var store = store(CloudVendor.GOOGLE)) {
      for (int i = 0; i < 4; i++) {
        assertThat(store.list()).isEmpty();
      }
    }
    assertThat(server.requests())
        .extracting(request -> request.header("Authorization"))
        .endsWith("Bearer revoked", "Bearer revoked", "Bearer token", "Bearer token");
    assertThat(tokenService.requests()).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource
  void redirectIsNotFollowed(CloudVendor vendor) throws IOException {
    try (var other = StubHttpServer.start();
        var store = store(vendor)) {
      server.enqueue(307, "", Map.of("Location", other.address().toString()));

      assertThatThrownBy(store::list).hasMessageContaining("HTTP 307");
      assertThat(other.requests()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AZURE  | other                   | hunter2                              | has neither of AZURE_STORAGE_KEY and AZURE_STORAGE_SAS_TOKEN
          AZURE  | AZURE_STORAGE_KEY       | AccountName=a;AccountKey=hunter2     | is not an account key
          AZURE  | AZURE_STORAGE_SAS_TOKEN | hunter2                              | is not a SAS token
          AZURE  | AZURE_STORAGE_SAS_TOKEN | BlobEndpoint=a;Signature=s&sig=hunter2 | is not a SAS token
          GOOGLE | credentials.json        | hunter2                              | has no entry named key.json
          GOOGLE | key.json                | hunter2                              | is not a service account key
          GOOGLE | key.json                | {"type": "external_account", "audience": "hunter2"} | is not a service account key
          """)
  void invalidSecretIsExplainedWithoutItsContent(
      CloudVendor vendor, String key, String value, String message) throws IOException {
    secret = MountedSecrets.write(folder, Map.of(key, value));
    try (var store = store(vendor)) {
      assertThatThrownBy(store::list)
          .hasMessageContainingAll(message, vendor.field() + ".secretName")
          .hasMessageNotContaining("hunter2");
    }
    assertThat(server.requests()).isEmpty();
  }

  @Test
  void signatureInAnErrorPageIsHidden() throws IOException {
    secret = MountedSecrets.write(folder, Map.of(CloudVendor.SAS_TOKEN, "sv=1&sig=hunter2"));
    server.enqueue(403, "Denied: /backups?sv=1&sig=hunter2");
    try (var store = store(CloudVendor.AZURE)) {
      assertThatThrownBy(store::list)
          .hasMessageContaining("Denied")
          .hasMessageNotContaining("hunter2");
    }
  }

  @ParameterizedTest
  @EnumSource
  void connectionErrorsNameTheFieldsOfTheVendor(CloudVendor vendor) throws Exception {
    var certificate = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of("localhost")));
    var tlsServer = StubHttpServer.start(certificate);
    try (var store = store(vendor, tlsServer.address())) {
      try (tlsServer) {
        assertThatThrownBy(store::list)
            .hasMessageContaining("as ca.crt to the Secret in %s.secretName", vendor.field());
        Files.writeString(secret.resolve("ca.crt"), certificate.get("ca.crt"));
        tlsServer.respondByDefault(418, "");
        assertThatThrownBy(store::list).hasMessageContaining("HTTP 418");
      }
      assertThatThrownBy(store::list)
          .hasMessageContainingAll("localhost", vendor.field() + ".endpoint");
    }
  }
}
