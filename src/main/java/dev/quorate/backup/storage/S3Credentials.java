package dev.quorate.backup.storage;

import java.io.IOException;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * The credentials for a bucket. They come from the storage Secret or, without one, from the default
 * AWS provider chain, for example the IAM role of the pod's service account.
 *
 * @param tokenService the client for IRSA behind a proxy, which the default chain would bypass
 */
record S3Credentials(
    S3Bucket bucket, AwsCredentialsProvider provider, Optional<StsClient> tokenService)
    implements AutoCloseable {

  static S3Credentials of(S3Bucket bucket, Optional<HttpProxy.Access> proxy) throws IOException {
    if (proxy.isPresent() && bucket.secretDir().isEmpty() && hasWebIdentity()) {
      var region = SdkSystemSetting.AWS_REGION.getStringValue().orElse(bucket.region());
      var sts =
          StsClient.builder()
              .region(Region.of(region))
              .credentialsProvider(AnonymousCredentialsProvider.create())
              .httpClientBuilder(AwsHttpClients.forTokenService(proxy.get()))
              .build();
      var role = StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts).build();
      return new S3Credentials(bucket, role, Optional.of(sts));
    }
    var defaultProvider = DefaultCredentialsProvider.builder().build();
    var provider =
        bucket
            .secretDir()
            .<AwsCredentialsProvider>map(directory ->
                AwsCredentialsProviderChain.builder()
                    .credentialsProviders(new MountedS3Secret(directory), defaultProvider)
                    .reuseLastProviderEnabled(false)
                    .build())
            .orElse(defaultProvider);
    return new S3Credentials(bucket, provider, Optional.empty());
  }

  private static boolean hasWebIdentity() {
    return SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().isPresent()
        && SdkSystemSetting.AWS_ROLE_ARN.getStringValue().isPresent();
  }

  /** Throws if there are no credentials now. */
  void require() throws IOException {
    try {
      provider.resolveCredentials();
    } catch (SdkException e) {
      throw new IOException(explain(e), e);
    }
  }

  private String explain(SdkException e) {
    if (tokenService.isEmpty()) {
      return "found no S3 credentials. Set s3.secretName to a Secret that contains them, or give"
          + " this pod's ServiceAccount an IAM role (IRSA): "
          + e.getMessage();
    }
    return "the token service (AWS STS) gave no credentials for the IAM role: "
        + (e instanceof AwsServiceException response
            ? new S3Error(response, bucket).explainForTokenService()
            : new ConnectionError(e, bucket.route("the token service")));
  }

  @Override
  public void close() {
    tokenService.ifPresent(StsClient::close);
  }
}
