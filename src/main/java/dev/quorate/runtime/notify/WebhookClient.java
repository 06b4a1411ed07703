package dev.quorate.runtime.notify;

import dev.quorate.model.Durations;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Posts one event to the webhook, without retries, and classifies the result. Redirects are not
 * followed.
 */
final class WebhookClient implements AutoCloseable {
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Set<Integer> RETRYABLE_STATUSES = Set.of(REQUEST_TIMEOUT, TOO_MANY_REQUESTS);

  private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(5);
  private static final Pattern RETRY_AFTER_SECONDS = Pattern.compile("\\d{1,9}");

  private final WebhookSettings settings;
  private final InstantSource clock;
  private final HttpClient client;

  WebhookClient(WebhookSettings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
    this.client =
        HttpClient.newBuilder()
            // Otherwise every plaintext request asks for an upgrade to HTTP/2, which some receivers
            // mishandle.
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(settings.timeout())
            .executor(
                Executors.newThreadPerTaskExecutor(
                    Thread.ofVirtual().name("webhook-", 0).factory()))
            .build();
  }

  DeliveryResult post(CloudEvent event) throws InterruptedException {
    try {
      return classify(send(request(event)));
    } catch (TimeoutException _) {
      return DeliveryResult.Retryable.of(
          "no response within %d ms".formatted(settings.timeout().toMillis()));
    } catch (IOException e) {
      return DeliveryResult.Retryable.of(e.getMessage());
    } catch (ExecutionException e) {
      return DeliveryResult.Retryable.of(describeFailure(e.getCause()));
    } catch (RuntimeException e) {
      // Omit the exception's message, which may contain the URL or a header.
      return new DeliveryResult.Rejected(e.getClass().getSimpleName());
    }
  }

  private HttpRequest request(CloudEvent event) throws IOException {
    var request =
        HttpRequest.newBuilder(settings.address().uri())
            .timeout(settings.timeout())
            .header("Content-Type", CloudEvent.MEDIA_TYPE + "; charset=utf-8")
            .header("User-Agent", "quorate")
            .POST(BodyPublishers.ofString(event.toJson()));
    if (settings.tokenFile().isPresent()) {
      var token = new BearerTokenFile(settings.tokenFile().get()).read();
      request.header("Authorization", "Bearer " + token);
    }
    return request.build();
  }

  /**
   * Applies the timeout to the whole response. The client's own timeout covers only the headers,
   * and a body may never end.
   */
  private HttpResponse<Void> send(HttpRequest request)
      throws ExecutionException, InterruptedException, TimeoutException {
    var future = client.sendAsync(request, BodyHandlers.discarding());
    try {
      return future.get(settings.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      future.cancel(true);
    }
  }

  private DeliveryResult classify(HttpResponse<Void> response) {
    int status = response.statusCode();
    if (status / 100 == 2) {
      return new DeliveryResult.Delivered();
    }
    String reason = "HTTP status " + status;
    return RETRYABLE_STATUSES.contains(status) || status / 100 == 5
        ? new DeliveryResult.Retryable(reason, parseRetryAfter(response.headers(), clock.instant()))
        : new DeliveryResult.Rejected(reason);
  }

  /**
   * Includes the message only for TLS and connection errors, which contain no more than the host
   * and port.
   */
  private static String describeFailure(Throwable cause) {
    String exceptionName = cause.getClass().getSimpleName();
    boolean isSafeToLog = cause instanceof SSLException || cause instanceof ConnectException;
    return isSafeToLog && cause.getMessage() != null
        ? exceptionName + ": " + cause.getMessage()
        : exceptionName;
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  /**
   * Parses the {@code Retry-After} header of a webhook response (RFC 9110, section 10.2.3) and caps
   * the delay. Returns empty if the header is missing or invalid.
   */
  static Optional<Duration> parseRetryAfter(HttpHeaders headers, Instant now) {
    return headers
        .firstValue("Retry-After")
        .map(String::strip)
        .flatMap(text -> parseDelay(text, now))
        .map(wait -> Durations.min(Durations.max(wait, Duration.ZERO), MAX_RETRY_AFTER));
  }

  private static Optional<Duration> parseDelay(String text, Instant now) {
    if (RETRY_AFTER_SECONDS.matcher(text).matches()) {
      return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
    }
    try {
      var time = DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
      return Optional.of(Duration.between(now, time));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
