package dev.quorate.runtime.client;

import java.net.URI;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the open Kubernetes watches and forces them to relist. A lost or delayed watch event
 * cannot be detected directly, so all objects are listed again every few minutes, and whenever the
 * operator's writes do not appear in the caches. The informers turn each difference that the list
 * reveals into a normal event.
 */
public final class WatchMonitor {
  private static final Logger log = LoggerFactory.getLogger(WatchMonitor.class);

  /** Shortens each lifetime randomly, so that the watches do not all relist at the same time. */
  private static final double MAX_JITTER = 0.1;

  private final WatchSettings settings;
  private final Consumer<URI> onUnresponsiveWatch;
  private final Set<PingingListener> openWatches = ConcurrentHashMap.newKeySet();
  private long lastRelistAt;
  private boolean hasRelisted;

  /**
   * @param onUnresponsiveWatch called with the URI of a watch whose server has stopped responding
   */
  public WatchMonitor(WatchSettings settings, Consumer<URI> onUnresponsiveWatch) {
    this.settings = settings;
    this.onUnresponsiveWatch = onUnresponsiveWatch;
  }

  /** Wraps the listener of a new watch. */
  public WebSocket.Listener wrapListener(URI watch, WebSocket.Listener listener) {
    double jitter = MAX_JITTER * ThreadLocalRandom.current().nextDouble();
    var lifetime =
        Duration.ofMillis(Math.round(settings.lifetime(watch).toMillis() * (1 - jitter)));
    return new PingingListener(
        listener,
        new PingingListener.Timing(settings.pingInterval(), lifetime),
        openWatches,
        () -> onUnresponsiveWatch.accept(watch));
  }

  /**
   * Makes all watches relist because the caches appear to be stale. Does so at most once per ping
   * interval.
   */
  public void forceRelist() {
    if (isRelistAllowed(System.nanoTime())) {
      log.atWarn()
          .addKeyValue("reason", "CachesDoubted")
          .log(
              "the watches did not report the operator's own writes, so it lists all objects again;"
                  + " if this happens often, check for a proxy or load balancer that delays watches of"
                  + " the Kubernetes API");
      openWatches.forEach(PingingListener::expire);
    }
  }

  private synchronized boolean isRelistAllowed(long now) {
    if (hasRelisted && now - lastRelistAt < settings.pingInterval().toNanos()) {
      return false;
    }
    hasRelisted = true;
    lastRelistAt = now;
    return true;
  }
}
