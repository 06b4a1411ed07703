package dev.quorate.backup.storage;

import dev.quorate.model.S3SecretKey;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;

/**
 * Provides an S3 client with settings that most S3-compatible services support, and rebuilds it
 * when the trusted CA changes. Credentials come from the storage Secret or, without one, from the
 * default AWS provider chain, for example the IAM role of the pod's service account.
 */
final class S3Connection implements AutoCloseable {
  /** These attempts take about a minute, which is enough for a storage service to restart. */
  private static final int MAX_ATTEMPTS = 8;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final S3Bucket bucket;
  private final BackoffStrategy backoff;
  private final Duration socketTimeout;
  private final Optional<MountedS3Secret> secret;
  private final AwsCredentialsProvider credentials;

  private Optional<String> caPem = Optional.empty();
  private S3Client client;

  /**
   * Creates the connection.
   *
   * @param backoff the backoff between attempts
   */
  S3Connection(S3Bucket bucket, BackoffStrategy backoff, Duration socketTimeout) {
    this.bucket = bucket;
    this.backoff = backoff;
    this.socketTimeout = socketTimeout;
    this.secret = bucket.secretDir().map(MountedS3Secret::new);
    var defaultProvider = DefaultCredentialsProvider.builder().build();
    this.credentials =
        secret
            .<AwsCredentialsProvider>map(fromSecret ->
                AwsCredentialsProviderChain.builder()
                    .credentialsProviders(fromSecret, defaultProvider)
                    .reuseLastProviderEnabled(false)
                    .build())
            .orElse(defaultProvider);
  }

  /**
   * Returns the client without sending a request to the bucket.
   *
   * @throws IOException if there are no credentials or the CA certificate is invalid
   */
  synchronized S3Client client() throws IOException {
    try {
      credentials.resolveCredentials();
    } catch (SdkException e) {
      throw new IOException(
          "found no S3 credentials. Set s3.secretName to a Secret that contains them, or give"
              + " this pod's ServiceAccount an IAM role (IRSA): "
              + e.getMessage(),
          e);
    }
    var currentCaPem =
        secret.isPresent()
            ? secret.get().find(S3SecretKey.CA_CERTIFICATE)
            : Optional.<String>empty();
    if (client == null || !currentCaPem.equals(caPem)) {
      var next = buildClient(currentCaPem);
      close();
      client = next;
      caPem = currentCaPem;
    }
    return client;
  }

  private S3Client buildClient(Optional<String> caPem) throws IOException {
    var http =
        Apache5HttpClient.builder().connectionTimeout(CONNECT_TIMEOUT).socketTimeout(socketTimeout);
    if (caPem.isPresent()) {
      var trustManagers = S3TrustManagers.withAdditionalCas(caPem.get());
      http.tlsTrustManagersProvider(() -> trustManagers);
    }
    var builder =
        S3Client.builder()
            .region(Region.of(bucket.region()))
            .credentialsProvider(credentials)
            .httpClientBuilder(http)
            // Services other than AWS support neither these checksums nor chunked signing.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(S3Configuration.builder().chunkedEncodingEnabled(false).build())
            .forcePathStyle(bucket.pathStyle())
            .overrideConfiguration(settings ->
                settings
                    .addExecutionInterceptor(new ErrorBodyInterceptor())
                    .retryStrategy(
                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                            .maxAttempts(MAX_ATTEMPTS)
                            .backoffStrategy(backoff)
                            .build()));
    bucket.endpoint().ifPresent(builder::endpointOverride);
    return builder.build();
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
    }
  }

  /**
   * Attaches the body of an error response to the AWS SDK's exception. The SDK drops any body that
   * is not in the S3 error format, such as the error page of a proxy.
   */
  private static final class ErrorBodyInterceptor implements ExecutionInterceptor {
    private static final ExecutionAttribute<SdkBytes> ERROR_BODY =
        new ExecutionAttribute<>("QuorateKeptAnswer");

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
        Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
      if (context.httpResponse().isSuccessful()) {
        return context.responseBody();
      }
      var body = context.responseBody().map(SdkBytes::fromInputStream);
      attributes.putAttribute(ERROR_BODY, body.orElse(null));
      return body.map(SdkBytes::asInputStream);
    }

    @Override
    public Throwable modifyException(
        Context.FailedExecution context, ExecutionAttributes attributes) {
      var body = attributes.getAttribute(ERROR_BODY);
      return body != null
              && context.exception() instanceof AwsServiceException error
              && error.awsErrorDetails() != null
              && error.awsErrorDetails().errorCode() == null
          ? error.toBuilder()
              .awsErrorDetails(error.awsErrorDetails().toBuilder().rawResponse(body).build())
              .build()
          : context.exception();
    }
  }
}
