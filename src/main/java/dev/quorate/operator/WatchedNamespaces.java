package dev.quorate.operator;

import dev.quorate.api.ZookeeperCluster;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the configured namespaces that the operator may read. A deleted namespace takes the
 * operator's Role with it, and an informer that cannot sync would keep every controller waiting.
 *
 * <p>The selection is fixed for the life of the process, because the controllers rely on complete
 * caches. The operator restarts when a namespace disappears or returns.
 */
final class WatchedNamespaces implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedNamespaces.class);

  private final KubernetesClient client;
  private final Set<String> configured;
  private final Set<String> selected;
  private final ScheduledExecutorService checker =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("namespaces").factory());
  private volatile Set<String> readable;

  /**
   * Queries the API server. If it permits no namespace or does not respond, all are selected, and
   * the operator stays unready until that changes.
   *
   * @param configured empty for all namespaces
   */
  WatchedNamespaces(KubernetesClient client, Set<String> configured) {
    this.client = client;
    this.configured = Set.copyOf(configured);
    readable = this.configured;
    readable = findReadable(_ -> true);
    selected = readable.isEmpty() ? this.configured : readable;
    configured.stream().filter(this::isMissing).sorted().forEach(WatchedNamespaces::logMissing);
  }

  /** Returns the namespaces to watch; empty for all. */
  Set<String> selected() {
    return selected;
  }

  /** Returns whether the operator had no permission in the namespace at the last check. */
  boolean isMissing(String namespace) {
    return !readable.contains(namespace);
  }

  /**
   * Repeats the check periodically.
   *
   * @param isWatching whether all informers are connected
   * @param onChanged receives the reason why the operator must restart
   */
  void monitor(Duration interval, BooleanSupplier isWatching, Consumer<String> onChanged) {
    if (!configured.isEmpty()) {
      var _ =
          checker.scheduleWithFixedDelay(
              () -> check(isWatching.getAsBoolean()).ifPresent(onChanged),
              interval.toMillis(),
              interval.toMillis(),
              TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Returns why the selection is outdated. Two consecutive checks must agree, because tools apply
   * the Roles of several namespaces one after the other.
   *
   * @param isWatching if true, the selected namespaces need no request; an informer that has lost
   *     its permission fails when it next relists
   */
  Optional<String> check(boolean isWatching) {
    var previous = readable;
    readable = findReadable(name -> !isWatching || isMissing(name) || !selected.contains(name));
    return Optional.of(readable)
        .filter(found -> found.equals(previous) && !found.isEmpty() && !found.equals(selected))
        .map(found ->
            "the operator restarts to watch the namespaces that it can now read, %s, instead of %s"
                .formatted(new TreeSet<>(found), new TreeSet<>(selected)));
  }

  /** The requests run in parallel, so that an unreachable API server costs only one timeout. */
  private Set<String> findReadable(Predicate<String> needsRequest) {
    Set<String> found = ConcurrentHashMap.newKeySet();
    try (var requests = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var namespace : configured) {
        requests.execute(() -> {
          if (!needsRequest.test(namespace) || isReadable(namespace)) {
            found.add(namespace);
          }
        });
      }
    }
    return Set.copyOf(found);
  }

  /** Repeats the last answer for this namespace if the API server gives none. */
  private boolean isReadable(String namespace) {
    try {
      client
          .resources(ZookeeperCluster.class)
          .inNamespace(namespace)
          .list(new ListOptionsBuilder().withLimit(1L).build());
      return true;
    } catch (KubernetesClientException e) {
      LOG.debug("cannot list in the watched namespace {}: {}", namespace, e.getMessage());
      return e.getCode() != HttpURLConnection.HTTP_FORBIDDEN && !isMissing(namespace);
    }
  }

  private static void logMissing(String namespace) {
    LOG.atWarn()
        .addKeyValue("reason", "NamespaceMissing")
        .log(
            "the watched namespace {} is not managed, because it does not exist or the operator has"
                + " no Role in it; create the namespace and the Role, or remove the namespace from"
                + " watch.namespaces (QUORATE_NAMESPACES)",
            namespace);
  }

  @Override
  public void close() {
    checker.shutdownNow();
  }
}
