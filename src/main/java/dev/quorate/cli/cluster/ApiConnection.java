package dev.quorate.cli.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.LazyTypesModule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.kubeconfig.ApiAccess;
import dev.quorate.kubeconfig.ApiAccessException;
import dev.quorate.model.Sleeper;
import dev.quorate.zookeeper.session.Timeouts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;

/**
 * A client for the Kubernetes API that the kubeconfig selects, and the namespace that a command
 * works in.
 *
 * @param api the address of the API server, for error messages
 * @param sleeper pauses between two polls
 * @param options what the user has specified for this connection
 */
public record ApiConnection(
    KubernetesClient client, String namespace, String api, Sleeper sleeper, ClusterOptions options)
    implements AutoCloseable {
  private static final String DEFAULT_NAMESPACE = "default";
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final int REQUEST_TIMEOUT_MILLIS = 15_000;

  public static ApiConnection open(ClusterOptions options, CommandContext context) {
    var timeoutMillis = options.requestTimeout().map(timeout -> (int) timeout.toMillis());
    var access = findAccess(options, context);
    var identity =
        options.impersonatedUser().map(access.identity()::impersonating).orElse(access.identity());
    var config =
        new ConfigBuilder(access.config())
            .withConnectionTimeout(timeoutMillis.orElse(CONNECT_TIMEOUT_MILLIS))
            .withRequestTimeout(timeoutMillis.orElse(REQUEST_TIMEOUT_MILLIS))
            .withRequestRetryBackoffLimit(1)
            .withUserAgent("quorate-cli")
            .build();
    var client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withKubernetesSerialization(serialization())
            .withHttpClientFactory(new ClosingClientFactory())
            .withHttpClientBuilderConsumer(identity::addTo)
            .build();
    var namespace = options.namespace().or(() -> Optional.ofNullable(config.getNamespace()));
    return new ApiConnection(
        client,
        namespace.orElse(DEFAULT_NAMESPACE),
        ApiAccess.describeDestination(overrides(options), context.environment()),
        context.sleeper(),
        options);
  }

  /**
   * Returns the time limit for a request to a member, which {@code --request-timeout} can raise.
   */
  public Duration timeout(Duration usual) {
    return options.requestTimeout().filter(timeout -> timeout.compareTo(usual) > 0).orElse(usual);
  }

  /** Also raises the session timeout, from which ZooKeeper's client derives its own limits. */
  public Timeouts timeout(Timeouts usual) {
    return new Timeouts(
        timeout(usual.connect()), timeout(usual.session()), timeout(usual.request()));
  }

  private static ApiAccess.Overrides overrides(ClusterOptions options) {
    return new ApiAccess.Overrides(options.kubeconfig(), options.context());
  }

  private static ApiAccess findAccess(ClusterOptions options, CommandContext context) {
    options
        .kubeconfig()
        .filter(file -> !Files.isReadable(file))
        .ifPresent(file -> {
          throw new CommandException(
              "Cannot read the kubeconfig %s. Check that the file exists and is readable."
                  .formatted(file));
        });
    try {
      return ApiAccess.find(overrides(options), context.environment(), context.clock())
          .orElseThrow(() ->
              new CommandException(
                  "No kubeconfig found: %s, or use --kubeconfig FILE."
                      .formatted(ApiAccess.missingConfigHint(context.environment()))));
    } catch (ApiAccessException e) {
      throw new CommandException(e.getMessage());
    }
  }

  /**
   * Registers only the types that are needed. By default, the client searches for all resource
   * classes.
   */
  private static KubernetesSerialization serialization() {
    var serialization =
        new KubernetesSerialization(
            new ObjectMapper().registerModule(new LazyTypesModule()), false);
    serialization.registerKubernetesResource(ZookeeperCluster.class);
    serialization.registerKubernetesResource(Status.class);
    return serialization;
  }

  /** Describes a failed API request for the user. */
  public String explain(KubernetesClientException e) {
    return ApiErrorMessages.explain(e, api);
  }

  /** Describes a failed API request after the connection has been closed. */
  public static String explain(
      KubernetesClientException e, ClusterOptions options, CommandContext context) {
    return ApiErrorMessages.explain(
        e, ApiAccess.describeDestination(overrides(options), context.environment()));
  }

  public static String messageOf(KubernetesClientException e) {
    return e.getStatus() != null && e.getStatus().getMessage() != null
        ? e.getStatus().getMessage()
        : String.valueOf(e.getMessage());
  }

  /** Returns the resources of a type in the selected namespace. */
  public <T extends HasMetadata>
      NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>> resources(Class<T> type) {
    return client.resources(type).inNamespace(namespace);
  }

  /** Returns the pods in the selected namespace. */
  public NonNamespaceOperation<Pod, PodList, PodResource> pods() {
    return client.pods().inNamespace(namespace);
  }

  @Override
  public void close() {
    client.close();
  }
}
