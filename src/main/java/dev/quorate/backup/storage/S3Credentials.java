package dev.quorate.backup.storage;

import dev.quorate.model.job.S3SecretKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * The credentials for a bucket: the storage Secret, else IRSA, else the default provider chain of
 * AWS. A source that fails is not replaced by the next one, which may be the role of the node.
 *
 * @param tokenService the client for IRSA
 */
record S3Credentials(AwsCredentialsProvider provider, Optional<StsClient> tokenService)
    implements AutoCloseable {

  static S3Credentials of(S3Bucket bucket, BucketSecrets secrets) throws IOException {
    if (bucket.secretDir().isPresent()) {
      return new S3Credentials(() -> readSecret(bucket), Optional.empty());
    }
    if (!hasWebIdentity()) {
      var chain = DefaultCredentialsProvider.builder().build();
      return new S3Credentials(chain, Optional.empty());
    }
    var region = SdkSystemSetting.AWS_REGION.getStringValue().orElse(bucket.region());
    var sts =
        StsClient.builder()
            .region(Region.of(region))
            .credentialsProvider(AnonymousCredentialsProvider.create())
            .httpClientBuilder(AwsHttpClients.builder(secrets, RequestLimits.TIMEOUT))
            .build();
    var role = StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts).build();
    return new S3Credentials(role, Optional.of(sts));
  }

  private static AwsCredentials readSecret(S3Bucket bucket) {
    try {
      var keys = Stream.of(S3SecretKey.values()).map(S3SecretKey::key).toList();
      var secrets = BucketSecrets.read(bucket, keys);
      var id = secrets.require(S3SecretKey.ACCESS_KEY_ID.key());
      var secret = secrets.require(S3SecretKey.SECRET_ACCESS_KEY.key());
      return secrets
          .find(S3SecretKey.SESSION_TOKEN.key())
          .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, secret, token))
          .orElseGet(() -> AwsBasicCredentials.create(id, secret));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static boolean hasWebIdentity() {
    return SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().isPresent()
        && SdkSystemSetting.AWS_ROLE_ARN.getStringValue().isPresent();
  }

  @Override
  public void close() {
    tokenService.ifPresent(StsClient::close);
  }
}
