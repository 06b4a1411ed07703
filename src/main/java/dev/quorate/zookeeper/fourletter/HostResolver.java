package dev.quorate.zookeeper.fourletter;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Resolves host names within a deadline. The JDK's lookup supports neither timeouts nor interrupts
 * and can take tens of seconds, so it runs in a separate thread. That is a platform thread, because
 * the lookup would pin the carrier of a virtual thread.
 */
public final class HostResolver {

  /**
   * Returns whether a host name resolves to the address; false if the lookup fails or times out.
   */
  public static boolean resolvesTo(String host, String address, Duration timeout) {
    try {
      return lookUp(host, Deadline.after(timeout)).contains(InetAddress.ofLiteral(address));
    } catch (IOException _) {
      return false;
    }
  }

  /** Throws {@link SocketTimeoutException} if the deadline passes first. */
  InetAddress resolve(String host, Deadline deadline) throws IOException {
    try {
      return InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException e) {
      return lookUp(host, deadline).getFirst();
    }
  }

  private static List<InetAddress> lookUp(String host, Deadline deadline) throws IOException {
    var lookUp = new FutureTask<>(() -> List.of(InetAddress.getAllByName(host)));
    Thread.ofPlatform().daemon().name("resolve-" + host).start(lookUp);
    try {
      return lookUp.get(deadline.millisLeft(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof UnknownHostException unknown
          ? unknown
          : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new SocketTimeoutException();
    } catch (InterruptedException e) {
      throw new InterruptedIOException();
    }
  }
}
