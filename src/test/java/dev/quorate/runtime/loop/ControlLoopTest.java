package dev.quorate.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.quorate.local.api.ApiServer;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.runtime.metrics.OperatorMeters;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the setup of the SDK. ConfigMaps stand in for clusters, because nothing here depends on the
 * resource type.
 */
@Tag("slow")
class ControlLoopTest {
  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client =
      new KubernetesClientBuilder()
          .withConfig(new ConfigBuilder(server.config()).withWatchReconnectInterval(20).build())
          .build();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final List<String> deleted = new CopyOnWriteArrayList<>();
  private final List<String> informerFailures = new CopyOnWriteArrayList<>();
  private final FakeReconciler reconciler = new FakeReconciler();
  private ControlLoop<ConfigMap> loop = newLoop(2);

  /** A reconciler that records its calls and can block or fail. */
  private static final class FakeReconciler implements Reconciler<ConfigMap> {
    private final List<String> names = new CopyOnWriteArrayList<>();
    private final Set<String> finished = ConcurrentHashMap.newKeySet();
    private volatile CountDownLatch hold = new CountDownLatch(0);
    private final AtomicBoolean nextStartFails = new AtomicBoolean();
    private volatile boolean fails;
    private volatile Runnable write = () -> {};

    @Override
    public List<EventSource<?, ConfigMap>> prepareEventSources(
        EventSourceContext<ConfigMap> context) {
      return List.of(
          new AbstractEventSource<Void, ConfigMap>(Void.class, "unreliable") {
            @Override
            public void start() {
              if (nextStartFails.getAndSet(false)) {
                throw new IllegalStateException("not yet");
              }
              super.start();
            }

            @Override
            public Set<Void> getSecondaryResources(ConfigMap primary) {
              return Set.of();
            }
          });
    }

    @Override
    public UpdateControl<ConfigMap> reconcile(ConfigMap map, Context<ConfigMap> context)
        throws InterruptedException {
      names.add(map.getMetadata().getName());
      hold.await();
      write.run();
      if (fails) {
        throw new IllegalStateException("always");
      }
      finished.add(map.getMetadata().getName());
      return UpdateControl.noUpdate();
    }
  }

  /** Is also called for a deletion, like the reconcilers that manage their own finalizers. */
  @ControllerConfiguration(triggerReconcilerOnAllEvents = true)
  private record AllEventsReconciler(FakeReconciler delegate, Set<String> reconciledUids)
      implements Reconciler<ConfigMap> {
    @Override
    public UpdateControl<ConfigMap> reconcile(ConfigMap map, Context<ConfigMap> context)
        throws InterruptedException {
      if (!context.isPrimaryResourceDeleted()) {
        reconciledUids.add(map.getMetadata().getUid());
        return UpdateControl.noUpdate();
      }
      return delegate.reconcile(map, context);
    }
  }

  private ControlLoop<ConfigMap> newLoop(int workers) {
    return newLoop(workers, reconciler);
  }

  private ControlLoop<ConfigMap> newLoop(int workers, Reconciler<ConfigMap> target) {
    return new ControlLoop<>(
        client,
        target,
        new LoopSettings(
            Set.of("default"), workers, Duration.ofSeconds(10), Duration.ofSeconds(10), _ -> {}),
        new OperatorMeters(registry),
        new ControlLoop.Callbacks(
            (namespace, name) -> deleted.add(namespace + "/" + name), informerFailures::add),
        new RetryPolicy(Duration.ofMillis(5), Duration.ofMillis(20)));
  }

  @AfterEach
  void tearDown() {
    reconciler.hold.countDown();
    loop.close();
    client.close();
    server.close();
    registry.close();
  }

  private Controller<ConfigMap> sdkController() {
    return (Controller<ConfigMap>) loop.controller();
  }

