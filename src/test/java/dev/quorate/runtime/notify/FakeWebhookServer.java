package dev.quorate.runtime.notify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A webhook server for tests. It records the requests and sends the queued responses, or 204 if
 * none is queued.
 */
public final class FakeWebhookServer implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final CountDownLatch released = new CountDownLatch(1);

  /** A received request. */
  public record Request(
      String method, String target, Map<String, List<String>> headers, String body) {

    public String header(String name) {
      return headers.entrySet().stream()
          .filter(e -> e.getKey().equalsIgnoreCase(name))
          .map(e -> e.getValue().getFirst())
          .findFirst()
          .orElse(null);
    }

    public JsonNode json() {
      try {
        return JsonMapper.builder().build().readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    public String message() {
      return json().at("/data/message").textValue();
    }
  }

  private record Response(int status, String header, String value, boolean hangs) {}

  private FakeWebhookServer(HttpServer server) {
    this.server = server;
  }

  public static FakeWebhookServer start() {
    return start(0);
  }

  static FakeWebhookServer start(int port) {
    try {
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      var fakeWebhookServer = new FakeWebhookServer(HttpServer.create(address, 0));
      fakeWebhookServer.server.setExecutor(fakeWebhookServer.executor);
      fakeWebhookServer.server.createContext("/", fakeWebhookServer::handle);
      fakeWebhookServer.server.start();
      return fakeWebhookServer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Queues one response for each status code. */
  FakeWebhookServer enqueueResponse(int... statuses) {
    for (int status : statuses) {
      responses.add(new Response(status, null, null, false));
    }
    return this;
  }

  FakeWebhookServer enqueueResponse(int status, String header, String value) {
    responses.add(new Response(status, header, value, false));
    return this;
  }

  /** Queues a response whose body stays incomplete until {@link #completeHangingResponses}. */
  FakeWebhookServer enqueueHangingResponse() {
    responses.add(new Response(200, null, null, true));
    return this;
  }

  void completeHangingResponses() {
    released.countDown();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI().toString(),
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
      var response = responses.poll();
      if (response == null) {
        exchange.sendResponseHeaders(204, -1);
      } else {
        send(exchange, response);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(HttpExchange exchange, Response response)
      throws IOException, InterruptedException {
    if (response.header() != null) {
      exchange.getResponseHeaders().set(response.header(), response.value());
    }
    exchange.sendResponseHeaders(response.status(), response.hangs() ? "{}".length() : -1);
    if (response.hangs()) {
      exchange.getResponseBody().write('{');
      exchange.getResponseBody().flush();
      released.await();
      exchange.getResponseBody().write('}');
    }
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public List<Request> requests() {
    return List.copyOf(requests);
  }

  public List<String> messages() {
    return requests.stream().map(Request::message).toList();
  }

  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
  }
}
