package dev.quorate.runtime.client;

import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decorates the WebSocket listener of a Kubernetes watch. It pings the server, and fails the watch
 * if nothing has been received by the time the next ping is due. At the end of the watch's
 * lifetime, it injects a 410 Gone event, which makes the Kubernetes client list all objects and
 * start a new watch.
 */
public final class PingingListener implements WebSocket.Listener {
  private static final String EXPIRED_EVENT =
      """
      {"type":"ERROR","object":{"kind":"Status","apiVersion":"v1","metadata":{},\
      "status":"Failure","reason":"Expired","code":410,"message":"listed anew from time to time"}}
      """;

  private static final Duration EXPIRE_RETRY_DELAY = Duration.ofMillis(100);

  private final WebSocket.Listener listener;
  private final Timing timing;
  private final Set<PingingListener> openWatches;
  private final Runnable onUnresponsive;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean receivedSinceLastPing = true;
  private WebSocket socket;
  private boolean inPartialMessage;
  private boolean expired;

  /**
   * The timing of one watch.
   *
   * @param pingInterval the time between two pings, which is also the timeout for a response
   * @param lifetime the time after which all objects are listed again
   */
  record Timing(Duration pingInterval, Duration lifetime) {}

  /**
   * @param openWatches contains this listener while its watch is open
   * @param onUnresponsive called when the server has stopped responding
   */
  public PingingListener(
      WebSocket.Listener listener,
      Timing timing,
      Set<PingingListener> openWatches,
      Runnable onUnresponsive) {
    this.listener = listener;
    this.timing = timing;
    this.openWatches = openWatches;
    this.onUnresponsive = onUnresponsive;
  }

  private static void schedule(Duration delay, Runnable task) {
    CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(task);
  }

  private void ping(WebSocket webSocket) {
    if (closed.get()) {
      return;
    }
    if (receivedSinceLastPing) {
      receivedSinceLastPing = false;
      var _ = webSocket.sendPing(ByteBuffer.allocate(0));
      schedule(timing.pingInterval(), () -> ping(webSocket));
    } else if (markClosed()) {
      webSocket.abort();
      onUnresponsive.run();
      listener.onError(
          webSocket, new IOException("the Kubernetes API does not respond to WebSocket pings"));
    }
  }

  /** Forces a relist as soon as no event is partially read. */
  public synchronized void expire() {
    if (expired || closed.get()) {
      return;
    }
    if (inPartialMessage) {
      schedule(EXPIRE_RETRY_DELAY, this::expire);
    } else {
      expired = true;
      listener.onText(socket, EXPIRED_EVENT, true);
    }
  }

  private boolean markClosed() {
    openWatches.remove(this);
    return closed.compareAndSet(false, true);
  }

  @Override
  public void onOpen(WebSocket webSocket) {
    synchronized (this) {
      socket = webSocket;
    }
    listener.onOpen(webSocket);
    openWatches.add(this);
    schedule(timing.pingInterval(), () -> ping(webSocket));
    schedule(timing.lifetime(), this::expire);
  }

  @Override
  public synchronized CompletionStage<?> onText(
      WebSocket webSocket, CharSequence data, boolean last) {
    receivedSinceLastPing = true;
    inPartialMessage = !last;
    return listener.onText(webSocket, data, last);
  }

  @Override
  public synchronized CompletionStage<?> onBinary(
      WebSocket webSocket, ByteBuffer data, boolean last) {
    receivedSinceLastPing = true;
    inPartialMessage = !last;
    return listener.onBinary(webSocket, data, last);
  }

  @Override
  public CompletionStage<?> onPing(WebSocket webSocket, ByteBuffer message) {
    receivedSinceLastPing = true;
    return listener.onPing(webSocket, message);
  }

  @Override
  public CompletionStage<?> onPong(WebSocket webSocket, ByteBuffer message) {
    receivedSinceLastPing = true;
    return listener.onPong(webSocket, message);
  }

  @Override
  public CompletionStage<?> onClose(WebSocket webSocket, int status, String reason) {
    return markClosed() ? listener.onClose(webSocket, status, reason) : null;
  }

  @Override
  public void onError(WebSocket webSocket, Throwable error) {
    if (markClosed()) {
      listener.onError(webSocket, error);
    }
  }
}
