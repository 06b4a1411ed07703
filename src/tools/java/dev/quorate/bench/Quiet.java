package dev.quorate.bench;

import dev.quorate.local.api.request.ApiRequest;
import dev.quorate.local.api.rest.Audit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** What an operator asks of the API server while nothing happens. */
final class Quiet {
  /** Longer than the diagnosis takes to say for the first time that all is well. */
  private static final Duration SILENCE = Duration.ofSeconds(75);

  /** As long as the longest interval between two looks at a cluster. */
  private static final Duration SAMPLE = Duration.ofSeconds(30);

  private static final int SAMPLES = 5;

  private final Audit audit;

  Quiet(Audit audit) {
    this.audit = audit;
  }

  private List<Audit.Entry> requests(Instant since) {
    return audit.entries(e ->
        e.agent().equals("quorate")
            && !e.time().isBefore(since)
            && !e.request().resource().equals("leases")
            && !List.of("watch", "list").contains(e.request().verb()));
  }

  /** Waits until the operator has written nothing for a while. */
  void await() {
    var began = Instant.now();
    Until.holdsAtLast(
        "silence",
        () -> {
          var since = Instant.now().minus(SILENCE);
          return since.isAfter(began) && requests(since).stream().noneMatch(Audit.Entry::wrote);
        });
  }

  /**
   * What an operator costs.
   *
   * @param writes to the API server, a minute
   * @param reads from it, a minute, without watches, the lists that check them, and the lease
   * @param processor its share of one, in percent
   * @param requests what they were, without the names of the resources
   */
  record Cost(double writes, double reads, double processor, List<String> requests) {}

  /** Watches the operator for a time. */
  Cost watch(MeasuredProcess operator, Duration time) throws InterruptedException {
    audit.clear();
    var since = Instant.now();
    var before = operator.processorTime();
    TimeUnit.NANOSECONDS.sleep(time.toNanos());
    var used = operator.processorTime().minus(before);
    var requests = requests(since);
    double writes = requests.stream().filter(e -> e.request().writes()).count();
    double minutes = time.toSeconds() / 60.0;
    return new Cost(
        writes / minutes,
        (requests.size() - writes) / minutes,
        100.0 * used.toNanos() / time.toNanos(),
        requests.stream().map(e -> text(e.request())).toList());
  }

  private static String text(ApiRequest request) {
    var subresource = request.subresource().isEmpty() ? "" : "/" + request.subresource();
    return "%s %s%s".formatted(request.verb(), request.resource(), subresource);
  }

  /**
   * Waits for silence, and adds rows about the time that follows.
   *
   * @param state in which the clusters are
   */
  void measure(Table table, String state, MeasuredProcess operator, int clusters, Budget processor)
      throws InterruptedException {
    await();
    List<Cost> costs = new ArrayList<>();
    for (int i = 0; i < SAMPLES; i++) {
      costs.add(watch(operator, SAMPLE));
    }
    table.add(
        state + ": API requests a minute and cluster, watches and lease aside",
        each(costs, "", cost -> (cost.writes() + cost.reads()) / clusters));
    table.add(state + ": share of a processor", processor, each(costs, "%", Cost::processor));
    costs.stream()
        .flatMap(cost -> cost.requests().stream())
        .collect(Collectors.groupingBy(request -> request, TreeMap::new, Collectors.counting()))
        .forEach((request, count) -> table.note("%s: %d × %s.".formatted(state, count, request)));
  }

  private static Samples each(List<Cost> costs, String unit, ToDoubleFunction<Cost> figure) {
    return Samples.of(unit, costs.stream().mapToDouble(figure).toArray());
  }
}
