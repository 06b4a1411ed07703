package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.execute.apply.FieldOwnershipTakeover;
import dev.quorate.ensemble.execute.apply.ListAndSelectorReplacer;
import dev.quorate.ensemble.plan.AdmissionRemedies;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.write.ApiRejection;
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
 * Applies objects with server-side apply and the operator's field manager. It skips the request if
 * the live object has all desired fields and none that are no longer desired, and otherwise sends
 * the resource version that was read. The last match is cached per object, so that a reconciliation
 * in steady state compares only hashes.
 */
public final class ResourceApplier {
  private record Comparison(String resourceVersion, String desiredHash) {}

  /**
   * Decides whether a live object has all desired fields, and none that the operator applied
   * earlier and no longer wants.
   */
  @FunctionalInterface
  public interface Matcher {
    boolean matches(HasMetadata live, HasMetadata desired);
  }

  private final Map<ObjectKey, Comparison> lastMatches = new ConcurrentHashMap<>();
  private final String fieldManager;

  public ResourceApplier(String fieldManager) {
    this.fieldManager = fieldManager;
  }

  /**
   * Applies the object if it differs from the live one. The caller handles rejections by the API
   * server.
   */
  WriteResult apply(
      HasMetadata desired, Optional<HasMetadata> cached, KubernetesClient client, Matcher matcher) {
    var live = cached.map(object -> isUnmanaged(object) ? adopt(desired, object, client) : object);
    var key = ObjectKey.of(desired);
    String desiredHash = Fingerprint.of(client.getKubernetesSerialization().asJson(desired));
    if (live.isPresent() && isUpToDate(key, live.get(), desired, desiredHash, matcher)) {
      return WriteResult.unchanged();
    }
    var response = send(withResourceVersion(live, desired, client), live.isPresent(), client);
    var applied =
        new FieldOwnershipTakeover(client, fieldManager)
            .takeOver(live.map(l -> l.getMetadata().getManagedFields()).orElse(List.of()), response)
            .map(takenOver ->
                serverSideApply(
                    withResourceVersion(Optional.of(takenOver), desired, client), client))
            .orElse(response);
    // The server has the desired state after the apply, even if a comparison with the response
    // would find a difference.
    lastMatches.put(key, new Comparison(resourceVersionOf(applied), desiredHash));
    return live.map(l -> resourceVersionOf(l).equals(resourceVersionOf(applied))).orElse(false)
        ? WriteResult.unchanged()
        : WriteResult.changed();
  }

  /** Only an object that is being adopted reaches this class without the cluster label. */
  private static boolean isUnmanaged(HasMetadata live) {
    var labels = live.getMetadata().getLabels();
    return labels == null || !labels.containsKey(Labels.CLUSTER);
  }

  private HasMetadata adopt(HasMetadata desired, HasMetadata live, KubernetesClient client) {
    return new ListAndSelectorReplacer(client, fieldManager).replace(desired, live);
  }

  private HasMetadata send(HasMetadata desired, boolean exists, KubernetesClient client) {
    try {
      return serverSideApply(desired, client);
    } catch (KubernetesClientException e) {
      // An admission policy rejects with the same status code, and must not be bypassed with a
      // different request.
      if (e.getCode() != ApiRejection.INVALID
          || AdmissionRemedies.isPolicyDenial(ApiRejection.message(e))) {
        throw e;
      }
      if (!exists) {
        return serverSideApply(withoutClusterIp(desired, e), client);
      }
      var replaced = new ListAndSelectorReplacer(client, fieldManager).replace(desired);
      return serverSideApply(withResourceVersion(Optional.of(replaced), desired, client), client);
    }
  }

  /** A recreated Service gets a new cluster IP if its previous one has been taken. */
  private static HasMetadata withoutClusterIp(HasMetadata desired, KubernetesClientException e) {
    if (!(desired instanceof Service service) || service.getSpec().getClusterIP() == null) {
      throw e;
    }
    return new ServiceBuilder(service).editSpec().withClusterIP(null).endSpec().build();
  }

  private HasMetadata serverSideApply(HasMetadata desired, KubernetesClient client) {
    return client.resource(desired).fieldManager(fieldManager).forceConflicts().serverSideApply();
  }

  /**
   * Returns the desired object with the resource version that it was compared with, so that the API
   * server rejects the apply if the cache was stale. The apply could otherwise undo a newer write,
   * such as the record that the ensemble has formed.
   */
  private static HasMetadata withResourceVersion(
      Optional<HasMetadata> live, HasMetadata desired, KubernetesClient client) {
    if (live.isEmpty() || desired instanceof PodDisruptionBudget) {
      return desired;
    }
    HasMetadata copy = client.getKubernetesSerialization().clone(desired);
    copy.getMetadata().setResourceVersion(resourceVersionOf(live.get()));
    return copy;
  }

  private boolean isUpToDate(
      ObjectKey key, HasMetadata live, HasMetadata desired, String desiredHash, Matcher matcher) {
    var comparison = new Comparison(resourceVersionOf(live), desiredHash);
    if (comparison.equals(lastMatches.get(key))) {
      return true;
    }
    boolean upToDate = matcher.matches(live, desired);
    if (upToDate) {
      lastMatches.put(key, comparison);
    }
    return upToDate;
  }

  /** Removes the cached comparisons of a deleted cluster. */
  public void forgetCluster(String namespace, String cluster) {
    lastMatches
        .keySet()
        .removeIf(k -> k.namespace().equals(namespace) && isNameOf(cluster, k.name()));
  }

  private static boolean isNameOf(String cluster, String name) {
    return name.equals(cluster) || name.startsWith(cluster + "-");
  }

  private static String resourceVersionOf(HasMetadata object) {
    return object.getMetadata().getResourceVersion();
  }

  /** Identifies a Kubernetes object by namespace, kind and name. */
  private record ObjectKey(String namespace, String kind, String name) {
    static ObjectKey of(HasMetadata object) {
      return new ObjectKey(
          object.getMetadata().getNamespace(), object.getKind(), object.getMetadata().getName());
    }
  }
}
