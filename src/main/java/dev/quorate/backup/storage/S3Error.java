package dev.quorate.backup.storage;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Gives the cause and the remedy of an error response from an S3 service, or from a proxy in front
 * of it.
 */
record S3Error(AwsServiceException exception, S3Bucket bucket) {
  private static final int MOVED_PERMANENTLY = 301;
  private static final int FORBIDDEN = 403;
  private static final int TOO_LARGE = 413;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;
  private static final int INSUFFICIENT_STORAGE = 507;

  private static final String REGION_REMEDY = "set s3.region to the region of the bucket";

  /**
   * Explains a response to a request for the bucket.
   *
   * @param permission the IAM permission that the request requires
   */
  String explain(String permission) {
    return describe()
        + "; "
        + findProxyRemedy()
            .or(() -> code().flatMap(code -> findRemedyForCode(code, permission)))
            .orElseGet(() -> remedyForStatus(permission));
  }

  /** Explains a response to a request for the credentials of an IAM role. */
  String explainForTokenService() {
    return describe()
        + "; "
        + findProxyRemedy().orElse("check that the role trusts this pod's ServiceAccount");
  }

  private Optional<String> code() {
    return Optional.ofNullable(exception.awsErrorDetails()).map(AwsErrorDetails::errorCode);
  }

  private String describe() {
    var details = Optional.ofNullable(exception.awsErrorDetails());
    var description =
        Stream.of(code(), details.map(AwsErrorDetails::errorMessage))
            .flatMap(Optional::stream)
            .filter(text -> !text.isBlank())
            .collect(Collectors.joining(", "));
    return "HTTP %d, %s"
        .formatted(
            exception.statusCode(),
            code().isPresent() ? description : details.map(S3Error::excerpt).orElse(""));
  }

  /** A response without an error code is not in the format of AWS. */
  private Optional<String> findProxyRemedy() {
    if (bucket.proxy().isEmpty() || code().isPresent() || isStorageFull()) {
      return Optional.empty();
    }
    return Optional.of(ErrorPages.proxyRemedy(exception.statusCode()));
  }

  private Optional<String> findRemedyForCode(String code, String permission) {
    return Optional.ofNullable(
        switch (code) {
          case "AccessDenied" -> "grant the IAM permission " + permission;
          case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken", "ExpiredToken" ->
              bucket.secretDir().isPresent()
                  ? "correct or renew the credentials in the Secret in s3.secretName"
                  : "set s3.secretName to a Secret with credentials that this service accepts";
          case "NoSuchBucket", "InvalidBucketName" -> "create the bucket, or correct s3.bucket";
          case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
              REGION_REMEDY;
          case "RequestTimeTooSkewed" -> "correct the clock of this pod's node";
          default -> code.startsWith("KMS.") ? "check s3.kmsKeyId and the state of the key" : null;
        });
  }

  private String remedyForStatus(String permission) {
    if (isStorageFull()) {
      return "raise the quota or capacity of the bucket, or lower spec.keep";
    }
    int status = exception.statusCode();
    if (status == TOO_MANY_REQUESTS || status >= SERVER_ERROR) {
      return "check the health and the load of the service";
    }
    if (status == TOO_LARGE) {
      return "raise the limit for request sizes of the service or its gateway";
    }
    if (status == MOVED_PERMANENTLY) {
      return REGION_REMEDY;
    }
    if (code().isPresent()) {
      return "look up this error code in the documentation of the service";
    }
    return status == FORBIDDEN
        ? "grant the IAM permission " + permission
        : "check that s3.endpoint has the scheme, port and path of the S3 API";
  }

  /** AWS is never full. Other services use their own error codes. */
  boolean isStorageFull() {
    return exception.statusCode() == INSUFFICIENT_STORAGE
        || code()
            .filter(code -> code.endsWith("QuotaExceeded") || code.endsWith("StorageFull"))
            .isPresent();
  }

  /** Returns the start of the text in a human-readable error page, such as a proxy sends. */
  private static String excerpt(AwsErrorDetails details) {
    var bytes =
        details.rawResponse() == null ? new byte[0] : details.rawResponse().asByteArrayUnsafe();
    var text = ErrorPages.excerpt(bytes);
    return text.isEmpty() ? details.sdkHttpResponse().statusText().orElse("no reason given") : text;
  }
}
