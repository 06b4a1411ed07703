package dev.quorate.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class SourceNameRedirectorTest {
  private static final String SLICE =
      "/apis/discovery.k8s.io/v1/namespaces/ns/endpointslices/old-headless-moved";

  KubernetesMockServer server;
  KubernetesClient client;

  /** Until the first pod has stopped, a real API server returns the slice with null endpoints. */
  @Test
  void redirectWithoutPodNamesCanBeUndone() {
    String slice =
        """
        {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
         "metadata": {"name": "old-headless-moved", "namespace": "ns"}, "endpoints": null}
        """;
    server.expect().get().withPath(SLICE).andReturn(200, slice).once();
    server.expect().delete().withPath(SLICE).andReturn(200, slice).once();
    server.expect().get().withPath("/api/v1/namespaces/ns/services").andReturn(200, "{}").once();
    var statefulSet =
        new StatefulSetBuilder()
            .withNewMetadata()
            .withName("old")
            .withNamespace("ns")
            .endMetadata()
            .withNewSpec()
            .withReplicas(3)
            .withServiceName("old-headless")
            .endSpec()
            .build();

    assertThat(new SourceNameRedirector(client, statefulSet).undoRedirect(3)).isEmpty();
    assertThat(server.getRequestCount()).isEqualTo(3);
  }
}
