package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a check that depends on a Secret, such as a login, against the members' server processes,
 * and caches the results. Each process is checked once per version of the Secret, so no check runs
 * in steady state.
 */
final class SecretCheckCache {
  private final ExecutorService executor;
  private final Map<ResourceNames, Map<CacheKey, Boolean>> resultsByCluster =
      new ConcurrentHashMap<>();

  /**
   * @param processStartedAt when the process started, because a container can restart within its
   *     pod
   * @param secretVersion UID and resource version of the Secret, because a Secret can be restored
   *     with its original timestamps
   */
  private record CacheKey(String podUid, Optional<Instant> processStartedAt, String secretVersion) {
    static CacheKey of(PodFacts pod, Secret secret) {
      var meta = secret.getMetadata();
      return new CacheKey(
          pod.uid(), pod.process().runningSince(), meta.getUid() + " " + meta.getResourceVersion());
    }
  }

  SecretCheckCache(ExecutorService executor) {
    this.executor = executor;
  }

  /** Drops the cached results of a deleted cluster. */
  void forgetCluster(String namespace, String cluster) {
    resultsByCluster
        .keySet()
        .removeIf(resourceNames ->
            resourceNames.namespace().equals(namespace) && resourceNames.cluster().equals(cluster));
  }

  /**
   * When the Secret last changed. Like a pod's creation time, this is from the API server's clock
   * and has a resolution of one second.
   */
  static Instant lastChangedAt(ObjectMeta secret) {
    return Stream.concat(
            Stream.of(secret.getCreationTimestamp()),
            secret.getManagedFields().stream().map(ManagedFieldsEntry::getTime))
        .flatMap(time -> Timestamps.parse(time).stream())
        .max(Instant::compareTo)
        .orElse(Instant.MIN);
  }

  /**
   * Checks, in parallel, the pods that have no cached result.
   *
   * @param check returns empty if the result is unclear; the pod is then checked again in the next
   *     reconciliation
   * @return the results of the members that have one
   */
  SortedMap<MemberId, Boolean> check(
      ResourceNames resourceNames,
      Secret secret,
      SortedMap<MemberId, PodFacts> pods,
      Function<PodFacts, Optional<Boolean>> check) {
    var cached = resultsByCluster.getOrDefault(resourceNames, Map.of());
    Map<MemberId, Future<Optional<Boolean>>> futures = new LinkedHashMap<>();
    SortedMap<MemberId, Boolean> results = new TreeMap<>();
    pods.forEach((id, pod) ->
        Optional.ofNullable(cached.get(CacheKey.of(pod, secret)))
            .ifPresentOrElse(
                result -> results.put(id, result),
                () -> futures.put(id, executor.submit(() -> check.apply(pod)))));
    futures.forEach((id, result) -> await(result).ifPresent(passed -> results.put(id, passed)));
    if (results.isEmpty()) {
      resultsByCluster.remove(resourceNames);
    } else {
      Map<CacheKey, Boolean> entries = new HashMap<>();
      results.forEach((id, passed) -> entries.put(CacheKey.of(pods.get(id), secret), passed));
      resultsByCluster.put(resourceNames, entries);
    }
    return results;
  }

  private static Optional<Boolean> await(Future<Optional<Boolean>> future) {
    try {
      return future.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "unexpected error while checking a Secret on a member", e.getCause());
    }
  }
}
