package dev.quorate.mistakes;

import dev.quorate.local.LocalCluster;
import dev.quorate.local.api.request.ApiRequest;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.regex.Pattern;

/**
 * Imitates the admission plugins and the provisioner that the local cluster lacks, for the wrong
 * values in the table.
 */
final class Policies {
  private Policies() {}

  static void install(LocalCluster local) {
    forbid(
        local,
        "create",
        "pods",
        "\"serviceAccountName\":\"zookeper\"",
        "error looking up service account: serviceaccount \"zookeper\" not found");
    forbid(
        local,
        "create",
        "pods",
        "\"priorityClassName\":\"hihg\"",
        "no PriorityClass with name hihg was found");
    forbid(
        local,
        "create",
        "pods",
        "\"runAsUser\":0\\b",
        "violates PodSecurity \"restricted:latest\": runAsUser=0 (pod must not set runAsUser=0)");
    forbid(
        local,
        "create",
        "pods",
        "\"memory\":\"(64Gi|65536Mi)\"",
        "exceeded quota: team, requested: limits.memory=64Gi, limited: limits.memory=16Gi");
    // The local cluster enforces the sandbox's storage quota only for new PVCs.
    forbid(
        local,
        "update|patch|apply",
        "persistentvolumeclaims",
        "\"storage\":\"100Gi\"",
        "exceeded quota: team, requested: requests.storage=100Gi, limited: requests.storage=50Gi");
    local
        .api()
        .faultInjector()
        .inject(
            request -> provisionsMissingAttributesClass(local, request),
            new Fault.Reject(404, "NotFound", "volumeattributesclass \"glod\" not found"));
  }

  private static void forbid(
      LocalCluster local, String verbs, String resource, String regex, String cause) {
    var pattern = Pattern.compile(regex);
    local
        .api()
        .faultInjector()
        .inject(
            request ->
                request.verb().matches(verbs)
                    && request.resource().equals(resource)
                    && pattern.matcher(request.http().body()).find(),
            new Fault.Reject(403, "Forbidden", resource + " is forbidden: " + cause));
  }

  private static boolean provisionsMissingAttributesClass(LocalCluster local, ApiRequest request) {
    if (!request.verb().equals("create") || !request.resource().equals("persistentvolumes")) {
      return false;
    }
    var client = local.client();
    var claim =
        client
            .getKubernetesSerialization()
            .unmarshal(request.http().body(), PersistentVolume.class)
            .getSpec()
            .getClaimRef();
    var pvc =
        client
            .persistentVolumeClaims()
            .inNamespace(claim.getNamespace())
            .withName(claim.getName())
            .get();
    return pvc != null && "glod".equals(pvc.getSpec().getVolumeAttributesClassName());
  }
}
