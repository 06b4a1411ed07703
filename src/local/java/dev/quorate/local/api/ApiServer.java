package dev.quorate.local.api;

import dev.quorate.kubeconfig.ApiAccess;
import dev.quorate.kubeconfig.AuthenticationInterceptor;
import dev.quorate.local.api.gc.GarbageCollector;
import dev.quorate.local.api.http.HttpListener;
import dev.quorate.local.api.rest.ApiHandler;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.local.api.rest.RequestLog;
import dev.quorate.local.api.rest.ResourceHandler;
import dev.quorate.local.api.store.ResourceStore;
import dev.quorate.local.api.subresource.PodRuntime;
import dev.quorate.local.api.types.ResourceTypeRegistry;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An in-process Kubernetes API server for tests and the quickstart. It serves plain HTTP on
 * 127.0.0.1, without authentication or authorization. It also records requests in an audit log and
 * can inject faults.
 */
public final class ApiServer implements AutoCloseable {
  private final HttpListener listener;
  private final GarbageCollector garbageCollector;
  private final ResourceHandler resources;
  private final RequestLog requestLog = new RequestLog();
  private final FaultInjector faultInjector = new FaultInjector();
  private final AtomicReference<PodRuntime> podRuntime =
      new AtomicReference<>((namespace, pod, container, previous) -> Optional.empty());

  private ApiServer(int port) throws IOException {
    var resourceStore = new ResourceStore();
    var types = new ResourceTypeRegistry();
    resourceStore.addListener(types::onChange);
    this.garbageCollector = GarbageCollector.start(resourceStore, types);
    this.resources = new ResourceHandler(resourceStore, types, podRuntime);
    for (String namespace : List.of("default", "kube-node-lease", "kube-public", "kube-system")) {
      resources.bootstrap("v1", "Namespace", "", namespace);
    }
    var handler = new ApiHandler(types, resources, requestLog, faultInjector);
    this.listener = HttpListener.start(port, handler);
  }

  /** Starts on a free port. */
  public static ApiServer start() {
    return start(0);
  }

  /**
   * Starts a server that contains only the built-in namespaces, such as default and kube-system.
   */
  public static ApiServer start(int port) {
    try {
      return new ApiServer(port);
    } catch (IOException e) {
      throw new UncheckedIOException("no API server on port " + port, e);
    }
  }

  /** Returns the URL that the server listens on. */
  public String url() {
    return "http://127.0.0.1:" + listener.port();
  }

  /** Returns a client configuration whose namespace is {@code default}. */
  public Config config() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl(url())
        .withNamespace("default")
        .withRequestRetryBackoffLimit(0)
        // Creating the first CRD with many CEL rules takes seconds on a busy machine.
        .withRequestTimeout(60_000)
        .build();
  }

  /** Returns the connection settings for an operator that runs in this process. */
  public ApiAccess access() {
    return new ApiAccess(config(), AuthenticationInterceptor.anonymous());
  }

  /** Creates a client, which the caller must close. */
  public KubernetesClient client() {
    return new KubernetesClientBuilder().withConfig(config()).build();
  }

  /** Returns the log of the requests that the server has received. */
  public RequestLog requestLog() {
    return requestLog;
  }

  /** Returns the injector that makes selected requests fail. */
  public FaultInjector faultInjector() {
    return faultInjector;
  }

  /** Sets the runtime that provides container logs and runs commands in containers. */
  public void setPodRuntime(PodRuntime runtime) {
    podRuntime.set(runtime);
  }

  /** Stops the garbage collector, so that a terminating namespace keeps its objects. */
  public void stopGarbageCollector() throws InterruptedException {
    garbageCollector.stop();
  }

  /** Closes all watch connections, as a restart of the server does. */
  public void dropWatches() {
    listener.dropStreams();
  }

  /**
   * Discards the change history, so that a watch that resumes from an older revision gets 410 Gone.
   */
  public void compact() {
    resources.compact();
  }

  /** Returns the content of a kubeconfig file for this server. */
  public String kubeconfig() {
    return """
    apiVersion: v1
    kind: Config
    clusters:
    - name: quorate-local
      cluster:
        server: %s
    users:
    - name: quorate-local
      user: {}
    contexts:
    - name: quorate-local
      context:
        cluster: quorate-local
        user: quorate-local
        namespace: default
    current-context: quorate-local
    """
        .formatted(url());
  }

  /** Writes the kubeconfig to a file and returns the file. */
  public Path kubeconfig(Path file) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      return Files.writeString(file, kubeconfig());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    garbageCollector.close();
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
