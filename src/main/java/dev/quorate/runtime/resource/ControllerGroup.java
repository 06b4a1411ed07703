package dev.quorate.runtime.resource;

import dev.quorate.runtime.loop.ControlLoop;
import dev.quorate.runtime.loop.LoopHealth;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.Metric;
import dev.quorate.runtime.metrics.OperatorMeters;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a group of related controllers, such as those for {@code ZookeeperUser} and
 * {@code ZookeeperZnode}. The group starts only when its CRDs are installed, so an operator that is
 * upgraded before its CRDs keeps managing the ensembles.
 */
public final class ControllerGroup implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerGroup.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  private final SharedContext context;
  private final Duration retryDelay;
  private final String crdRemedy;
  private final Map<Class<? extends HasMetadata>, ControlLoop<?>> loops = new LinkedHashMap<>();
  private final ScheduledExecutorService starter =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("resource-loops").factory());
  private final AtomicBoolean isExported = new AtomicBoolean();
  private Optional<String> loggedPrerequisite = Optional.empty();

  /**
   * What all controllers of the operator share.
   *
   * @param onInformerStopped called when an informer has stopped permanently
   */
  public record SharedContext(
      KubernetesClient client,
      LoopSettings settings,
      OperatorMeters meters,
      Consumer<String> onInformerStopped) {}

  public ControllerGroup(SharedContext context) {
    this(context, RETRY_DELAY);
  }

  /**
   * Creates a group for resources whose CRD is not part of Quorate.
   *
   * @param crdRemedy completes the log message "are not reconciled until"
   */
  public ControllerGroup(SharedContext context, String crdRemedy) {
    this(context, RETRY_DELAY, crdRemedy);
  }

  ControllerGroup(SharedContext context, Duration retryDelay) {
    this(context, retryDelay, "you install the CRDs of this operator version (crds/)");
  }

  private ControllerGroup(SharedContext context, Duration retryDelay, String crdRemedy) {
    this.crdRemedy = crdRemedy;
    this.context = context;
    this.retryDelay = retryDelay;
  }

  /**
   * Adds a controller, which does nothing until {@link #startWhenCrdsExist}. Its reconcile metrics
   * are separate from those of the ensembles.
   *
   * @param onDeleted receives the namespace and name of a deleted resource
   */
  public <P extends HasMetadata> ControlLoop<P> add(
      Class<P> type, Reconciler<P> reconciler, BiConsumer<String, String> onDeleted) {
    var loop =
        new ControlLoop<>(
            context.client(),
            reconciler,
            context.settings().withResync(ResourceRequeueDelays.STEADY_STATE),
            context.meters().forController(HasMetadata.getSingular(type)),
            new ControlLoop.Callbacks(onDeleted, context.onInformerStopped()));
    loops.put(type, loop);
    return loop;
  }

  /**
   * Starts the controllers as soon as their CRDs are installed. Returns immediately.
   *
   * @param onStarted runs when all controllers have started
   */
  public void startWhenCrdsExist(Runnable onStarted) {
    exportState();
    Queue<Runnable> steps = new ArrayDeque<>();
    loops.values().forEach(loop -> steps.add(loop::start));
    loops.values().forEach(loop -> steps.add(loop::open));
    steps.add(onStarted);
    starter.execute(() -> startOrRetry(steps));
  }

  /**
   * Exports from now on whether each controller runs. One that does not has no other metrics that
   * could raise an alert.
   */
  public void exportState() {
    if (!isExported.getAndSet(true)) {
      loops.forEach(this::registerGauge);
    }
  }

  private void registerGauge(Class<? extends HasMetadata> type, ControlLoop<?> loop) {
    context
        .meters()
        .registerGauge(
            Metric.CONTROLLER_RUNNING,
            () -> loop.isOpen() && loop.notReadyReason().isEmpty() ? 1 : 0,
            "controller",
            HasMetadata.getSingular(type));
  }

  /** The next attempt continues with the step that failed. */
  private void startOrRetry(Queue<Runnable> steps) {
    try {
      if (crdsAreAvailable()) {
        while (!steps.isEmpty()) {
          steps.element().run();
          steps.remove();
        }
        return;
      }
    } catch (RuntimeException e) {
      if (starter.isShutdown()) {
        return;
      }
      LOG.error("the controllers for {} failed to start; the operator will retry", kinds(), e);
    }
    var _ =
        starter.schedule(() -> startOrRetry(steps), retryDelay.toMillis(), TimeUnit.MILLISECONDS);
  }

  private boolean crdsAreAvailable() {
    var missing = findMissingPrerequisite();
    if (missing.isPresent() && !missing.equals(loggedPrerequisite)) {
      LOG.warn("{} are not reconciled until {}", kinds(), missing.get());
      loggedPrerequisite = missing;
    }
    return missing.isEmpty();
  }

  private String kinds() {
    return String.join(
        " and ", loops.keySet().stream().map(type -> type.getSimpleName() + "s").toList());
  }

  /** Returns the health of each controller, whether or not it has started. */
  public List<LoopHealth> health() {
    return List.copyOf(loops.values());
  }

  @Override
  public void close() {
    starter.shutdownNow();
    loops.values().forEach(ControlLoop::close);
  }

  /**
   * Checks whether the CRDs of the resource types are installed and whether the operator has
   * permission to list these resources. The controllers of these types start only after the check
   * succeeds.
   *
   * @return what has to happen before the controllers can start; empty if every type can be listed
   */
  private Optional<String> findMissingPrerequisite() {
    try {
      loops
          .keySet()
          .forEach(type -> listOne(context.client(), type, context.settings().namespaces()));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(
          switch (e.getCode()) {
            case HttpURLConnection.HTTP_NOT_FOUND -> crdRemedy;
            case HttpURLConnection.HTTP_FORBIDDEN ->
                "you apply the RBAC rules of this operator version";
            default -> "the Kubernetes API responds: " + e.getMessage();
          });
    }
  }

  private static <R extends HasMetadata> void listOne(
      KubernetesClient client, Class<R> type, Set<String> namespaces) {
    var limitToOne = new ListOptionsBuilder().withLimit(1L).build();
    if (namespaces.isEmpty()) {
      client.resources(type).inAnyNamespace().list(limitToOne);
    }
    namespaces.forEach(namespace -> client.resources(type).inNamespace(namespace).list(limitToOne));
  }
}
