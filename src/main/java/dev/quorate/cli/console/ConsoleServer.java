package dev.quorate.cli.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.model.JarResources;
import dev.quorate.model.quorum.HostName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The HTTP server of the web console. It listens on the loopback address and requires a random key,
 * so that other users of the machine cannot read with this user's permissions. The key is the first
 * segment of every URL path, because a cookie would also be sent to other ports of this machine.
 */
public final class ConsoleServer implements AutoCloseable {
  private static final String HTML = "text/html; charset=utf-8";
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; base-uri 'none';"
          + " form-action 'none'; frame-ancestors 'none'";

  private static final int KEY_BYTES = 16;

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Pages pages;
  private final String key;

  /** Provides the pages that the server serves. */
  public interface Pages {
    /**
     * Renders a page.
     *
     * @param path the URL path after the key; links are relative to it
     * @param argument the value of {@code ?path=}; empty if there is none
     */
    Page render(String path, String argument);
  }

  /** The HTML of one page, and its HTTP status code. */
  public record Page(int status, String html) {}

  private ConsoleServer(HttpServer server, Pages pages) {
    this.server = server;
    this.pages = pages;
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    key = HexFormat.of().formatHex(random);
  }

  /**
   * Listens on the loopback address.
   *
   * @param port 0 for any free one
   */
  public static ConsoleServer start(int port, Pages pages) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    var console = new ConsoleServer(HttpServer.create(address, 0), pages);
    console.server.createContext("/", console::handle);
    console.server.setExecutor(console.threads);
    console.server.start();
    return console;
  }

  /** Returns the URL to open, including the key. */
  public URI address() {
    var bound = server.getAddress();
    var host = HostName.withPort(bound.getAddress().getHostAddress(), bound.getPort());
    return URI.create("http://%s/%s/".formatted(host, key));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      var headers = exchange.getResponseHeaders();
      headers.set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Referrer-Policy", "no-referrer");
      headers.set("Cache-Control", "no-store");
      if (!exchange.getRequestMethod().equals("GET")) {
        send(exchange, new Page(405, "The console accepts only GET requests."), "text/plain");
      } else if (path.equals("/" + key)) {
        // Without the trailing slash, relative links would lose the key.
        headers.set("Location", path + "/");
        send(exchange, new Page(303, ""), HTML);
      } else if (!path.startsWith("/%s/".formatted(key))) {
        var message =
            "This URL has no valid access key. Open the full URL that kubectl zk console printed.";
        send(exchange, new Page(403, message), "text/plain");
      } else {
        serve(exchange, path.substring(1 + key.length()));
      }
    }
  }

  private void serve(HttpExchange exchange, String path) throws IOException {
    var query = Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("");
    switch (path) {
      case "/console.css" ->
          send(
              exchange,
              new Page(200, JarResources.text(ConsoleServer.class, "console.css")),
              "text/css");
      case "/console.js" ->
          send(
              exchange,
              new Page(200, JarResources.text(ConsoleServer.class, "console.js")),
              "text/javascript");
      default -> {
        var argument = query.startsWith("path=") ? query.substring("path=".length()) : "";
        var page = pages.render(path, URLDecoder.decode(argument, StandardCharsets.UTF_8));
        send(exchange, page, HTML);
      }
    }
  }

  private static void send(HttpExchange exchange, Page page, String type) throws IOException {
    byte[] body = page.html().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(page.status(), body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
