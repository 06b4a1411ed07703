package dev.quorate.cli.cluster;

import dev.quorate.ensemble.state.Probed;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Runs a query against all members in parallel. Members whose pods are not running are skipped. */
public final class ParallelMemberQuery {
  private ParallelMemberQuery() {}

  public static <T> Map<String, Probed<T>> run(
      Collection<PodSummary> pods, Function<PodSummary, Probed<T>> query) {
    Map<String, Future<Probed<T>>> futures = new LinkedHashMap<>();
    Map<String, Probed<T>> results = new LinkedHashMap<>();
    try (var executor = Executors.newThreadPerTaskExecutor(Background.THREADS)) {
      pods.stream()
          .filter(PodSummary::isRunning)
          .forEach(pod -> futures.put(pod.name(), executor.submit(() -> query.apply(pod))));
      futures.forEach((pod, future) -> results.put(pod, await(future)));
    }
    return results;
  }

  private static <T> Probed<T> await(Future<Probed<T>> future) {
    try {
      return future.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Probed.unknown("interrupted");
    } catch (ExecutionException e) {
      return Probed.unknown("query failed: " + e.getCause());
    }
  }
}
