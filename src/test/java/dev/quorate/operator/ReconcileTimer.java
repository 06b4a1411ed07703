package dev.quorate.operator;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.ServerProbes;
import dev.quorate.kubeconfig.ApiAccess;
import dev.quorate.kubeconfig.AuthenticationInterceptor;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.operator.log.LogSetup;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/**
 * Runs the real operator in this JVM and, on request, repeats a reconciliation many times. Measures
 * the duration of each one and the part of it that was spent probing servers.
 */
public final class ReconcileTimer implements AutoCloseable {
  private final BlockingQueue<Integer> requestedRepeats = new LinkedBlockingQueue<>();
  private final BlockingQueue<List<ReconcileTiming>> finished = new LinkedBlockingQueue<>();
  private final OperatorProcess process;
  private volatile long lastProbeNanos;

  /** The total duration of one reconciliation, and the time that it waited for the servers. */
  public record ReconcileTiming(Duration total, Duration probes) {
    public Duration withoutProbes() {
      return total.minus(probes);
    }
  }

  private ReconcileTimer(OperatorConfig config, Config kubernetes) throws IOException {
    process =
        OperatorProcess.create(
            config,
            new ApiAccess(kubernetes, AuthenticationInterceptor.anonymous()),
            dependencies -> {
              var controllers = OperatorWiring.assemble(dependencies, this::timed);
              return TestControllers.of(
                  new TimedReconciler(controllers.reconciler()), controllers.onClusterDeleted());
            },
            operatorExit -> {
              throw new IllegalStateException(operatorExit.message());
            });
  }

  /** Starts a single operator without leader election. */
  public static ReconcileTimer start(Config kubernetes) throws IOException {
    var config =
        OperatorTestBase.config(Map.of("QUORATE_LOG_LEVEL", "warn", "QUORATE_RESYNC", "1s"));
    LogSetup.apply(config.log());
    var timer = new ReconcileTimer(config, kubernetes);
    timer.process.start();
    return timer;
  }

  /** Repeats the next reconciliation this many times and returns the timings. */
  public List<ReconcileTiming> repeat(int times) throws InterruptedException {
    requestedRepeats.add(times);
    return finished.take();
  }

  private ServerProbes timed(ServerProbes probes) {
    return pods -> timed(() -> probes.probe(pods));
  }

  private <T> T timed(Supplier<T> probe) {
    long before = System.nanoTime();
    try {
      return probe.get();
    } finally {
      lastProbeNanos = System.nanoTime() - before;
    }
  }

  @Override
  public void close() {
    process.close();
  }

  @ControllerConfiguration(name = "zookeepercluster", fieldManager = "quorate")
  private final class TimedReconciler implements Reconciler<ZookeeperCluster> {
    private final Reconciler<ZookeeperCluster> reconciler;

    TimedReconciler(Reconciler<ZookeeperCluster> reconciler) {
      this.reconciler = reconciler;
    }

    @Override
    public UpdateControl<ZookeeperCluster> reconcile(
        ZookeeperCluster cluster, Context<ZookeeperCluster> context) throws Exception {
      Integer times = requestedRepeats.poll();
      if (times != null) {
        List<ReconcileTiming> timings = new ArrayList<>();
        for (int i = 0; i < times; i++) {
          var changed = withNewResourceVersion(cluster, i);
          long before = System.nanoTime();
          reconciler.reconcile(changed, context);
          timings.add(
              new ReconcileTiming(
                  Duration.ofNanos(System.nanoTime() - before), Duration.ofNanos(lastProbeNanos)));
        }
        finished.add(timings);
      }
      return reconciler.reconcile(cluster, context);
    }

    /**
     * A new resource version forces a full reconciliation. An idle cluster would otherwise get only
     * a quick check.
     */
    private ZookeeperCluster withNewResourceVersion(ZookeeperCluster cluster, int iteration) {
      var copy = new KubernetesSerialization().clone(cluster);
      copy.getMetadata().setResourceVersion("changed-" + iteration);
      return copy;
    }

    @Override
    public List<EventSource<?, ZookeeperCluster>> prepareEventSources(
        EventSourceContext<ZookeeperCluster> context) {
      return reconciler.prepareEventSources(context);
    }
  }
}
