package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Stops Flux and Argo CD from deleting a CRD, and with it every resource of its kind. The admission
 * policies cannot do that, because they are usually pruned together with the CRDs.
 */
final class PruneProtection {
  private PruneProtection() {}

  static ObjectNode addTo(ObjectNode crd) {
    crd.withObject("/metadata/annotations")
        .put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
        .put("kustomize.toolkit.fluxcd.io/prune", "disabled");
    return crd;
  }
}
