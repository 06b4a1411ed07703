package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.quorate.ensemble.observe.ClusterObjectReader;
import dev.quorate.kubeconfig.ApiAccess;
import dev.quorate.kubeconfig.AuthenticationInterceptor;
import dev.quorate.local.api.ApiServer;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.runtime.client.ApiRequestInterceptor;
import dev.quorate.runtime.client.KubernetesConnection;
import dev.quorate.runtime.client.PingingClientFactory;
import dev.quorate.runtime.client.WatchMonitor;
import dev.quorate.runtime.client.WatchSettings;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.notify.FakeWebhookServer;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests how the operator's Kubernetes client handles unresponsive servers, lost events and a lost
 * Lease.
 */
@Tag("slow")
@Isolated
class KubernetesConnectionTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private ApiServer server;
  private BlackholeProxy proxy;
  private KubernetesClient operatorClient;

  @BeforeEach
  void connect() throws IOException {
    server = ApiServer.start();
    proxy = new BlackholeProxy(URI.create(server.url()).getPort());
    operatorClient = connect(Duration.ofHours(1));
  }

  /**
   * @param relistInterval the time after which all objects are listed again
   */
  private KubernetesClient connect(Duration relistInterval) {
    return connect(relistInterval, true);
  }

  private KubernetesClient connect(Duration relistInterval, boolean isLeader) {
    var config = new ConfigBuilder(server.config()).withMasterUrl(proxy.url()).build();
    var interceptor = new ApiRequestInterceptor(() -> isLeader, new OperatorMeters(registry));
    return KubernetesConnection.open(
        new ApiAccess(config, AuthenticationInterceptor.anonymous()),
        Duration.ofSeconds(2),
        interceptor,
        new WatchMonitor(
            new WatchSettings(Duration.ofMillis(500), relistInterval, relistInterval),
            interceptor::onWatchUnresponsive),
        ClusterObjectReader.TYPES);
  }

  @AfterEach
  void disconnect() throws IOException {
    operatorClient.close();
    proxy.close();
    server.close();
  }

  private static ConfigMap configMap(String name) {
    return Yaml.parse(ConfigMap.class, "{metadata: {namespace: default, name: '%s'}}", name);
  }

  /**
   * With the client's defaults, the change would be seen only after ten minutes, when the watch
   * times out.
   */
  @Test
  void watchRecoversAfterItsServerStopsResponding() {
    try (var informer = operatorClient.configMaps().inNamespace("default").inform();
        var otherClient = server.client()) {
      otherClient.resource(configMap("before")).create();
      await().atMost(TIMEOUT).until(() -> informer.getStore().list().size() == 1);

      assertThat(proxy.blackholeOpenConnections()).isPositive();
      otherClient.resource(configMap("after")).create();

      await().atMost(TIMEOUT).until(() -> informer.getStore().list().size() == 2);
      assertThat(informer.isWatching()).isTrue();
      assertThat(registry.getMeters())
          .filteredOn(meter -> "error".equals(meter.getId().getTag("code")))
          .isNotEmpty();
    }
  }

  /**
   * With the client's defaults, the change would never be seen, because a watch resumes after the
   * last event that arrived.
   */
  @Test
  void relistFindsAChangeWhoseEventWasLost() {
    server
        .faultInjector()
        .inject(
            request -> request.verb().equals("watch"),
            new Fault.LoseEvents(event -> event.contains("lost")));
    try (var relistingClient = connect(Duration.ofSeconds(2));
        var informer = relistingClient.configMaps().inNamespace("default").inform();
        var otherClient = server.client()) {
      otherClient.resource(configMap("lost")).create();
      otherClient.resource(configMap("seen")).create();

      await().atMost(TIMEOUT).until(() -> informer.getStore().list().size() == 2);
      otherClient.resource(configMap("lost")).delete();
      await().atMost(TIMEOUT).until(() -> informer.getStore().list().size() == 1);
    }
  }

  @Test
  void idleWatchIsNotReopened() {
    try (var informer = operatorClient.configMaps().inNamespace("default").inform()) {
      await().atMost(TIMEOUT).until(informer::isWatching);
      var watches = server.requestLog().entries(e -> e.request().verb().equals("watch")).size();
      await()
          .during(Duration.ofSeconds(3))
          .atMost(TIMEOUT)
          .until(() ->
              server.requestLog().entries(e -> e.request().verb().equals("watch")).size()
                  == watches);
    }
  }

  /** Otherwise the status would report an error that needs manual action. */
  @Test
  void writeWithoutTheLeaseFailsWithAConflict() {
    try (var nonLeaderClient = connect(Duration.ofHours(1), false)) {
      assertThat(nonLeaderClient.configMaps().inNamespace("default").list().getItems()).isEmpty();
      assertThatExceptionOfType(KubernetesClientException.class)
          .isThrownBy(() -> nonLeaderClient.resource(configMap("late")).create())
          .withMessageContaining("this replica does not hold the leader election Lease")
          .returns(409, KubernetesClientException::getCode);
    }
  }

  /** The JVM's proxy settings are for the webhook. Such a proxy rarely reaches the API server. */
  @Test
  void requestsIgnoreTheDefaultProxyOfTheJvm() {
    var previous = ProxySelector.getDefault();
    try (var webhookProxy = FakeWebhookServer.start()) {
      ProxySelector.setDefault(
          ProxySelector.of(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), webhookProxy.port())));
      try (var client = connect(Duration.ofHours(1))) {
        assertThat(client.namespaces().list().getItems()).isNotEmpty();
      }
      assertThat(webhookProxy.requests()).isEmpty();
    } finally {
      ProxySelector.setDefault(previous);
    }
  }

  @Test
  void requestsUseTheProxyOfTheKubeconfig() {
    try (var apiProxy = FakeWebhookServer.start();
        var client =
            new KubernetesClientBuilder()
                .withConfig(
                    new ConfigBuilder(server.config())
                        .withNoProxy()
                        .withHttpProxy("http://127.0.0.1:" + apiProxy.port())
                        .build())
                .withHttpClientFactory(
                    new PingingClientFactory(
                        new WatchMonitor(new WatchSettings(TIMEOUT, TIMEOUT, TIMEOUT), _ -> {})))
                .build()) {
      client.raw("/version");
      assertThat(apiProxy.requests()).hasSize(1);
    }
  }
}