  private void create(String name) {
    client
        .resource(new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
  }

  @Test
  void nothingIsReconciledBeforeTheLoopIsOpened() {
    create("a");
    loop.start();
    create("b");
    client.configMaps().withName("b").delete();
    create("b");
    assertThat(loop.notReadyReason()).isEmpty();
    assertThat(reconciler.names).isEmpty();

    loop.open();
    await().until(() -> reconciler.finished.size() == 2);
    assertThat(reconciler.names).containsOnly("a", "b");
  }

  @Test
  void resourceThatIsRecreatedWhileItsDeletionIsReconciledIsNotForgotten() {
    Set<String> uids = ConcurrentHashMap.newKeySet();
    loop.close();
    loop = newLoop(2, new AllEventsReconciler(reconciler, uids));
    loop.start();
    loop.open();
    create("a");
    await().until(() -> uids.size() == 1);
    reconciler.hold = new CountDownLatch(1);
    client.configMaps().withName("a").delete();
    await().until(() -> reconciler.names.contains("a"));

    create("a");
    // The informer delivers its events in order.
    create("b");
    await().until(() -> uids.size() == 2);
    reconciler.hold.countDown();

    await().until(() -> uids.size() == 3);
  }

  @Test
  void loopCanBeOpenedBeforeItsCachesHaveSynced() {
    create("a");
    loop.open();
    loop.start();
    await().until(() -> reconciler.finished.size() == 1);
    assertThat(loop.isOpen()).isTrue();
  }

  /** The SDK shuts down the worker pool when a start fails. */
  @Test
  void loopCanBeStartedAgainAfterAFailedStart() {
    create("a");
    reconciler.nextStartFails.set(true);
    assertThatThrownBy(loop::start).isInstanceOf(OperatorException.class);

    loop.start();
    loop.open();

    await().until(() -> reconciler.finished.contains("a"));
  }

  @Test
  void loopWaitsForACacheThatCannotSyncYet() {
    create("a");
    var forbidden =
        server
            .faultInjector()
            .inject(
                r -> r.resource().equals("configmaps"), new Fault.Reject(403, "Forbidden", "no"));
    loop.open();
    Thread.ofVirtual().start(loop::start);
    await().until(() -> forbidden.hits() > 1);
    assertThat(loop.isOpen()).isFalse();
    assertThat(loop.notReadyReason()).isPresent();

    forbidden.close();
    await().atMost(Duration.ofSeconds(30)).until(() -> reconciler.finished.size() == 1);
    assertThat(loop.notReadyReason()).isEmpty();
  }

  @Test
  void failedReconcileIsRetriedIndefinitely() {
    reconciler.fails = true;
    create("a");
    loop.open();
    loop.start();
    await().until(() -> reconciler.names.size() > 40);
    assertThat(reconcileCount("failure")).isGreaterThanOrEqualTo(40);

    reconciler.fails = false;
    await().until(() -> reconciler.finished.size() == 1);
  }

  @Test
  void rejectionByATerminatingNamespaceIsNoFailure() throws InterruptedException {
    create("a");
    server.stopGarbageCollector();
    client.namespaces().withName("default").delete();
    reconciler.write = () -> create("b");

    assertReconcileEndsWithoutFailure();
  }

  @Test
  void writeToAResourceThatWasJustDeletedIsNoFailure() {
    create("a");
    var resource = client.configMaps().withName("a").require();
    reconciler.write =
        () -> {
          client.resource(resource).delete();
          client.resource(resource).update();
        };

    assertReconcileEndsWithoutFailure();
  }

  private void assertReconcileEndsWithoutFailure() {
    loop.open();
    loop.start();

    await().until(() -> reconcileCount("success") + reconcileCount("failure") > 0);
    assertThat(reconcileCount("failure")).isZero();
    assertThat(reconciler.finished).isEmpty();
  }

  private double reconcileCount(String result) {
    return registry.get("quorate_reconciles").tag("result", result).counter().count();
  }

  @Test
  void concurrencyIsLimitedToTheWorkerCount() {
    reconciler.hold = new CountDownLatch(1);
    for (String name : List.of("a", "b", "c", "d")) {
      create(name);
    }
    loop.open();
    loop.start();
    await().until(() -> reconciler.names.size() == 2);
    await().until(() -> registry.get("quorate_reconcile_queue").gauge().value() == 2);
    reconciler.hold.countDown();
    await().until(() -> reconciler.finished.size() == 4);
  }

  @Test
  void closeWaitsForRunningReconcilesAndStartsNoNewOnes() {
    reconciler.hold = new CountDownLatch(1);
    for (String name : List.of("a", "b", "c", "d")) {
      create(name);
    }
    loop.open();
    loop.start();
    await().until(() -> reconciler.names.size() == 2);
    var closing = Thread.ofVirtual().start(loop::close);
    await().until(() -> !sdkController().getEventProcessor().isRunning());
    assertThat(loop.notReadyReason()).isPresent();
    assertThat(closing.isAlive()).isTrue();
    reconciler.hold.countDown();
    await().until(() -> !closing.isAlive());
    assertThat(reconciler.finished).hasSize(2);
  }

  @Test
  void deletionIsReported() {
    create("a");
    loop.open();
    loop.start();
    await().until(() -> reconciler.finished.size() == 1);
    client.configMaps().withName("a").delete();
    await().until(() -> deleted.contains("default/a"));
  }

  /** Otherwise the state that this reconciliation leaves behind would never be removed. */
  @Test
  void deletionIsReportedAgainAfterAReconcileThatWasStillRunning() {
    reconciler.hold = new CountDownLatch(1);
    create("a");
    loop.open();
    loop.start();
    await().until(() -> reconciler.names.equals(List.of("a")));
    client.configMaps().withName("a").delete();
    await().until(() -> deleted.equals(List.of("default/a")));

    reconciler.hold.countDown();
    await().until(() -> deleted.equals(List.of("default/a", "default/a")));
    assertThat(reconciler.finished).containsExactly("a");
  }

  @Test
  void stoppedInformerIsReported() {
    loop.open();
    loop.start();
    client.raw(
        "/api/v1/namespaces/default/configmaps",
        "POST",
        Map.of(
            "apiVersion", "v1",
            "kind", "ConfigMap",
            "metadata", Map.of("name", "garbled"),
            "data", "not a map"));
    await().until(() -> !informerFailures.isEmpty());
    assertThat(informerFailures.getFirst())
        .startsWith("the informer cache for ConfigMap stopped: ");
  }

  /** The SDK drops a resource whose cache entry is briefly missing. */
  @Test
  void watchdogStillSeesAResourceThatTheSdkHasDropped() {
    loop.close();
    registry.clear();
    loop = newLoop(1);
    reconciler.hold = new CountDownLatch(1);
    create("a");
    loop.open();
    loop.start();
    await().until(() -> reconciler.names.equals(List.of("a")));
    create("b");
    await().until(() -> registry.get("quorate_reconcile_queue").gauge().value() == 1);
    var eventSources = sdkController().getEventSourceManager();
    eventSources.changeNamespaces(Set.of("kube-system"));
    reconciler.hold.countDown();
    await().until(() -> registry.get("quorate_reconcile_queue").gauge().value() == 0);
    eventSources.changeNamespaces(Set.of("default"));
    client
        .configMaps()
        .withName("b")
        .edit(m -> new ConfigMapBuilder(m).addToData("k", "v").build());
    client
        .configMaps()
        .withName("a")
        .edit(m -> new ConfigMapBuilder(m).addToData("k", "v").build());
    await().until(() -> reconciler.names.size() > 1);
    assertThat(reconciler.names).as("JOSDK repaired this: drop the watchdog?").doesNotContain("b");
    assertThat(loop.watchdogAdapter().resourceIds())
        .extracting("name")
        .containsExactlyInAnyOrder("a", "b");
  }
}
