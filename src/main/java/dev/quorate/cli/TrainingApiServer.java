package dev.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorate.cli.text.OutputFormat;
import dev.quorate.model.JarResources;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.yaml.snakeyaml.Yaml;

/**
 * Imitates the Kubernetes API on the loopback address for the {@link TrainingRun}. It uses plain
 * sockets, because the JDK's HTTP server cannot switch to the WebSocket that {@code exec} needs.
 */
final class TrainingApiServer implements AutoCloseable {
  private static final String ADDRESS = "127.0.0.1";
  private static final String KEY_HEADER = "Sec-WebSocket-Key: ";

  /** From RFC 6455. */
  private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private static final String STATUS_FRAME = "\u0082\u0015\3{\"status\":\"Success\"}";
  private static final String CLOSE_FRAME = "\u0088\0";
  private static final String SRVR_RESPONSE =
      """
      Zookeeper version: 3.9.6-0, built on 2026-01-01 00:00 UTC
      Latency min/avg/max: 0/0.5/7
      Received: 1
      Sent: 1
      Connections: 1
      Outstanding: 0
      Zxid: 0x100000001
      Mode: leader
      Node count: 5
      """;

  private final Map<String, Object> resources =
      new Yaml().load(JarResources.text(TrainingApiServer.class, "training/resources.yaml"));
  private final ServerSocket server;
  private final Clock clock;

  TrainingApiServer(SSLContext tls, Clock clock) throws IOException {
    this.clock = clock;
    server = tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.ofLiteral(ADDRESS));
    Thread.startVirtualThread(this::serveNext);
  }

  String url() {
    return "https://%s:%d".formatted(ADDRESS, server.getLocalPort());
  }

  private void serveNext() {
    try (var socket = server.accept()) {
      Thread.startVirtualThread(this::serveNext);
      serve(socket);
    } catch (IOException | GeneralSecurityException _) {
      // The client or this server has closed. A command that lacks a response fails.
    }
  }

  private void serve(Socket socket) throws IOException, GeneralSecurityException {
    var input = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    for (var request = input.readLine(); request != null; request = input.readLine()) {
      var headers = input.lines().takeWhile(line -> !line.isEmpty()).toList();
      var key = headers.stream().filter(line -> line.startsWith(KEY_HEADER)).findFirst();
      if (key.isPresent()) {
        send(socket, upgrade(key.get().substring(KEY_HEADER.length())));
        send(
            socket,
            stdoutFrame(SRVR_RESPONSE + "\0dataDirSize=1\ndataLogSize=1\n\0")
                + STATUS_FRAME
                + CLOSE_FRAME);
        input.transferTo(Writer.nullWriter());
        return;
      }
      send(socket, get(URI.create(request.split(" ", -1)[1]).getPath()));
    }
  }

  private String get(String path) {
    var resource =
        resources.keySet().stream()
            .filter(path::endsWith)
            .findFirst()
            .map(resources::get)
            .orElse(Map.of("items", List.of()));
    var body = OutputFormat.JSON.serialize(resource).replace("@NOW@", clock.instant().toString());
    return "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
  }

  private static String upgrade(String key) throws GeneralSecurityException {
    var digest = MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(ISO_8859_1));
    return String.join(
        "\r\n",
        "HTTP/1.1 101 Switching Protocols",
        "Upgrade: websocket",
        "Connection: Upgrade",
        "Sec-WebSocket-Protocol: v4.channel.k8s.io",
        "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(digest),
        "\r\n");
  }

  /** Returns a binary frame for channel 1. The text must have 125 to 254 characters. */
  private static String stdoutFrame(String text) {
    return "\u0082~\0" + (char) (text.length() + 1) + "\1" + text;
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
