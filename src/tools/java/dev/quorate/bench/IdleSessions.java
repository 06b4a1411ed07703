package dev.quorate.bench;

import dev.quorate.local.process.ZooKeeperProcess;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.RequestHeader;

/**
 * Many sessions that only send pings. They use plain sockets, because the client library needs two
 * threads for each session.
 */
final class IdleSessions implements AutoCloseable {
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(40);
  private static final int PING_SECONDS = 10;
  private static final int PING_XID = -2;

  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /** Opens sessions on the members in turn. */
  void open(List<String> addresses, int count) throws IOException {
    var _ = timer.scheduleWithFixedDelay(this::pingAll, 0, PING_SECONDS, TimeUnit.SECONDS);
    for (int i = 0; i < count; i++) {
      var socket = new Socket(addresses.get(i % addresses.size()), ZooKeeperProcess.CLIENT_PORT);
      int timeout = (int) SESSION_TIMEOUT.toMillis();
      socket.setSoTimeout(timeout);
      FastFailoverWriter.send(socket, new ConnectRequest(0, 0, timeout, 0, new byte[16], false));
      FastFailoverWriter.receive(socket, new ConnectResponse());
      sockets.add(socket);
    }
  }

  private void pingAll() {
    sockets.removeAll(sockets.stream().filter(socket -> !ping(socket)).toList());
  }

  private static boolean ping(Socket socket) {
    try {
      FastFailoverWriter.send(socket, new RequestHeader(PING_XID, ZooDefs.OpCode.ping));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  int count() {
    return sockets.size();
  }

  @Override
  public void close() throws IOException {
    timer.shutdownNow();
    for (var socket : sockets) {
      socket.close();
    }
  }
}
