package dev.quorate.execute;

import dev.quorate.desired.object.Fingerprint;
import dev.quorate.execute.apply.Replacement;
import dev.quorate.execute.apply.Takeover;
import dev.quorate.model.Labels;
import dev.quorate.plan.Remedies;
import dev.quorate.plan.WriteResult;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Server-side apply with the operator's field manager, skipped when the live object already holds
 * everything that is wanted and nothing that was wanted before. An apply carries the version that
 * was read. The answer of the last comparison is kept per object, so that a pass at rest compares
 * fingerprints only.
 */
public final class ResourceApplier {
  private static final int UNPROCESSABLE = 422;

  private record Comparison(String resourceVersion, String wanted) {}

  /** Whether a live object holds all that is wanted, and nothing that we wanted before. */
  @FunctionalInterface
  public interface Holds {
    boolean test(HasMetadata live, HasMetadata desired);
  }

  private final Map<ObjectKey, Comparison> equal = new ConcurrentHashMap<>();
  private final String fieldManager;

  public ResourceApplier(String fieldManager) {
    this.fieldManager = fieldManager;
  }

  /** Sends the object when it differs from the live one; the caller handles the API's refusals. */
  WriteResult apply(
      HasMetadata desired, Optional<HasMetadata> found, KubernetesClient client, Holds holds) {
    var live = found.map(object -> isOfAnother(object) ? adopted(desired, object, client) : object);
    var key = ObjectKey.of(desired);
    String wanted = Fingerprint.of(client.getKubernetesSerialization().asJson(desired));
    if (live.isPresent() && isEqual(key, live.get(), desired, wanted, holds)) {
      return WriteResult.unchanged();
    }
    var answer = send(carrying(live, desired, client), live.isPresent(), client);
    var applied =
        new Takeover(client, fieldManager)
            .of(live.map(l -> l.getMetadata().getManagedFields()).orElse(List.of()), answer)
            .map(taken -> serverSideApply(carrying(Optional.of(taken), desired, client), client))
            .orElse(answer);
    // Whatever a comparison says of the answer, the server holds what was wanted now.
    equal.put(key, new Comparison(version(applied), wanted));
    return live.map(l -> version(l).equals(version(applied))).orElse(false)
        ? WriteResult.unchanged()
        : WriteResult.changed();
  }

  /** Only what is adopted comes here without our label. */
  private static boolean isOfAnother(HasMetadata live) {
    var labels = live.getMetadata().getLabels();
    return labels == null || !labels.containsKey(Labels.CLUSTER);
  }

  private HasMetadata adopted(HasMetadata desired, HasMetadata live, KubernetesClient client) {
    return new Replacement(client, fieldManager).of(desired, live);
  }

  private HasMetadata send(HasMetadata desired, boolean exists, KubernetesClient client) {
    try {
      return serverSideApply(desired, client);
    } catch (KubernetesClientException e) {
      // A policy answers with the same code, and must not be bypassed with a different request.
      if (e.getCode() != UNPROCESSABLE || Remedies.isFromPolicy(ApiAnswer.of(e))) {
        throw e;
      }
      if (!exists) {
        return serverSideApply(withoutAddress(desired, e), client);
      }
      var replaced = new Replacement(client, fieldManager).of(desired);
      return serverSideApply(carrying(Optional.of(replaced), desired, client), client);
    }
  }

  /** A Service that is made again gets another address when somebody has taken its former one. */
  private static HasMetadata withoutAddress(HasMetadata desired, KubernetesClientException e) {
    if (!(desired instanceof Service service) || service.getSpec().getClusterIP() == null) {
      throw e;
    }
    return new ServiceBuilder(service).editSpec().withClusterIP(null).endSpec().build();
  }

  private HasMetadata serverSideApply(HasMetadata desired, KubernetesClient client) {
    return client.resource(desired).fieldManager(fieldManager).forceConflicts().serverSideApply();
  }

  /**
   * The wanted object with the version that it was compared with. Were the cache old, an apply
   * would otherwise undo what has been written since, such as the record that the ensemble has
   * formed; so the API server refuses it.
   */
  private static HasMetadata carrying(
      Optional<HasMetadata> live, HasMetadata desired, KubernetesClient client) {
    if (live.isEmpty() || desired instanceof PodDisruptionBudget) {
      return desired;
    }
    HasMetadata copy = client.getKubernetesSerialization().clone(desired);
    copy.getMetadata().setResourceVersion(version(live.get()));
    return copy;
  }

  private boolean isEqual(
      ObjectKey key, HasMetadata live, HasMetadata desired, String wanted, Holds holds) {
    var comparison = new Comparison(version(live), wanted);
    if (comparison.equals(equal.get(key))) {
      return true;
    }
    boolean matches = holds.test(live, desired);
    if (matches) {
      equal.put(key, comparison);
    }
    return matches;
  }

  /** Drops what is remembered of a cluster that is gone. */
  public void gone(String namespace, String cluster) {
    equal.keySet().removeIf(k -> k.namespace().equals(namespace) && isNameOf(cluster, k.name()));
  }

  private static boolean isNameOf(String cluster, String name) {
    return name.equals(cluster) || name.startsWith(cluster + "-");
  }

  private static String version(HasMetadata object) {
    return object.getMetadata().getResourceVersion();
  }
}
