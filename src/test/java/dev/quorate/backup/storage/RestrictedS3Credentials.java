package dev.quorate.backup.storage;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.S3SecretKey;
import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.util.Map;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;

/** Creates S3 credentials that may write and read objects, but neither list nor delete them. */
final class RestrictedS3Credentials {
  private static final String POLICY =
      """
      {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", %s
        "Action": ["s3:PutObject", "s3:GetObject"], "Resource": "arn:aws:s3:::%s/*"}]}
      """;

  private RestrictedS3Credentials() {}

  /** Returns temporary credentials from MinIO's STS endpoint. */
  static Map<S3SecretKey, String> temporary(
      S3TestServer store, String bucket, AwsCredentialsProvider owner, TrustManager[] trusted) {
    try (var sts =
        StsClient.builder()
            .endpointOverride(store.address())
            .region(Region.US_EAST_1)
            .credentialsProvider(owner)
            .httpClientBuilder(Apache5HttpClient.builder().tlsTrustManagersProvider(() -> trusted))
            .build()) {
      var key =
          sts.assumeRole(request ->
                  request
                      .roleArn("arn:aws:iam::000000000000:role/backup")
                      .roleSessionName("backup")
                      .policy(POLICY.formatted("", bucket)))
              .credentials();
      return Map.of(
          S3SecretKey.ACCESS_KEY_ID, key.accessKeyId(),
          S3SecretKey.SECRET_ACCESS_KEY, key.secretAccessKey(),
          S3SecretKey.SESSION_TOKEN, key.sessionToken());
    }
  }

  /** Returns the credentials of a dedicated user that the bucket policy allows. */
  static Map<S3SecretKey, String> permanent(S3TestServer store, String bucket, S3Client owner)
      throws IOException {
    var user = "narrow";
    var program =
        new ProcessBuilder(
                GoPrograms.ensureBuilt("object-store").resolve("versitygw").toString(),
                "admin",
                "--allow-insecure",
                "--access=" + S3TestServer.USER,
                "--secret=" + S3TestServer.PASSWORD,
                "--endpoint-url=" + store.address(),
                "create-user",
                "--access=" + user,
                "--secret=" + S3TestServer.PASSWORD,
                "--role=user")
            .inheritIO()
            .start();
    if (ProcessWaiter.awaitExit(program) != 0) {
      throw new IOException("no user was made");
    }
    owner.putBucketPolicy(request ->
        request
            .bucket(bucket)
            .policy(POLICY.formatted("\"Principal\": {\"AWS\": [\"" + user + "\"]},", bucket)));
    return Map.of(
        S3SecretKey.ACCESS_KEY_ID, user, S3SecretKey.SECRET_ACCESS_KEY, S3TestServer.PASSWORD);
  }
}
