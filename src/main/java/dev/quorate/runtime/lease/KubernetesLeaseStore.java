package dev.quorate.runtime.lease;

import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseList;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A {@link LeaseStore} that is backed by a Kubernetes Lease ({@code coordination.k8s.io/v1}). */
public final class KubernetesLeaseStore implements LeaseStore {
  private final KubernetesClient client;
  private final String namespace;
  private final String name;
  private final RequestConfig requestConfig;
  private Optional<Lease> lastSeen = Optional.empty();

  public KubernetesLeaseStore(
      KubernetesClient client, String namespace, String name, LeaseSettings settings) {
    this.client = client;
    this.namespace = namespace;
    this.name = name;
    // The election has its own retries and cannot use a late response.
    requestConfig =
        new RequestConfigBuilder()
            .withRequestTimeout(Math.toIntExact(settings.requestTimeout().toMillis()))
            .withRequestRetryBackoffLimit(0)
            .build();
  }

  @Override
  public Optional<LeaseRecord> read() {
    lastSeen = call("read", leases -> Optional.ofNullable(leases.withName(name).get()));
    return lastSeen.map(KubernetesLeaseStore::parse);
  }

  @Override
  public boolean write(LeaseRecord lease) {
    try {
      lastSeen =
          lastSeen
              .map(old ->
                  call("update", leases -> leases.resource(updatedLease(old, lease)).update()))
              .or(() ->
                  Optional.of(call("create", leases -> leases.resource(newLease(lease)).create())));
      return true;
    } catch (UnavailableException e) {
      if (e.getCause() instanceof KubernetesClientException k && isConcurrentChange(k.getCode())) {
        return false;
      }
      throw e;
    }
  }

  private static boolean isConcurrentChange(int code) {
    return code == HttpURLConnection.HTTP_CONFLICT || code == HttpURLConnection.HTTP_NOT_FOUND;
  }

  private <T> T call(
      String verb,
      Function<NonNamespaceOperation<Lease, LeaseList, Resource<Lease>>, T> operation) {
    try {
      return client
          .adapt(NamespacedKubernetesClient.class)
          .withRequestConfig(requestConfig)
          .call(c -> operation.apply(c.leases().inNamespace(namespace)));
    } catch (KubernetesClientException e) {
      throw new UnavailableException(
          "cannot %s Lease %s/%s: %s".formatted(verb, namespace, name, describeFailure(e)), e);
    }
  }

  private static String describeFailure(KubernetesClientException e) {
    return e.getStatus() == null ? "no response from the Kubernetes API" : e.getMessage();
  }

  private Lease newLease(LeaseRecord lease) {
    return new LeaseBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(name)
        .withLabels(Map.of(Labels.NAME, "quorate"))
        .endMetadata()
        .withSpec(toSpec(lease))
        .build();
  }

  /** Keeps the existing metadata, including the resource version that was read. */
  private static Lease updatedLease(Lease old, LeaseRecord lease) {
    return new LeaseBuilder(old).withSpec(toSpec(lease)).build();
  }

  private static LeaseSpec toSpec(LeaseRecord lease) {
    var spec = new LeaseSpec();
    spec.setHolderIdentity(lease.holder().orElse(null));
    spec.setLeaseDurationSeconds(Math.toIntExact(lease.duration().toSeconds()));
    spec.setAcquireTime(lease.acquireTime().map(KubernetesLeaseStore::microTime).orElse(null));
    spec.setRenewTime(lease.renewTime().map(KubernetesLeaseStore::microTime).orElse(null));
    spec.setLeaseTransitions(lease.transitions());
    return spec;
  }

  private static ZonedDateTime microTime(Instant time) {
    return time.atZone(ZoneOffset.UTC);
  }

  private static LeaseRecord parse(Lease lease) {
    var spec = Optional.ofNullable(lease.getSpec()).orElseGet(LeaseSpec::new);
    return new LeaseRecord(
        Optional.ofNullable(spec.getHolderIdentity()).filter(h -> !h.isBlank()),
        Duration.ofSeconds(Optional.ofNullable(spec.getLeaseDurationSeconds()).orElse(0)),
        Optional.ofNullable(spec.getAcquireTime()).map(ZonedDateTime::toInstant),
        Optional.ofNullable(spec.getRenewTime()).map(ZonedDateTime::toInstant),
        Optional.ofNullable(spec.getLeaseTransitions()).orElse(0));
  }
}
