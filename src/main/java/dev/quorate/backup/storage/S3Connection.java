package dev.quorate.backup.storage;

import dev.quorate.model.job.S3SecretKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;

/**
 * Provides an S3 client with settings that most S3-compatible services support, and rebuilds it
 * when a trusted CA or the login for the proxy changes.
 */
final class S3Connection implements AutoCloseable {
  private final ReloadingClient<Session> session;

  private record Session(S3Client client, S3Credentials credentials) {
    void close() {
      client.close();
      credentials.close();
    }
  }

  /**
   * Creates the connection.
   *
   * @param backoff the backoff between attempts
   */
  S3Connection(S3Bucket bucket, BackoffStrategy backoff, Duration socketTimeout) {
    // A new client would end the running requests, so each request reads the access keys itself.
    var keys = List.of(S3SecretKey.CA_CERTIFICATE.key());
    this.session =
        new ReloadingClient<>(
            bucket, keys, secrets -> open(bucket, secrets, backoff, socketTimeout), Session::close);
  }

  /**
   * Returns the client without sending a request to the bucket.
   *
   * @throws IOException if a Secret is invalid
   * @throws SdkException if the pod gets no credentials for an IAM role
   */
  S3Client client() throws IOException {
    var current = session.get();
    try {
      current.credentials().provider().resolveCredentials();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return current.client();
  }

  private static Session open(
      S3Bucket bucket, BucketSecrets secrets, BackoffStrategy backoff, Duration socketTimeout)
      throws IOException {
    var http = AwsHttpClients.forBucket(bucket, secrets, socketTimeout);
    var credentials = S3Credentials.of(bucket, secrets);
    var builder =
        S3Client.builder()
            .region(Region.of(bucket.region()))
            .credentialsProvider(credentials.provider())
            .httpClientBuilder(http)
            // Services other than AWS support neither these checksums nor chunked signing.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(S3Configuration.builder().chunkedEncodingEnabled(false).build())
            .forcePathStyle(bucket.pathStyle())
            .overrideConfiguration(overrides ->
                overrides
                    .addExecutionInterceptor(new ErrorBodyInterceptor())
                    .retryStrategy(
                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                            .maxAttempts(RequestLimits.MAX_ATTEMPTS)
                            .backoffStrategy(backoff)
                            .build()));
    bucket.endpoint().ifPresent(builder::endpointOverride);
    return new Session(builder.build(), credentials);
  }

  @Override
  public void close() {
    session.close();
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
      var body = context.responseBody().map(ErrorBodyInterceptor::read);
      attributes.putAttribute(ERROR_BODY, body.orElse(null));
      return body.map(SdkBytes::asInputStream);
    }

    /** A server may reset the connection right after an error, as a TLS port does for plaintext. */
    private static SdkBytes read(InputStream body) {
      try {
        return SdkBytes.fromInputStream(body);
      } catch (UncheckedIOException _) {
        return SdkBytes.fromUtf8String("");
      }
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
