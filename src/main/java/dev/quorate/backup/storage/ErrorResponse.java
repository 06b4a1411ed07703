package dev.quorate.backup.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.model.job.ProxySecretKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An error response from an object storage, from its token service, or from a proxy. */
public final class ErrorResponse extends IOException {
  private static final long serialVersionUID = 1;

  private static final int PROXY_LOGIN_REQUIRED = 407;
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_LARGE = 413;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;
  private static final int INSUFFICIENT_STORAGE = 507;

  /** The JDK's client reports only this text if a proxy refuses a connection. */
  private static final Pattern TUNNEL_ERROR = Pattern.compile("Tunnel failed, got: (\\d{3})");

  /** Enough to get past the markup at the start of a proxy's error page. */
  private static final int MAX_BODY_BYTES = 1 << 14;

  private static final int MAX_EXCERPT_LENGTH = 200;

  private static final Pattern MARKUP =
      Pattern.compile("(?is)<(title|style|script)\\b.*?</\\1\\s*>|<[^>]*>|[\\s\\p{Cntrl}]+");

  private static final JsonMapper JSON = new JsonMapper();

  /** What a response means. */
  public enum Kind {
    MISSING_FILE,
    MISSING_BUCKET,
    IMMUTABLE,
    ARCHIVED,
    FULL,
    BAD_CREDENTIALS,
    NO_PERMISSION,
    /** The token service has refused to issue a token. */
    NO_TOKEN,
    /** The response is in the format of the API, but has a different error code. */
    OTHER,
    /** The response is not in the format of the API. */
    NOT_FROM_API
  }

  private final int status;
  private final Kind kind;

  /** An error page may quote the URL, which has the signature of a SAS token. */
  public ErrorResponse(int status, Kind kind, String text) {
    super(
        "HTTP %d, %s"
            .formatted(
                status,
                text.isBlank() ? "no reason given" : text.replaceAll("sig=[^&\\s]*", "sig=…")));
    this.status = status;
    this.kind = status == INSUFFICIENT_STORAGE ? Kind.FULL : kind;
  }

  /** Reads an OAuth 2.0 error. */
  public static ErrorResponse ofTokenService(int status, byte[] body) {
    var json = parseJson(body);
    if (!json.path("error").isTextual()) {
      return new ErrorResponse(status, Kind.NOT_FROM_API, excerpt(body));
    }
    var text = json.path("error").asText() + ", " + json.path("error_description").asText();
    return new ErrorResponse(status, Kind.NO_TOKEN, text.replaceFirst("(?s)\\s*Trace ID:.*", ""));
  }

  /** Returns the start of the text of an error page, such as a proxy sends. */
  public static String excerpt(byte[] bytes) {
    var body = new String(bytes, 0, Math.min(bytes.length, MAX_BODY_BYTES), StandardCharsets.UTF_8);
    var text = MARKUP.matcher(body).replaceAll(" ").replaceAll(" +", " ").strip();
    return text.length() <= MAX_EXCERPT_LENGTH ? text : text.substring(0, MAX_EXCERPT_LENGTH) + "…";
  }

  /** Returns a missing node if the body is not JSON. */
  public static JsonNode parseJson(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  /** Returns the response that has caused an exception, if there was one. */
  public static Optional<ErrorResponse> findIn(Exception exception) {
    return Stream.<Throwable>iterate(exception, Objects::nonNull, Throwable::getCause)
        .flatMap(cause ->
            cause instanceof ErrorResponse response ? Stream.of(response) : findTunnelError(cause))
        .findFirst();
  }

  private static Stream<ErrorResponse> findTunnelError(Throwable cause) {
    return TUNNEL_ERROR
        .matcher(String.valueOf(cause.getMessage()))
        .results()
        .map(match ->
            new ErrorResponse(
                Integer.parseInt(match.group(1)),
                Kind.NOT_FROM_API,
                "the proxy refused the connection"));
  }

  /** Returns the kind of the response that an exception explains. */
  public static Kind kindOfCause(IOException exception) {
    return exception.getCause() instanceof ErrorResponse response ? response.kind : Kind.OTHER;
  }

  public int status() {
    return status;
  }

  /** Whether the bucket has a proxy, and that may have sent this response. */
  public boolean mayBeFromProxy(Bucket bucket) {
    return bucket.proxy().isPresent()
        && (kind == Kind.NOT_FROM_API || status == PROXY_LOGIN_REQUIRED);
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the service is busy or has a fault that may pass. */
  public boolean isTemporary() {
    return status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || status >= SERVER_ERROR;
  }

  /** Returns the message and a remedy that applies to every vendor. */
  public String explain(Bucket bucket) {
    return explain(
        bucket,
        switch (kind) {
          case IMMUTABLE ->
              "the file cannot be replaced or deleted before its retention period or its hold ends";
          case NOT_FROM_API ->
              "check that %s.endpoint has the scheme, host, port and path of the storage service"
                  .formatted(bucket.section());
          default -> "look up this error code in the documentation of the service";
        });
  }

  /**
   * Returns the message and the remedy.
   *
   * @param vendorRemedy applies unless the cause is the proxy or the load of the service
   */
  public String explain(Bucket bucket, String vendorRemedy) {
    return getMessage() + "; " + remedy(bucket, vendorRemedy);
  }

  private String remedy(Bucket bucket, String vendorRemedy) {
    if (kind == Kind.FULL) {
      return "raise the quota or capacity of the bucket, or lower spec.keep";
    }
    if (mayBeFromProxy(bucket)) {
      return status == PROXY_LOGIN_REQUIRED
          ? "put a login that the proxy accepts into %s and %s of %s"
              .formatted(
                  ProxySecretKey.USERNAME.key(), ProxySecretKey.PASSWORD.key(), HttpProxy.SECRET)
          : "check in the proxy's log that it allows this request, and can reach its host and port";
    }
    if (isTemporary()) {
      return "check the health and the load of the service";
    }
    if (status == TOO_LARGE) {
      return "raise the limit for request sizes of the service or its gateway";
    }
    return vendorRemedy;
  }
}
