package dev.quorate.scenario;

import dev.quorate.local.api.rest.RequestLog;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The requests that the operator has sent, taken from the audit log of the API server. Dry runs are
 * excluded, and so are Lease requests, which are sent constantly and concern no cluster.
 */
public final class OperatorRequests {
  private final RequestLog requestLog;

  OperatorRequests(RequestLog requestLog) {
    this.requestLog = requestLog;
  }

  /** Returns all requests since the given time, formatted like {@code apply statefulsets zk}. */
  List<String> since(Instant time) {
    return entries(e -> !e.time().isBefore(time)).map(OperatorRequests::format).toList();
  }

  /** Returns the write requests since the given time, whether or not they changed anything. */
  public List<String> writesSince(Instant time) {
    return entries(e -> !e.time().isBefore(time) && e.request().isWrite())
        .map(OperatorRequests::format)
        .toList();
  }

  /**
   * Returns the pods that the operator has evicted since the given time, in order and without
   * duplicates.
   */
  public List<String> evictedSince(Instant time) {
    return since(time).stream()
        .filter(request -> request.startsWith("create pods/eviction "))
        .map(request -> request.substring(request.lastIndexOf(' ') + 1))
        .distinct()
        .toList();
  }

  /** Returns the number of successful evictions since the given time. */
  public long successfulEvictionsSince(Instant time) {
    return entries(e -> !e.time().isBefore(time) && e.isSuccessfulWrite())
        .filter(e -> format(e).startsWith("create pods/eviction "))
        .count();
  }

  /**
   * Returns the number of requests that start with the given text, for example {@code get pods}.
   */
  long countStartingWith(String prefix) {
    return entries(e -> format(e).startsWith(prefix)).count();
  }

  /** Returns when the request was first answered. */
  public Instant firstTime(String request) {
    return entries(e -> format(e).equals(request)).findFirst().orElseThrow().time();
  }

  private Stream<RequestLog.Entry> entries(Predicate<RequestLog.Entry> filter) {
    return requestLog
        .entries(e ->
            isOperator(e)
                && !e.request().resource().equals("leases")
                && e.request().queryParameters().get("dryRun").isEmpty()
                && filter.test(e))
        .stream();
  }

  private static boolean isOperator(RequestLog.Entry entry) {
    return entry.userAgent().equals("quorate");
  }

  private static String format(RequestLog.Entry entry) {
    var request = entry.request();
    var subresource = request.subresource().isEmpty() ? "" : "/" + request.subresource();
    return "%s %s%s %s".formatted(request.verb(), request.resource(), subresource, request.name());
  }
}
