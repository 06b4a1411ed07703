package dev.quorate.runtime.notify;

import dev.quorate.model.Durations;
import dev.quorate.model.kubernetes.EventOccurrence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends events to a webhook, in order and on a dedicated thread. Publishing an event never blocks:
 * if the queue is full, the oldest event is dropped. A series of failed deliveries is logged only
 * once.
 */
public final class WebhookNotifier implements Consumer<Notification>, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(WebhookNotifier.class);
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(1);
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1), Math::random);

  private final WebhookSettings settings;
  private final ProcessHooks hooks;
  private final Backoff backoff;
  private final WebhookClient webhookClient;
  private final Deque<Notification> queue = new ArrayDeque<>();
  private final AtomicBoolean failing = new AtomicBoolean();
  private final Thread sender;
  private boolean closing;

  /**
   * What the notifier needs from the operator process.
   *
   * @param isLeader whether this replica is the leader
   * @param outcomes receives the outcome of each event
   */
  public record ProcessHooks(
      BooleanSupplier isLeader, Consumer<NotificationOutcome> outcomes, InstantSource clock) {}

  WebhookNotifier(WebhookSettings settings, ProcessHooks hooks, Backoff backoff) {
    this.settings = settings;
    this.hooks = hooks;
    this.backoff = backoff;
    this.webhookClient = new WebhookClient(settings, hooks.clock());
    this.sender = Thread.ofVirtual().name("notifier").unstarted(this::run);
  }

  /** Creates a notifier and starts its sender thread. */
  public static WebhookNotifier start(WebhookSettings settings, ProcessHooks hooks) {
    return start(settings, hooks, BACKOFF);
  }

  static WebhookNotifier start(WebhookSettings settings, ProcessHooks hooks, Backoff backoff) {
    var webhookNotifier = new WebhookNotifier(settings, hooks, backoff);
    webhookNotifier.sender.start();
    return webhookNotifier;
  }

  @Override
  public synchronized void accept(Notification notification) {
    if (!settings.shouldSend(notification.occurrence().clusterEvent().reason())) {
      return;
    }
    if (closing) {
      recordDropped();
      return;
    }
    if (queue.size() >= settings.queueSize()) {
      queue.removeFirst();
      recordDropped();
    }
    queue.addLast(notification);
    notifyAll();
  }

  public synchronized int queuedCount() {
    return queue.size();
  }

  private void run() {
    try {
      for (var next = take(); next.isPresent(); next = take()) {
        send(next.get());
      }
    } catch (InterruptedException _) {
      recordDropped();
    }
  }

  /**
   * Waits for the next event. Returns empty once the notifier is closing and the queue is empty.
   */
  private synchronized Optional<Notification> take() throws InterruptedException {
    while (queue.isEmpty() && !closing) {
      wait();
    }
    return Optional.ofNullable(queue.pollFirst());
  }

  private void send(Notification notification) throws InterruptedException {
    var eventOccurrence = notification.occurrence();
    var event = CloudEvent.of(notification);
    for (int attempt = 1; !isTooOld(eventOccurrence); attempt++) {
      if (!hooks.isLeader().getAsBoolean()) {
        recordDropped();
        return;
      }
      switch (webhookClient.post(event)) {
        case DeliveryResult.Delivered _ -> {
          recordDelivered();
          return;
        }
        case DeliveryResult.Rejected(String reason) -> {
          recordFailed(eventOccurrence, reason);
          return;
        }
        case DeliveryResult.Retryable(String reason, Optional<Duration> retryAfter) -> {
          logFirstFailure(eventOccurrence, reason);
          if (attempt >= settings.maxAttempts()) {
            hooks.outcomes().accept(NotificationOutcome.FAILED);
            return;
          }
          pause(retryAfter.orElse(backoff.delayAfter(attempt)));
        }
      }
    }
    recordFailed(
        eventOccurrence, "the event is older than %d s".formatted(settings.maxAge().toSeconds()));
  }

  private boolean isTooOld(EventOccurrence eventOccurrence) {
    var age = Duration.between(eventOccurrence.at(), hooks.clock().instant());
    return age.compareTo(settings.maxAge()) > 0;
  }

  private void recordDelivered() {
    hooks.outcomes().accept(NotificationOutcome.SENT);
    if (failing.compareAndSet(true, false)) {
      log.info("webhook {} accepts events again", settings.address());
    }
  }

  private void recordFailed(EventOccurrence eventOccurrence, String reason) {
    hooks.outcomes().accept(NotificationOutcome.FAILED);
    logFirstFailure(eventOccurrence, reason);
  }

  private void logFirstFailure(EventOccurrence eventOccurrence, String reason) {
    if (failing.compareAndSet(false, true)) {
      log.atWarn()
          .addKeyValue("reason", eventOccurrence.clusterEvent().reason().text())
          .log(
              "cannot deliver an event to webhook {} ({}); further failures are not logged until a"
                  + " delivery succeeds",
              settings.address(),
              reason);
    }
  }

  private void recordDropped() {
    hooks.outcomes().accept(NotificationOutcome.DROPPED);
  }

  /** Sends the queued events for up to a few seconds and drops the rest. */
  @Override
  public void close() {
    synchronized (this) {
      closing = true;
      notifyAll();
    }
    try {
      if (!sender.join(DRAIN_TIMEOUT)) {
        sender.interrupt();
        sender.join(INTERRUPT_TIMEOUT);
      }
    } catch (InterruptedException _) {
      sender.interrupt();
      Thread.currentThread().interrupt();
    }
    dropQueued();
    webhookClient.close();
  }

  private synchronized void dropQueued() {
    if (!queue.isEmpty()) {
      log.warn(
          "dropped {} events that could not be sent to the webhook before shutdown", queue.size());
    }
    queue.forEach(_ -> recordDropped());
    queue.clear();
  }

  /**
   * Exponential backoff for webhook deliveries, with jitter so that many senders do not retry at
   * the same time.
   *
   * @param random supplies random numbers from 0 to 1
   */
  record Backoff(Duration initialDelay, Duration maxDelay, DoubleSupplier random) {
    private static final int MAX_DOUBLINGS = 20;

    /** Returns a random delay between 50% and 100% of the backoff for this attempt. */
    Duration delayAfter(int attempt) {
      var doubled = initialDelay.multipliedBy(1L << Math.min(attempt - 1, MAX_DOUBLINGS));
      var wait = Durations.min(doubled, maxDelay);
      return Duration.ofNanos((long) (wait.toNanos() * (0.5 + random.getAsDouble() / 2)));
    }
  }

  /** The final outcome of an event that was queued for the webhook. */
  public enum NotificationOutcome {
    SENT,
    /** The receiver rejected the event or could not be reached within the retry limits. */
    FAILED,
    /** Delivery was abandoned because the queue was full or the process stopped. */
    DROPPED;

    /** The value of the metric label. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Waits for the whole duration unless the thread is interrupted at shutdown. */
  private synchronized void pause(Duration wait) throws InterruptedException {
    long end = System.nanoTime() + wait.toNanos();
    for (long remaining = wait.toNanos(); remaining > 0; remaining = end - System.nanoTime()) {
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
    }
  }
}
