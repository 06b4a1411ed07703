package dev.quorate.resource;

import dev.quorate.metrics.LoopMeters;
import dev.quorate.reconcile.ControlLoop;
import dev.quorate.reconcile.LoopHealth;
import dev.quorate.reconcile.LoopSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loops over resources beside the ensembles. They begin when their definitions are there: an
 * operator that is upgraded before those goes on with what it did.
 */
public final class ResourceLoops implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceLoops.class);
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(30);

  private final Terms terms;
  private final Duration betweenAttempts;
  private final List<Class<? extends HasMetadata>> types = new ArrayList<>();
  private final List<ControlLoop<?>> loops = new ArrayList<>();
  private final ScheduledExecutorService starter =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("resource-loops").factory());
  private boolean told;

  /**
   * What all loops of the operator have in common.
   *
   * @param blind told when a cache has stopped for good
   */
  public record Terms(
      KubernetesClient client, LoopSettings settings, LoopMeters meters, Consumer<String> blind) {}

  public ResourceLoops(Terms terms) {
    this(terms, BETWEEN_ATTEMPTS);
  }

  ResourceLoops(Terms terms, Duration betweenAttempts) {
    this.terms = terms;
    this.betweenAttempts = betweenAttempts;
  }

  /**
   * Adds one, which waits for {@link #begin}. Its reconciliations are counted separately from those
   * of ensembles.
   *
   * @param gone told the namespace and name of a resource that is gone
   */
  public <P extends HasMetadata> ControlLoop<P> add(
      Class<P> type, Reconciler<P> reconciler, BiConsumer<String, String> gone) {
    var loop =
        new ControlLoop<>(
            terms.client(),
            reconciler,
            terms.settings().every(Pace.AT_REST),
            terms.meters().ofController(HasMetadata.getSingular(type)),
            new ControlLoop.Owner() {
              @Override
              public void gone(String namespace, String name) {
                gone.accept(namespace, name);
              }

              @Override
              public void blind(String why) {
                terms.blind().accept(why);
              }
            });
    types.add(type);
    loops.add(loop);
    return loop;
  }

  /**
   * Begins as soon as the definitions are there; returns at once.
   *
   * @param begun run when all loops have
   */
  public void begin(Runnable begun) {
    Queue<Runnable> steps = new ArrayDeque<>();
    loops.forEach(loop -> steps.add(loop::start));
    loops.forEach(loop -> steps.add(loop::open));
    steps.add(begun);
    starter.execute(() -> beginOrTryAgain(steps));
  }

  /** The next attempt continues with the step that failed. */
  private void beginOrTryAgain(Queue<Runnable> steps) {
    try {
      if (areDefined()) {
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
      LOG.error("the controllers of {} failed to start; the operator tries again", kinds(), e);
    }
    var _ =
        starter.schedule(
            () -> beginOrTryAgain(steps), betweenAttempts.toMillis(), TimeUnit.MILLISECONDS);
  }

  private boolean areDefined() {
    var missing = Definitions.missing(terms.client(), types, terms.settings().namespaces());
    if (missing.isPresent() && !told) {
      LOG.warn("{} are left alone until {}", kinds(), missing.get());
      told = true;
    }
    return missing.isEmpty();
  }

  private String kinds() {
    return String.join(" and ", types.stream().map(type -> type.getSimpleName() + "s").toList());
  }

  /** One for each loop, begun or not. */
  public List<LoopHealth> health() {
    return List.copyOf(loops);
  }

  @Override
  public void close() {
    starter.shutdownNow();
    loops.forEach(ControlLoop::close);
  }
}
