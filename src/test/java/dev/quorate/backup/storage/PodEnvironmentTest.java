package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.task.StorageCheckTask;
import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.BackupProgram;
import dev.quorate.testing.ServiceAccountKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a backup pod on a node that has its own cloud identity, in a cluster that injects proxy
 * variables. Every metadata server, token service and proxy is a stub.
 */
@Tag("slow")
class PodEnvironmentTest {
  @TempDir Path folder;
  @AutoClose private StubHttpServer storage;
  @AutoClose private StubHttpServer tokenService;
  @AutoClose private StubHttpServer metadata;
  @AutoClose private StubHttpServer proxy;
  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void start() throws IOException {
    storage = StubHttpServer.start();
    tokenService = StubHttpServer.start();
    metadata = StubHttpServer.start();
    proxy = StubHttpServer.start();
    storage.respondByDefault(418, "");
    proxy.respondByDefault(403, "");
    environment.put("AWS_EC2_METADATA_DISABLED", "false");
    environment.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", metadata.address().toString());
    environment.put("GCE_METADATA_HOST", metadata.address().getAuthority());
  }

  private void injectProxy() {
    for (var name : List.of("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy")) {
      environment.put(name, proxy.address().toString());
    }
  }

  private StorageLocation inS3(String secret) {
    return new StorageLocation.InS3(
        "ns/zk", "backups", "eu-west-1", storage.address().toString(), true, secret, null, null);
  }

  private StorageLocation inCloud(CloudVendor vendor, String name, String secret) {
    return new StorageLocation.InCloud(
        "ns/zk", vendor, name, storage.address().toString(), secret, null);
  }

  private String mount(Map<String, String> entries) throws IOException {
    return MountedSecrets.write(folder, entries).toString();
  }

  /** Returns the termination message of a storage check. */
  private String check(StorageLocation location) throws IOException {
    var program = new BackupProgram(Files.createTempDirectory(folder, "pod"));
    ProcessWaiter.awaitExit(program.start("storage", new StorageCheckTask(location), environment));
    return Files.readString(program.terminationLog());
  }

  @Test
  void failedIrsaLoginDoesNotFallBackToTheRoleOfTheNode() throws IOException {
    environment.putAll(S3IamRoleTest.webIdentity(tokenService.address().toString(), folder));
    tokenService.respondByDefault(
        403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");

    assertThat(check(inS3(null))).contains("AWS STS", "AccessDenied", "the role trusts");
    assertThat(metadata.requests()).isEmpty();
  }

  @Test
  void incompleteS3SecretDoesNotFallBackToTheRoleOfTheNode() throws IOException {
    var message = check(inS3(mount(Map.of("AWS_ACCESS_KEY_ID", "id"))));

    assertThat(metadata.requests()).isEmpty();
    assertThat(message).contains("s3.secretName", "AWS_SECRET_ACCESS_KEY");
  }

  @Test
  void s3AndItsTokenServiceIgnoreTheProxyVariables() throws IOException {
    injectProxy();
    environment.putAll(S3IamRoleTest.webIdentity(tokenService.address().toString(), folder));
    tokenService.respondByDefault(200, S3IamRoleTest.WEB_IDENTITY_RESPONSE);

    var message = check(inS3(null));

    assertThat(proxy.requests()).isEmpty();
    assertThat(message).contains("HTTP 418");
  }

  @Test
  void azureAndGoogleIgnoreTheProxyVariables() throws IOException {
    injectProxy();
    tokenService.respondByDefault(200, ServiceAccountKeys.tokenResponse("token", 3600));
    var key = ServiceAccountKeys.create(tokenService.address());
    var secret =
        mount(Map.of(CloudVendor.ACCOUNT_KEY, "a2V5", CloudVendor.SERVICE_ACCOUNT_KEY, key));

    assertThat(check(inCloud(CloudVendor.AZURE, "account/backups", secret))).contains("HTTP 418");
    assertThat(check(inCloud(CloudVendor.GOOGLE, "backups", secret))).contains("HTTP 418");
    assertThat(proxy.requests()).isEmpty();
  }

  @Test
  void denialWithoutAGoogleSecretNamesTheSettingOfTheNodePool() throws IOException {
    injectProxy();
    metadata.respondByDefault(200, ServiceAccountKeys.tokenResponse("of-the-node", 3600));
    storage.respondByDefault(
        403, "{\"error\": {\"message\": \"Provided scope(s) are not authorized\"}}");

    assertThat(check(inCloud(CloudVendor.GOOGLE, "backups", null)))
        .contains("HTTP 403", "node pool", "--workload-metadata=GKE_METADATA");
    assertThat(proxy.requests()).isEmpty();
  }
}
