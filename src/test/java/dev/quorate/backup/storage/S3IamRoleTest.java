package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.RestoreTrialProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a pod without a storage Secret uses the IAM role of its service account, with IRSA and
 * with EKS Pod Identity.
 */
@Tag("slow")
class S3IamRoleTest {
  static final String TOKEN = "of-the-role";
  private static final String LATER = "2099-01-01T00:00:00Z";

  static final String WEB_IDENTITY_RESPONSE =
      """
      <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
        <AssumeRoleWithWebIdentityResult><Credentials>
          <AccessKeyId>role</AccessKeyId><SecretAccessKey>key</SecretAccessKey>
          <SessionToken>%s</SessionToken><Expiration>%s</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult>
      </AssumeRoleWithWebIdentityResponse>
      """
          .formatted(TOKEN, LATER);

  static final String POD_IDENTITY_RESPONSE =
      """
      {"AccessKeyId": "role", "SecretAccessKey": "key", "Token": "%s", "Expiration": "%s"}
      """
          .formatted(TOKEN, LATER);

  @TempDir Path folder;

  @Test
  void webIdentityRoleOfTheServiceAccountIsUsed() throws IOException {
    try (var issuer = StubHttpServer.start()) {
      issuer.respondByDefault(200, WEB_IDENTITY_RESPONSE);
      assertUsesRoleCredentials(webIdentity(issuer.address().toString(), folder));
    }
  }

  @Test
  void podIdentityRoleOfTheServiceAccountIsUsed() throws IOException {
    try (var issuer = StubHttpServer.start()) {
      issuer.respondByDefault(200, POD_IDENTITY_RESPONSE);
      assertUsesRoleCredentials(podIdentity(issuer.address(), folder));
    }
  }

  /** Returns the variables that EKS injects for IRSA. */
  static Map<String, String> webIdentity(String tokenService, Path folder) throws IOException {
    return Map.of(
        "AWS_ROLE_ARN",
        "arn:aws:iam::123456789012:role/backups",
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        tokenFile(folder),
        "AWS_REGION",
        "eu-west-1",
        "AWS_ENDPOINT_URL_STS",
        tokenService);
  }

  /** Returns the variables that EKS injects for Pod Identity. */
  static Map<String, String> podIdentity(URI agent, Path folder) throws IOException {
    return Map.of(
        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
        agent + "/v1/credentials",
        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
        tokenFile(folder));
  }

  private static String tokenFile(Path folder) throws IOException {
    return Files.writeString(folder.resolve("token"), "of-kubernetes").toString();
  }

  /**
   * The AWS SDK repeats a request for credentials after one second without a response. The issuer
   * of the credentials is therefore a separate server that always gives the same response.
   */
  private void assertUsesRoleCredentials(Map<String, String> injected) throws IOException {
    try (var s3 = StubHttpServer.start()) {
      assertThat(searchForBackup(s3, injected))
          .content()
          .contains(
              "found no backup nightly under the storage path team/zk; check spec.restoreFrom");
      assertThat(s3.requests().getLast().header("X-Amz-Security-Token")).isEqualTo(TOKEN);
    }
  }

  /** Returns the output file of the backup program. */
  private Path searchForBackup(StubHttpServer s3, Map<String, String> injected) throws IOException {
    var location =
        new StorageLocation.InS3(
            "team/zk",
            "backups",
            "eu-west-1",
            s3.address().toString(),
            /* pathStyle= */ true,
            /* secret= */ null,
            /* kmsKeyId= */ null,
            /* proxy= */ null);
    var request = new RestoreParameters(location, "nightly", null, false);
    return RestoreTrialProcess.run(request, folder, injected).output();
  }
}
