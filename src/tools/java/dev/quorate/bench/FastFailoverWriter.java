package dev.quorate.bench;

import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.scenario.load.WriteGaps;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * A benchmark client that writes continuously and switches to the next member immediately after a
 * failure, so its write gap is caused only by the ensemble. It implements the ZooKeeper protocol
 * itself, because the client library pauses for up to a second before it reconnects.
 */
final class FastFailoverWriter implements AutoCloseable {
  private static final int PAUSE_MILLIS = 30;
  private static final int CONNECT_TIMEOUT_MILLIS = 50;
  private static final int SESSION_TIMEOUT_MILLIS = 10_000;
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);

  private final WriteGaps gaps = new WriteGaps();
  private volatile boolean closed;
  private ConnectResponse session = new ConnectResponse(0, 0, 0, new byte[16], false);

  FastFailoverWriter(List<String> addresses) {
    Thread.startVirtualThread(() -> writeLoop(addresses));
  }

  /** Returns the sum of all gaps that are too long for an ordinary write. */
  Duration totalPause(Instant since) {
    return gaps.total(since, SHORTEST_PAUSE);
  }

  Duration longestPause(Instant since) {
    return gaps.longest(since);
  }

  void awaitWrite() {
    var now = Instant.now();
    BenchAwait.until("a write", () -> gaps.hasWriteAfter(now));
  }

  /** Waits until writes have paused and resumed. */
  void awaitPause() {
    var now = Instant.now();
    BenchAwait.untilWithSlowPolling("a write pause", () -> totalPause(now).isPositive());
    awaitWrite();
  }

  private void writeLoop(List<String> addresses) {
    try {
      for (int i = 0; !closed; i++) {
        writeTo(addresses.get(i % addresses.size()));
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes to one member until the connection is lost or this writer is closed. */
  private void writeTo(String address) throws InterruptedException {
    try (var socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(address, ZooKeeperProcess.CLIENT_PORT), CONNECT_TIMEOUT_MILLIS);
      socket.setSoTimeout(SESSION_TIMEOUT_MILLIS);
      send(
          socket,
          new ConnectRequest(
              0, 0, SESSION_TIMEOUT_MILLIS, session.getSessionId(), session.getPasswd(), false));
      session = receive(socket, new ConnectResponse());
      while (!closed) {
        send(
            socket,
            new RequestHeader(1, ZooDefs.OpCode.setData),
            new SetDataRequest("/", new byte[0], -1));
        if (receive(socket, new ReplyHeader()).getErr() == 0) {
          gaps.recordWrite();
        }
        Thread.sleep(PAUSE_MILLIS);
      }
      // Closes the session, because the next rolling restart would otherwise wait for it.
      send(socket, new RequestHeader(1, ZooDefs.OpCode.closeSession));
      receive(socket, new ReplyHeader());
    } catch (IOException _) {
      // The caller tries the next member.
    }
  }

  static void send(Socket socket, Record... parts) throws IOException {
    var body = new ByteArrayOutputStream();
    for (var part : parts) {
      part.serialize(BinaryOutputArchive.getArchive(body), "");
    }
    var packet = ByteBuffer.allocate(Integer.BYTES + body.size());
    socket.getOutputStream().write(packet.putInt(body.size()).put(body.toByteArray()).array());
  }

  static <T extends Record> T receive(Socket socket, T response) throws IOException {
    var stream = new DataInputStream(socket.getInputStream());
    var body = new ByteArrayInputStream(stream.readNBytes(stream.readInt()));
    response.deserialize(BinaryInputArchive.getArchive(body), "");
    return response;
  }

  @Override
  public void close() {
    closed = true;
  }
}
