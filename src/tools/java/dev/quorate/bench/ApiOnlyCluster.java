package dev.quorate.bench;

import dev.quorate.local.api.ApiServer;
import dev.quorate.local.api.rest.RequestLog;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * An in-process API server without controllers or a kubelet, for benchmarks of the operator alone.
 * Objects are stored, but no pod ever runs.
 */
final class ApiOnlyCluster implements AutoCloseable {
  private static final Path CRD_FILE =
      Path.of("crds", "zookeeperclusters.zookeeper.quorate.dev.yaml");

  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client = server.client();
  private final Path kubeconfig =
      Path.of("target", "bench", "kubeconfig-" + server.url().replaceAll(".*:", ""))
          .toAbsolutePath();

  ApiOnlyCluster() {
    client.load(open(CRD_FILE)).serverSideApply();
  }

  private static InputStream open(Path file) {
    try {
      return Files.newInputStream(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  KubernetesClient client() {
    return client;
  }

  RequestLog requestLog() {
    return server.requestLog();
  }

  /** Creates the namespace and, in it, the quickstart's ZookeeperCluster {@code zk}. */
  void createCluster(String namespace) {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    client.resource(QuickstartManifest.withName("zk")).inNamespace(namespace).create();
  }

  /** Returns the environment variables for an operator that uses this API server. */
  Map<String, String> operatorEnvironment(Map<String, String> overrides) {
    Map<String, String> environment = new HashMap<>();
    environment.put("KUBECONFIG", server.kubeconfig(kubeconfig).toString());
    environment.put("QUORATE_HTTP_HOST", "127.0.0.1");
    environment.put("QUORATE_HTTP_PORT", "0");
    environment.put("QUORATE_LEASE_NAMESPACE", "default");
    environment.putAll(overrides);
    return environment;
  }

  /** Waits for a matching request and returns the time of the first one's response. */
  Instant awaitRequest(String description, Predicate<RequestLog.Entry> filter) {
    BenchAwait.until(description, () -> !server.requestLog().entries(filter).isEmpty());
    return server.requestLog().entries(filter).getFirst().time();
  }

  private static boolean isOperator(RequestLog.Entry entry) {
    return entry.userAgent().equals("quorate");
  }

  /**
   * Matches the operator's status update, which is the last step of a reconciliation that changes
   * the status.
   */
  static Predicate<RequestLog.Entry> statusWrite(String namespace) {
    return e ->
        e.isSuccessfulWrite() && isOperator(e) && targets(e, "zookeeperclusters", namespace);
  }

  private static boolean targets(RequestLog.Entry entry, String resource, String namespace) {
    return entry.request().resource().equals(resource)
        && entry.request().namespace().equals(namespace);
  }

  @Override
  public void close() {
    client.close();
    server.close();
  }
}
