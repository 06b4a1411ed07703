package dev.quorate.runtime.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The operator's HTTP server for {@code /metrics}, {@code /livez} and {@code /readyz}. A health
 * response has status 200 or 503 and one line per check: {@code [+]name ok} or {@code [-]name
 * reason}.
 */
public final class HttpEndpoint implements AutoCloseable {
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final String TEXT = "text/plain; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

  private HttpEndpoint(HttpServer server) {
    this.server = server;
  }

  /** The metrics and health checks to serve. */
  public record Contents(
      Supplier<String> metrics, List<SelfCheck> liveness, List<SelfCheck> readiness) {
    public Contents {
      liveness = List.copyOf(liveness);
      readiness = List.copyOf(readiness);
    }
  }

  private record Response(int status, String contentType, String body) {}

  /**
   * Starts the server.
   *
   * @param port 0 for any free port
   * @throws IOException if the address cannot be bound; the message contains the address
   */
  public static HttpEndpoint start(String host, int port, Contents contents) throws IOException {
    var endpoint = new HttpEndpoint(bind(host, port));
    endpoint.serve("/metrics", () -> new Response(200, PROMETHEUS_TEXT, contents.metrics().get()));
    endpoint.serve("/livez", () -> health(contents.liveness()));
    endpoint.serve("/readyz", () -> health(contents.readiness()));
    endpoint.serve("/", () -> new Response(404, TEXT, "/metrics\n/livez\n/readyz\n"));
    endpoint.server.setExecutor(endpoint.executor);
    endpoint.server.start();
    return endpoint;
  }

  private static HttpServer bind(String host, int port) throws IOException {
    try {
      return HttpServer.create(new InetSocketAddress(host, port), 0);
    } catch (IOException | RuntimeException e) {
      throw new IOException("cannot listen on %s:%d: %s".formatted(host, port, e.getMessage()), e);
    }
  }

  private void serve(String path, Supplier<Response> handler) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            send(exchange, respondTo(exchange, path, handler));
          }
        });
  }

  private static Response respondTo(
      HttpExchange exchange, String path, Supplier<Response> handler) {
    var method = exchange.getRequestMethod();
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return new Response(405, TEXT, "only GET and HEAD are allowed\n");
    }
    if (!path.equals("/") && !exchange.getRequestURI().getPath().equals(path)) {
      return new Response(404, TEXT, "try " + path + "\n");
    }
    try {
      return handler.get();
    } catch (RuntimeException e) {
      return new Response(500, TEXT, e + "\n");
    }
  }

  private static void send(HttpExchange exchange, Response response) throws IOException {
    byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", response.contentType());
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(response.status(), -1);
      return;
    }
    exchange.sendResponseHeaders(response.status(), body.length);
    exchange.getResponseBody().write(body);
  }

  private static Response health(List<SelfCheck> checks) {
    var lines = new StringBuilder();
    boolean healthy = true;
    for (var check : checks) {
      Optional<String> problem = check.run();
      healthy &= problem.isEmpty();
      var mark = problem.isEmpty() ? "[+]" : "[-]";
      lines.append(mark + check.name() + " " + problem.orElse("ok") + "\n");
    }
    return new Response(healthy ? 200 : 503, TEXT, lines.toString());
  }

  /** The port that the server is bound to. */
  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
  }
}
