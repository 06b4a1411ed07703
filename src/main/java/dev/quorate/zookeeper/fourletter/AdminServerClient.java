package dev.quorate.zookeeper.fourletter;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.model.quorum.HostName;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An HTTP client for a member's AdminServer, which lists the member's client connections. The
 * four-letter word commands that members allow by default do not provide them. The operator uses it
 * to track client sessions and to count plaintext sessions before it requires TLS, and the CLI uses
 * it to show clients.
 */
public final class AdminServerClient {
  /** The port is fixed, because every stored configuration contains it. */
  public static final int PORT = 8080;

  private static final String PLAINTEXT_CONNECTIONS = "connections";
  private static final String SECURE_CONNECTIONS = "secure_connections";
  private static final Pattern DIRECTORY = Pattern.compile("\"data_(?:log_)?dir\" *: *\"([^\"]*)");
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Returns the client connections that have a session. */
  public ParsedResponse<List<ClientConnection>> connections(
      String host, int port, Duration timeout) {
    return fetch(host, port, "connections", timeout, body -> parse(body, _ -> true));
  }

  /**
   * Returns the sessions without mutual TLS, on any port. Only a member with the extension reports
   * certificates, so every session of any other member is included.
   */
  public ParsedResponse<List<ClientConnection>> connectionsWithoutCertificate(
      String host, int port, Duration timeout) {
    return fetch(
        host,
        port,
        "connections",
        timeout,
        body -> parse(body, AdminServerClient::mayLackCertificate));
  }

  static boolean mayLackCertificate(JsonNode connection) {
    return List.of("none", "anonymous").contains(connection.path("tls").asText("none"));
  }

  /** Returns whether the server has a dataLogDir that is not its dataDir. */
  public ParsedResponse<Boolean> hasSeparateLogDir(String host, int port, Duration timeout) {
    return fetch(host, port, "configuration", timeout, AdminServerClient::parseSeparateLogDir);
  }

  static ParsedResponse<Boolean> parseSeparateLogDir(String body) {
    long directories = DIRECTORY.matcher(body).results().map(m -> m.group(1)).distinct().count();
    return directories == 0
        ? new ParsedResponse.Unreadable<>("the response of the member's AdminServer has no dataDir")
        : new ParsedResponse.Report<>(directories > 1);
  }

  /** Returns the JSON response to any command, such as {@code monitor}. */
  public ParsedResponse<String> query(String host, int port, String command, Duration timeout) {
    return fetch(host, port, command, timeout, ParsedResponse.Report::new);
  }

  private static <T> ParsedResponse<T> fetch(
      String host,
      int port,
      String command,
      Duration timeout,
      Function<String, ParsedResponse<T>> parser) {
    var uri = URI.create("http://%s/commands/%s".formatted(HostName.withPort(host, port), command));
    try (var client = HttpClient.newBuilder().connectTimeout(timeout).build()) {
      var request = HttpRequest.newBuilder(uri).timeout(timeout).build();
      var response = client.send(request, BodyHandlers.ofString());
      return response.statusCode() == HttpURLConnection.HTTP_OK
          ? parser.apply(response.body())
          : new ParsedResponse.Unreadable<>(
              "the member's AdminServer returned HTTP status " + response.statusCode());
    } catch (IOException e) {
      var message = "the member's AdminServer does not respond";
      return e instanceof HttpTimeoutException && !(e instanceof HttpConnectTimeoutException)
          ? new ParsedResponse.Unanswered<>(
              new FourLetterResponse.Failed(FourLetterResponse.Cause.READ_TIMEOUT, message))
          : new ParsedResponse.Unreadable<>(message);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new ParsedResponse.Unreadable<>("interrupted");
    }
  }

  static ParsedResponse<List<ClientConnection>> parse(String body, Predicate<JsonNode> filter) {
    try {
      var json = MAPPER.readTree(body);
      // A connection that only sends a command, or has not requested a session yet, has ID 0.
      var connections =
          Stream.concat(
                  json.path(PLAINTEXT_CONNECTIONS).valueStream(),
                  json.path(SECURE_CONNECTIONS).valueStream())
              .filter(filter)
              .filter(connection -> connection.path("session_id").asLong() != 0)
              .map(AdminServerClient::toConnection)
              .toList();
      return json.has(PLAINTEXT_CONNECTIONS)
          ? new ParsedResponse.Report<>(connections)
          : new ParsedResponse.Unreadable<>(
              "the response of the member's AdminServer has no connection list");
    } catch (JsonProcessingException _) {
      return new ParsedResponse.Unreadable<>(
          "the response of the member's AdminServer is not JSON");
    }
  }

  private static ClientConnection toConnection(JsonNode c) {
    return new ClientConnection(
        c.path("remote_socket_address").asText().replaceFirst("^[^/]*/", ""),
        "0x" + Long.toHexString(c.path("session_id").asLong()),
        c.path("last_operation").asText("NA"),
        c.path("packets_received").asLong(),
        c.path("outstanding_requests").asLong(),
        c.path("avg_latency").asDouble(),
        c.path("max_latency").asDouble(),
        c.path("session_timeout").asLong());
  }
}
