package dev.quorate.scenario;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A TCP proxy to a member that delays everything the member sends and preserves the order. */
public final class SlowLink implements Closeable {
  private final String memberAddress;
  private final String address;
  private final Duration delay;
  private final Set<Closeable> openSockets = ConcurrentHashMap.newKeySet();

  /**
   * @param memberAddress the address to forward to; the proxy listens on the first address of the
   *     same network, which no pod uses
   */
  public SlowLink(String memberAddress, Duration delay, int... ports) throws IOException {
    this.memberAddress = memberAddress;
    this.address = memberAddress.substring(0, memberAddress.lastIndexOf('.')) + ".1";
    this.delay = delay;
    for (int port : ports) {
      var listener = new ServerSocket(port, 50, InetAddress.ofLiteral(address));
      openSockets.add(listener);
      Thread.ofVirtual().start(() -> accept(listener));
    }
  }

  public String address() {
    return address;
  }

  private void accept(ServerSocket listener) {
    try {
      while (true) {
        var client = listener.accept();
        openSockets.add(client);
        var upstream = new Socket(InetAddress.ofLiteral(memberAddress), listener.getLocalPort());
        openSockets.add(upstream);
        Thread.ofVirtual().start(() -> forward(client, upstream));
        Thread.ofVirtual().start(() -> forwardDelayed(upstream, client));
      }
    } catch (IOException e) {
      // The proxy was closed, or the member is down and the proxy stops as well.
    }
  }

  private static void forward(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side has disconnected, and the other side is closed with it.
    }
  }

  private void forwardDelayed(Socket from, Socket to) {
    var inFlight = new LinkedBlockingQueue<Chunk>();
    Thread.ofVirtual().start(() -> deliver(inFlight, to));
    var buffer = new byte[65_536];
    try {
      for (int n = from.getInputStream().read(buffer);
          n > 0;
          n = from.getInputStream().read(buffer)) {
        inFlight.add(
            new Chunk(new ByteArrayInputStream(Arrays.copyOf(buffer, n)), System.nanoTime()));
      }
    } catch (IOException e) {
      // Data that is already in flight is still delivered.
    }
    inFlight.add(new Chunk(new ByteArrayInputStream(new byte[0]), System.nanoTime()));
  }

  private void deliver(BlockingQueue<Chunk> inFlight, Socket to) {
    try (to) {
      for (var next = inFlight.take(); next.bytes.available() > 0; next = inFlight.take()) {
        TimeUnit.NANOSECONDS.sleep(next.sentAtNanos + delay.toNanos() - System.nanoTime());
        next.bytes.transferTo(to.getOutputStream());
      }
    } catch (IOException e) {
      // The receiver has disconnected, so the remaining data is dropped.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    for (var socket : openSockets) {
      socket.close();
    }
  }

  /**
   * @param bytes the data that the member sent; empty after it has closed the connection
   * @param sentAtNanos when the data was sent, according to {@link System#nanoTime}
   */
  private record Chunk(ByteArrayInputStream bytes, long sentAtNanos) {}
}
