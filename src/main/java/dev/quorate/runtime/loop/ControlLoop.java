package dev.quorate.runtime.loop;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.metrics.Metric;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.runtime.write.OwnerReferenceUpdater;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RegisteredController;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one reconciler in the Java Operator SDK. Each controller has its own loop with its own
 * {@link Operator} and workers, so that slow backups or znodes never delay the repair of an
 * ensemble.
 *
 * <p>{@link #start} fills the informer caches, on the leader and on standby replicas alike. {@link
 * #open} lets reconciliations run, but only once all caches have synced: a cache that is still
 * empty would look like an ensemble without pods. Failed reconciliations are retried indefinitely,
 * and a {@link Watchdog} requeues resources that the SDK has lost track of.
 */
public final class ControlLoop<P extends HasMetadata> implements LoopHealth, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);
  private static final Duration CACHE_SYNC_POLL = Duration.ofMillis(50);

  /** Informers relist periodically, and a thousand ensembles have too many objects for one page. */
  public static final long LIST_PAGE_SIZE = 500;

  private final LoopSettings settings;
  private final Callbacks callbacks;
  private final SdkConfiguration configuration;
  private final Operator operator;
  private final RegisteredController<P> controller;
  private final InformerHealth informers;
  private final ReconcileGate gate = new ReconcileGate();
  private final RequeueEventSource<P> requeueEventSource = new RequeueEventSource<>();
  private final Watchdog.WatchedLoop watchdogAdapter = new WatchdogAdapter();
  private final Watchdog watchdog;
  private final ScheduledExecutorService opener =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("loop-opener").daemon().factory());
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Object lifecycleLock = new Object();
  private volatile IndexerResourceCache<P> primaries;
  private volatile boolean started;

  /**
   * Receives the events of a loop that its reconciler does not see.
   *
   * @param onDeleted receives the namespace and name of a deleted resource, so that all state about
   *     it can be dropped. It is called a second time after a reconciliation that was still running
   *     at the deletion.
   * @param onInformerStopped an informer has stopped permanently, so the process must exit
   */
  public record Callbacks(
      BiConsumer<String, String> onDeleted, Consumer<String> onInformerStopped) {}

  public ControlLoop(
      KubernetesClient client,
      Reconciler<P> reconciler,
      LoopSettings settings,
      OperatorMeters meters,
      Callbacks callbacks) {
    this(client, reconciler, settings, meters, callbacks, RetryPolicy.DEFAULT);
  }

  ControlLoop(
      KubernetesClient client,
      Reconciler<P> reconciler,
      LoopSettings settings,
      OperatorMeters meters,
      Callbacks callbacks,
      RetryPolicy retries) {
    this.settings = settings;
    this.callbacks = callbacks;
    watchdog = new Watchdog(watchdogAdapter, meters, settings.stallTimeout(), System::nanoTime);
    var listener = new ReconcileOutcomeListener(meters, this::afterReconcile, this::afterDeletion);
    configuration =
        new SdkConfiguration(
            client,
            settings,
            listener,
            (informer, error) -> informerStopped(informer.getApiTypeClass(), error));
    operator = new Operator(configuration);
    controller =
        operator.register(
            new RequeueingReconciler(reconciler), configure(reconciler, retries).build());
    informers = new InformerHealth(controller);
    meters.registerGauge(Metric.RECONCILE_QUEUE, configuration::queuedReconciles);
  }

  private ControllerConfigurationOverrider<P> configure(
      Reconciler<P> reconciler, RetryPolicy retries) {
    var overrider =
        ControllerConfigurationOverrider.override(configuration.getConfigurationFor(reconciler))
            .settingNamespaces(
                settings.namespaces().isEmpty()
                    ? Set.of(Constants.WATCH_ALL_NAMESPACES)
                    : settings.namespaces())
            .withFieldManager(Labels.MANAGER)
            .withInformerListLimit(LIST_PAGE_SIZE)
            // Annotations also trigger actions, and they do not change the generation.
            .withGenerationAware(false)
            .withRetry(retries.toRetry())
            .withRateLimiter(gate)
            .withReconciliationMaxInterval(settings.maxReconcileInterval());
    if (settings.namespaces().isEmpty()) {
      // Per-namespace informers would share this store, and remove each other's objects from it.
      overrider.withItemStore(new TransformingItemStore<>(this::trim));
    }
    return overrider;
  }

  private P trim(P resource) {
    settings.trimmer().accept(resource);
    return resource;
  }

  /** The SDK reports a deletion even while a reconciliation runs, which may store state again. */
  private void afterReconcile(ResourceID id) {
    watchdog.onReconciled(id);
    // A stopped cache throws instead of answering.
    if (!closed.get() && primaries.get(id).isEmpty()) {
      callbacks.onDeleted().accept(id.getNamespace().orElse(""), id.getName());
    }
  }

  /**
   * If a reconciler receives deletions, the SDK drops all events that arrive until it has handled
   * one, even the creation of a resource with the same name.
   */
  private void afterDeletion(String namespace, String name) {
    callbacks.onDeleted().accept(namespace, name);
    if (isOpen() && controller.getConfiguration().triggerReconcilerOnAllEvents()) {
      requestReconcile(new ResourceID(name, namespace));
    }
  }

  private void informerStopped(Class<?> type, Throwable error) {
    if (error != null && !closed.get()) {
      callbacks
          .onInformerStopped()
          .accept(
              "the informer cache for %s stopped: %s"
                  .formatted(type.getSimpleName(), error.getMessage()));
    }
  }

  /**
   * Starts the informers. Returns when their caches have synced or a timeout has passed; they keep
   * trying in the background.
   */
  public void start() {
    synchronized (lifecycleLock) {
      if (!closed.get()) {
        operator.start();
        started = true;
      }
    }
  }

  /** Lets reconciliations run as soon as all caches have synced. Returns immediately. */
  public void open() {
    whenSynced(() -> {
      watchdog.start();
      gate.open();
      primaries.list().forEach(requeueEventSource::requeue);
    });
  }

  /** Runs an action as soon as all caches have synced. Returns immediately. */
  public void whenSynced(Runnable action) {
    opener.execute(() -> {
      if (started && informers.allSynced()) {
        action.run();
      } else {
        var _ =
            opener.schedule(
                () -> whenSynced(action), CACHE_SYNC_POLL.toMillis(), TimeUnit.MILLISECONDS);
      }
    });
  }

  /** Returns whether the cache holds no resource. */
  public boolean isEmpty() {
    return primaries.keys().findAny().isEmpty();
  }

  /**
   * Adds an index to the cache, which must happen before {@link #start}.
   *
   * @param keys returns the keys under which a resource is found
   * @return the function that finds the cached resources with a key
   */
  public Function<String, List<P>> addIndex(String name, Function<P, List<String>> keys) {
    primaries.addIndexer(name, keys);
    return key -> primaries.byIndex(name, key);
  }

  /** Returns a cached resource. */
  public Optional<P> find(ResourceID id) {
    return primaries.get(id);
  }

  /** Returns the cached resources. */
  public Stream<P> resources() {
    return primaries.list();
  }

  /** Requests a reconciliation of a resource that has not changed. */
  public void requestReconcile(ResourceID id) {
    watchdogAdapter.requeue(id);
  }

  /** Returns whether reconciliations run. */
  public boolean isOpen() {
    return gate.isOpen() && !closed.get();
  }

  /** Returns why this replica could not take over now, or empty if it could. */
  public Optional<String> notReadyReason() {
    if (!started || closed.get()) {
      return Optional.of("the informer caches are not synced yet");
    }
    var disconnected = informers.disconnectedEventSources(System.nanoTime());
    return disconnected.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "cannot watch these resources in the Kubernetes API (check the connection, RBAC and"
                + " CRDs): "
                + String.join(", ", disconnected));
  }

  @Override
  public Optional<String> stuckReason() {
    return watchdog.livenessProblem();
  }

  @Override
  public int stuckResourceCount() {
    return watchdog.stuckResourceCount();
  }

  /** Starts no more reconciliations, and waits for those that are running. */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    opener.shutdownNow();
    watchdog.close();
    // The SDK leaves the informers running if it is stopped while it starts.
    synchronized (lifecycleLock) {
      operator.stop();
    }
  }

  RegisteredController<P> controller() {
    return controller;
  }

  Watchdog.WatchedLoop watchdogAdapter() {
    return watchdogAdapter;
  }

  /**
   * Adds the requeue event source to a reconciler, takes the cache that the SDK gives it, and keeps
   * the API version in owner references current. A request that fails because the resource or a
   * namespace is being deleted is not retried.
   */
  private final class RequeueingReconciler implements Reconciler<P> {
    private final Reconciler<P> delegate;
    private volatile List<EventSource<?, P>> secondarySources = List.of();

    RequeueingReconciler(Reconciler<P> delegate) {
      this.delegate = delegate;
    }

    @Override
    public UpdateControl<P> reconcile(P resource, Context<P> context) throws Exception {
      try {
        var result = delegate.reconcile(resource, context);
        updateOwnerReferences(resource, context);
        return result;
      } catch (KubernetesClientException e) {
        var undeclared = ApiRejection.undeclaredStatusField(e);
        if (undeclared.isPresent()) {
          throw new KubernetesClientException(
              "cannot write the status, because the %s CRD is older than the operator and has no %s; upgrade the CRDs"
                  .formatted(resource.getKind(), undeclared.get()),
              e);
        }
        if (!ApiRejection.isNamespaceTerminating(e) && !ApiRejection.isDeleted(resource, e)) {
          throw e;
        }
        LOG.info("a deletion has ended the reconciliation: {}", ApiRejection.message(e));
        return UpdateControl.noUpdate();
      }
    }

    private void updateOwnerReferences(P resource, Context<P> context) {
      var updater = new OwnerReferenceUpdater(new ObjectWriter(context.getClient()), resource);
      for (var source : secondarySources) {
        if (source instanceof InformerEventSource<?, P> informer) {
          informer.getSecondaryResources(resource).forEach(updater::update);
        }
      }
    }

    @Override
    public List<EventSource<?, P>> prepareEventSources(EventSourceContext<P> context) {
      primaries = context.getPrimaryCache();
      secondarySources = delegate.prepareEventSources(context);
      var sources = new ArrayList<>(secondarySources);
      sources.add(requeueEventSource);
      return sources;
    }

    @Override
    public ErrorStatusUpdateControl<P> updateErrorStatus(
        P resource, Context<P> context, Exception e) {
      return delegate.updateErrorStatus(resource, context, e);
    }
  }

  private final class WatchdogAdapter implements Watchdog.WatchedLoop {
    @Override
    public String kind() {
      return HasMetadata.getKind(controller.getConfiguration().getResourceClass());
    }

    @Override
    public Collection<ResourceID> resourceIds() {
      return primaries.keys().toList();
    }

    @Override
    public boolean hasBacklog() {
      return configuration.queuedReconciles() > 0;
    }

    @Override
    public void requeue(ResourceID id) {
      primaries.get(id).ifPresent(requeueEventSource::requeue);
    }
  }
}
