package dev.quorate.backup.storage;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Describes an error response from an S3 service, or from a proxy in front of it, for a status
 * message.
 *
 * @param permission the IAM permission that the request requires
 */
record S3Error(AwsServiceException exception, String permission) {
  private static final int FORBIDDEN = 403;
  private static final int INSUFFICIENT_STORAGE = 507;

  /** Enough to get past the markup at the start of a proxy's error page. */
  private static final int MAX_BODY_BYTES = 1 << 14;

  private static final int MAX_EXCERPT_LENGTH = 200;

  private static final Pattern MARKUP =
      Pattern.compile("(?is)<(title|style|script)\\b.*?</\\1\\s*>|<[^>]*>|[\\s\\p{Cntrl}]+");

  @Override
  public String toString() {
    var details = Optional.ofNullable(exception.awsErrorDetails());
    var code = details.map(AwsErrorDetails::errorCode);
    var description =
        Stream.of(code, details.map(AwsErrorDetails::errorMessage))
            .flatMap(Optional::stream)
            .filter(text -> !text.isBlank())
            .collect(Collectors.joining(", "));
    boolean isAccessDenied =
        exception.statusCode() == FORBIDDEN
            && code.filter(c -> !c.equals("AccessDenied")).isEmpty();
    return "HTTP %d, %s%s"
        .formatted(
            exception.statusCode(),
            code.isPresent() ? description : details.map(S3Error::excerpt).orElse(""),
            isAccessDenied ? "; grant the IAM permission " + permission : "");
  }

  /** AWS is never full. Other services use their own error codes. */
  boolean isStorageFull() {
    return exception.statusCode() == INSUFFICIENT_STORAGE
        || Optional.ofNullable(exception.awsErrorDetails())
            .map(AwsErrorDetails::errorCode)
            .filter(code -> code.endsWith("QuotaExceeded") || code.endsWith("StorageFull"))
            .isPresent();
  }

  /** Returns the start of the text in a human-readable error page, such as a proxy sends. */
  private static String excerpt(AwsErrorDetails details) {
    var bytes =
        details.rawResponse() == null ? new byte[0] : details.rawResponse().asByteArrayUnsafe();
    var body = new String(bytes, 0, Math.min(bytes.length, MAX_BODY_BYTES), StandardCharsets.UTF_8);
    var text = MARKUP.matcher(body).replaceAll(" ").replaceAll(" +", " ").strip();
    if (text.isEmpty()) {
      return details.sdkHttpResponse().statusText().orElse("no reason given");
    }
    return text.length() <= MAX_EXCERPT_LENGTH ? text : text.substring(0, MAX_EXCERPT_LENGTH) + "…";
  }
}
