package dev.quorate.backup.storage;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * An HTTP server that stands in for a storage service, a token service or a proxy. It returns the
 * enqueued responses, then a default response, and records all requests.
 */
final class StubHttpServer implements AutoCloseable {
  private static final char[] PASSWORD = "none".toCharArray();

  private final HttpServer server;
  private final String host;
  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile Response defaultResponse = new Response(200, "", Map.of());

  /** A recorded request. */
  record Request(String path, String query, Map<String, List<String>> headers, String body) {
    /** Returns null if the header is absent. */
    String header(String name) {
      return headers.entrySet().stream()
          .filter(header -> header.getKey().equalsIgnoreCase(name))
          .map(header -> header.getValue().getFirst())
          .findFirst()
          .orElse(null);
    }
  }

  private record Response(int status, String text, Map<String, String> headers) {}

  private StubHttpServer(HttpServer server, String host) {
    this.server = server;
    this.host = host;
    server.createContext("/", this::handle);
    server.start();
  }

  private static InetSocketAddress loopback() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  static StubHttpServer start() throws IOException {
    return new StubHttpServer(HttpServer.create(loopback(), 0), "http://127.0.0.1:");
  }

  /**
   * Starts a server with TLS.
   *
   * @param certificate the data of a TLS Secret for localhost, with an EC key
   */
  static StubHttpServer start(Map<String, String> certificate) throws Exception {
    var server = HttpsServer.create(loopback(), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context(certificate)));
    return new StubHttpServer(server, "https://localhost:");
  }

  private static SSLContext context(Map<String, String> certificate) throws Exception {
    var key = certificate.get(ResourceKeys.TLS_KEY).replaceAll("-----[A-Z ]+-----", "");
    var leaf = certificate.get(ResourceKeys.TLS_CERTIFICATE).getBytes(StandardCharsets.US_ASCII);
    var keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    keys.setKeyEntry(
        "store",
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key))),
        PASSWORD,
        new Certificate[] {
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(leaf))
        });
    var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, PASSWORD);
    var context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  /** Enqueues the response for a later request. */
  StubHttpServer enqueue(int status, String text) {
    return enqueue(status, text, Map.of());
  }

  StubHttpServer enqueue(int status, String text, Map<String, String> headers) {
    responses.add(new Response(status, text, headers));
    return this;
  }

  /** Sets the response for all requests that find no enqueued one. */
  void respondByDefault(int status, String text) {
    defaultResponse = new Response(status, text, Map.of());
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(
          new Request(
              exchange.getRequestURI().getPath(),
              exchange.getRequestURI().getQuery(),
              Map.copyOf(exchange.getRequestHeaders()),
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
      var response = Objects.requireNonNullElse(responses.poll(), defaultResponse);
      response.headers().forEach(exchange.getResponseHeaders()::add);
      if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
        exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"stub\"");
      } else if (response.status() == HttpURLConnection.HTTP_PROXY_AUTH) {
        exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"stub\"");
      }
      if (response.text().isEmpty()) {
        exchange.sendResponseHeaders(response.status(), -1);
        return;
      }
      var text = response.text().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(response.status(), text.length);
      exchange.getResponseBody().write(text);
    }
  }

  URI address() {
    return URI.create(host + server.getAddress().getPort());
  }

  List<Request> requests() {
    return requests;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
