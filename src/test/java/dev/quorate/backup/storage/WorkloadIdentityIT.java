package dev.quorate.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.BackgroundTask;
import dev.quorate.backup.task.StorageCheckTask;
import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.BackupProgram;
import dev.quorate.testing.CloudEmulator;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ServiceAccountKeys;
import dev.quorate.testing.Squid;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the storage check of a backup pod with the variables of a workload identity. Microsoft Entra
 * ID and Google's metadata server are stubs, and the program can resolve only localhost.
 */
@Tag("storage")
class WorkloadIdentityIT {
  @TempDir Path folder;
  @AutoClose private CloudEmulator emulator;
  @AutoClose private StubHttpServer tokenService;
  private final Map<String, String> environment = new HashMap<>();
  private CloudVendor vendor;

  private void start(CloudVendor chosen) throws Exception {
    vendor = chosen;
    var certificate = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of("localhost")));
    emulator =
        new CloudEmulator(
            vendor, Files.createDirectory(folder.resolve("emulator")), "localhost", certificate);
    var trustStore = folder.resolve("trust.p12");
    try (var out = Files.newOutputStream(trustStore)) {
      emulator.trustStore().store(out, "public".toCharArray());
    }
    environment.put(
        "JAVA_TOOL_OPTIONS",
        "-Djavax.net.ssl.trustStorePassword=public -Djavax.net.ssl.trustStore=" + trustStore);
    if (vendor == CloudVendor.AZURE) {
      tokenService = StubHttpServer.start(certificate);
      environment.put("AZURE_AUTHORITY_HOST", tokenService.address() + "/");
      environment.put("AZURE_TENANT_ID", "tenant");
      environment.put("AZURE_CLIENT_ID", "client");
      environment.put(
          "AZURE_FEDERATED_TOKEN_FILE",
          Files.writeString(folder.resolve("token"), "projected").toString());
    } else {
      tokenService = StubHttpServer.start();
      environment.put("GCE_METADATA_HOST", tokenService.address().getAuthority());
    }
  }

  /** Returns the output of the check. */
  private String check(StorageLocation.Proxy proxy) throws IOException {
    var location =
        new StorageLocation.InCloud(
            "ns/zk",
            vendor,
            CloudEmulator.name(vendor, CloudEmulator.BUCKET),
            emulator.endpoint().toString(),
            null,
            proxy);
    var program = new BackupProgram(Files.createTempDirectory(folder, "pod"));
    ProcessWaiter.awaitExit(program.start("storage", new StorageCheckTask(location), environment));
    return Files.readString(program.output());
  }

  private void assertCheckSucceeds(StorageLocation.Proxy proxy) throws IOException {
    assertThat(check(proxy))
        .contains("the storage can list, write and read")
        .doesNotContain("ERROR", "WARN ");
  }

  /** Azurite checks these claims, but not the signature. */
  private static String accessToken(int validSeconds) {
    long now = Instant.now().getEpochSecond();
    var claims =
        """
        {"aud": "https://storage.azure.com", "iss": "https://sts.windows.net/tenant/", "iat": %d, "nbf": %1$d, "exp": %d}
        """
            .formatted(now - 7200, now + validSeconds);
    var encoder = Base64.getUrlEncoder().withoutPadding();
    return "%s.%s.none"
        .formatted(
            encoder.encodeToString("{\"alg\": \"RS256\"}".getBytes(UTF_8)),
            encoder.encodeToString(claims.getBytes(UTF_8)));
  }

  @Test
  void azureReplacesATokenThatTheStorageRejectsAsExpired() throws Exception {
    start(CloudVendor.AZURE);
    tokenService
        .enqueue(503, "")
        .enqueue(200, ServiceAccountKeys.tokenResponse(accessToken(-60), 3600));
    tokenService.respondByDefault(200, ServiceAccountKeys.tokenResponse(accessToken(3600), 3600));

    assertCheckSucceeds(null);

    assertThat(tokenService.requests())
        .hasSize(3)
        .allSatisfy(request -> {
          assertThat(request.path()).isEqualTo("/tenant/oauth2/v2.0/token");
          assertThat(request.body())
              .contains("client_assertion=projected", "client_id=client", "storage.azure.com");
        });
  }

  @Test
  void azureRenewsATokenWithTheCurrentFileOfTheKubelet() throws Exception {
    start(CloudVendor.AZURE);
    tokenService.respondByDefault(503, "");
    try (var check = BackgroundTask.start(() -> check(null))) {
      Eventually.holds("a request with the first token", () -> !tokenService.requests().isEmpty());
      Files.writeString(folder.resolve("token"), "rotated");
      tokenService.respondByDefault(200, ServiceAccountKeys.tokenResponse(accessToken(3600), 60));

      assertThat(check.await()).contains("the storage can list, write and read");
    }

    assertThat(tokenService.requests())
        .filteredOn(request -> request.body().contains("client_assertion=rotated"))
        .hasSizeGreaterThan(1);
  }

  @Test
  void azureExplainsAnIdentityThatIsNotSetUp() throws Exception {
    start(CloudVendor.AZURE);
    tokenService.respondByDefault(
        401,
        "{\"error\": \"invalid_client\", \"error_description\": \"AADSTS700213: No matching federated identity record. Trace ID: 1\"}");
    assertThat(check(null))
        .contains("AADSTS700213", "trusts this pod's ServiceAccount")
        .doesNotContain("Trace ID");

    environment.put("AZURE_CLIENT_ID", "");
    assertThat(check(null))
        .contains("AZURE_CLIENT_ID is not set", "azure.workload.identity/client-id");
  }

  @Test
  void azureReachesItsTokenServiceThroughTheProxy(@TempDir Path squidFolder) throws Exception {
    start(CloudVendor.AZURE);
    tokenService.respondByDefault(200, ServiceAccountKeys.tokenResponse(accessToken(3600), 3600));
    try (var squid = new Squid(squidFolder, List.of(emulator.endpoint(), tokenService.address()))) {
      environment.put(
          "AZURE_AUTHORITY_HOST",
          "https://%s:%d/".formatted(Squid.HIDDEN_HOST, tokenService.address().getPort()));

      assertCheckSucceeds(proxy(squid, squid.inspectingUrl()));
    }
  }

  private StorageLocation.Proxy proxy(Squid squid, URI url) throws IOException {
    return new StorageLocation.Proxy(
        url.toString(), MountedSecrets.write(folder, squid.secret(url)).toString());
  }

  /** The proxy would deny the port of the metadata server. */
  @Test
  void googleWaitsForTheMetadataServerAndReachesItDirectly(@TempDir Path squidFolder)
      throws Exception {
    start(CloudVendor.GOOGLE);
    tokenService
        .enqueue(503, "starting")
        .enqueue(200, ServiceAccountKeys.tokenResponse("expiring", 60));
    tokenService.respondByDefault(200, ServiceAccountKeys.tokenResponse("token", 3600));
    try (var squid = new Squid(squidFolder, List.of(emulator.endpoint()))) {
      assertCheckSucceeds(proxy(squid, squid.url()));
    }

    assertThat(tokenService.requests())
        .hasSize(3)
        .allSatisfy(request -> {
          assertThat(request.path())
              .isEqualTo("/computeMetadata/v1/instance/service-accounts/default/token");
          assertThat(request.header("Metadata-Flavor")).isEqualTo("Google");
        });
  }
}
