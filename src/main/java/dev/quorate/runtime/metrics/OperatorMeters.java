package dev.quorate.runtime.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * The process-wide metrics of the operator: reconciliations, watchdog requeues, API requests and
 * notifications. None of them has a series per ensemble.
 */
public final class OperatorMeters {
  private final MeterRegistry registry;
  private final Timer duration;
  private final Counter successes;
  private final Counter failures;
  private final Counter requeues;

  public OperatorMeters(MeterRegistry registry) {
    this(registry, result -> counter(registry, Metric.RECONCILES, "result", result));
  }

  private OperatorMeters(MeterRegistry registry, Function<String, Counter> results) {
    this.registry = registry;
    duration =
        Timer.builder(Metric.RECONCILE_SECONDS.meterName())
            .description(Metric.RECONCILE_SECONDS.help())
            .serviceLevelObjectives(
                Duration.ofMillis(1),
                Duration.ofMillis(2),
                Duration.ofMillis(5),
                Duration.ofMillis(20),
                Duration.ofMillis(100),
                Duration.ofMillis(500),
                Duration.ofSeconds(2),
                Duration.ofSeconds(10))
            .register(registry);
    successes = results.apply("success");
    failures = results.apply("failure");
    requeues = counter(Metric.WATCHDOG_REQUEUES);
    // Register the counters at 0, because Prometheus does not see the first value of a new series
    // as an increase.
    List.of("sent", "failed", "dropped").forEach(this::notificationCounter);
  }

  /**
   * Returns meters for the controller of another resource kind. Only its results are exported,
   * under a separate name, so that the series about ensembles keep their labels and their meaning.
   */
  public OperatorMeters forController(String controller) {
    return new OperatorMeters(
        new CompositeMeterRegistry(),
        result -> counter(Metric.RESOURCE_RECONCILES, "controller", controller, "result", result));
  }

  /** Records a successful reconciliation. */
  public void recordSuccess(Duration elapsed) {
    duration.record(elapsed);
    successes.increment();
  }

  /** Records a reconciliation that threw an exception and will be retried. */
  public void recordFailure(Duration elapsed) {
    duration.record(elapsed);
    failures.increment();
  }

  /** Records that the watchdog requeued a resource. */
  public void recordRequeue() {
    requeues.increment();
  }

  /**
   * Counts a request to the Kubernetes API.
   *
   * @param code the status code, or {@code error} if there was no response
   */
  public void recordApiRequest(String verb, String code) {
    counter(Metric.API_REQUESTS, "verb", verb, "code", code).increment();
  }

  /**
   * Counts an event for the webhook.
   *
   * @param result the outcome of the delivery
   */
  public void recordNotification(String result) {
    notificationCounter(result).increment();
  }

  private Counter notificationCounter(String result) {
    return counter(Metric.NOTIFICATIONS, "result", result);
  }

  /**
   * Registers a gauge whose value is read at every scrape.
   *
   * @param tags the names and values of its labels, alternating
   */
  public void registerGauge(Metric metric, IntSupplier value, String... tags) {
    Gauge.builder(metric.meterName(), value, IntSupplier::getAsInt)
        .description(metric.help())
        .tags(tags)
        .strongReference(true)
        .register(registry);
  }

  private Counter counter(Metric metric, String... tags) {
    return counter(registry, metric, tags);
  }

  private static Counter counter(MeterRegistry registry, Metric metric, String... tags) {
    return Counter.builder(metric.meterName())
        .description(metric.help())
        .tags(tags)
        .register(registry);
  }
}
