package dev.quorate.local.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the audit log and the fault injection of the local API server. */
@Tag("slow")
class AuditAndFaultInjectionTest extends ApiServerTestBase {

  @Test
  void auditLogRecordsEveryRequest() {
    client.resource(configMap("a")).create();
    client.configMaps().withName("a").get();
    client.resource(configMap("a")).fieldManager("me").forceConflicts().serverSideApply();
    assertThat(server.requestLog().countByVerbAndResource())
        .containsEntry("create configmaps", 1L)
        .containsEntry("get configmaps", 1L)
        .containsEntry("apply configmaps", 1L);
    var apply = server.requestLog().entries(e -> e.request().verb().equals("apply")).getFirst();
    assertThat(apply.request().fieldManager()).isEqualTo("me");
    assertThat(apply.request().name()).isEqualTo("a");
    assertThat(apply.status()).isEqualTo(200);
    assertThat(apply.userAgent()).startsWith("fabric8-kubernetes-client/");
  }

  @Test
  void readsDryRunsAndRejectedRequestsDoNotCountAsWrites() {
    client.resource(configMap("a")).create();
    var since = Instant.now();
    client.configMaps().list();
    client.resource(configMap("b")).dryRun().create();
    assertThatThrownBy(() -> client.resource(configMap("a")).create())
        .isInstanceOf(KubernetesClientException.class);
    assertThat(server.requestLog().writesSince(since)).isEmpty();
    client.configMaps().withName("a").delete();
    assertThat(server.requestLog().writesSince(since))
        .singleElement()
        .satisfies(e -> assertThat(e.request().verb()).isEqualTo("delete"));
  }

  @Test
  void rejectFaultReturnsItsStatusTheGivenNumberOfTimes() {
    try (var injection =
        server
            .faultInjector()
            .inject(
                r -> r.isWrite() && r.resource().equals("configmaps"),
                new Fault.Reject(503, "ServiceUnavailable", "try later"),
                1)) {
      assertThatThrownBy(() -> client.resource(configMap("a")).create())
          .isInstanceOfSatisfying(
              KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(503));
      client.resource(configMap("a")).create();
      assertThat(injection.hits()).isEqualTo(1);
    }
  }

  @Test
  void dropFaultsCloseTheConnectionBeforeOrAfterTheWrite() {
    try (var before =
        server.faultInjector().inject(r -> r.verb().equals("create"), new Fault.DropConnection())) {
      assertThatThrownBy(() -> client.resource(configMap("a")).create())
          .isInstanceOf(KubernetesClientException.class);
      assertThat(before.hits()).isPositive();
    }
    assertThat(client.configMaps().withName("a").get()).isNull();
    try (var after =
        server.faultInjector().inject(r -> r.verb().equals("create"), new Fault.ApplyThenDrop())) {
      assertThatThrownBy(() -> client.resource(configMap("a")).create())
          .isInstanceOf(KubernetesClientException.class);
      assertThat(after.hits()).isPositive();
    }
    assertThat(client.configMaps().withName("a").get()).isNotNull();
  }

  @Test
  void applyThenFaultRunsItsActionBetweenWriteAndResponse() {
    List<String> seen = new ArrayList<>();
    try (var reader = server.client();
        var injection =
            server
                .faultInjector()
                .inject(
                    r -> r.verb().equals("create"),
                    new Fault.ApplyThen(() ->
                        seen.add(
                            reader.configMaps().withName("a").get().getMetadata().getName())))) {
      client.resource(configMap("a")).create();
      assertThat(injection.hits()).isEqualTo(1);
    }
    assertThat(seen).containsExactly("a");
  }

  @Test
  void delayFaultDelaysTheResponse() {
    try (var injection =
        server
            .faultInjector()
            .inject(r -> r.verb().equals("get"), new Fault.Delay(Duration.ofMillis(300)))) {
      var start = System.nanoTime();
      client.configMaps().withName("a").get();
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(290));
      assertThat(injection.hits()).isEqualTo(1);
    }
  }

  @Test
  void informerRecoversFromDroppedWatchesAndCompaction() {
    try (var informer = client.configMaps().inform()) {
      client.resource(configMap("a")).create();
      Awaitility.await().until(() -> informer.getStore().list().size() == 1);
      server.dropWatches();
      client.resource(configMap("b")).create();
      server.compact();
      Awaitility.await().until(() -> informer.getStore().list().size() == 2);
      server.dropWatches();
      client.configMaps().withName("a").delete();
      Awaitility.await().until(() -> informer.getStore().list().size() == 1);
    }
  }

  private static ConfigMap configMap(String name) {
    return Yaml.parse(
        ConfigMap.class, "{metadata: {name: '%s', namespace: default}, data: {k: v}}", name);
  }
}
