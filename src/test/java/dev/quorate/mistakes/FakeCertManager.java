package dev.quorate.mistakes;

import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.ExternalCa;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Stands in for cert-manager with one ClusterIssuer, {@code company}. Like a strict Vault role, the
 * issuer demands a common name, an RSA key and fully qualified names.
 */
final class FakeCertManager
    implements ResourceEventHandler<GenericKubernetesResource>, AutoCloseable {
  private static final String CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: certificates.cert-manager.io}
      spec:
        group: cert-manager.io
        scope: Namespaced
        names: {kind: Certificate, listKind: CertificateList, plural: certificates, singular: certificate}
        versions:
          - name: v1
            served: true
            storage: true
            subresources: {status: {}}
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      """;
  static final ResourceDefinitionContext CERTIFICATES =
      new ResourceDefinitionContext.Builder()
          .withGroup("cert-manager.io")
          .withVersion("v1")
          .withKind("Certificate")
          .withPlural("certificates")
          .withNamespaced(true)
          .build();

  private static final Map<String, String> ISSUER =
      Map.of("name", "company", "kind", "ClusterIssuer", "group", "cert-manager.io");

  private final KubernetesClient client;
  private final ExternalCa ca;
  private final SharedIndexInformer<GenericKubernetesResource> informer;

  FakeCertManager(KubernetesClient client, ExternalCa ca) {
    this.client = client;
    this.ca = ca;
    client.resource(CRD).create();
    informer = client.genericKubernetesResources(CERTIFICATES).inAnyNamespace().inform(this);
  }

  @Override
  public void onAdd(GenericKubernetesResource certificate) {
    var objection = findObjection(certificate);
    if (objection.isEmpty()) {
      issue(certificate);
    }
    client
        .resource(certificate)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\", \"message\": \"%s\"}]}}"
                .formatted(objection.isEmpty() ? "True" : "False", objection.orElse("issued")));
  }

  @Override
  public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource certificate) {
    if (!before.<Object>get("spec").equals(certificate.get("spec"))) {
      onAdd(certificate);
    }
  }

  @Override
  public void onDelete(GenericKubernetesResource certificate, boolean isFinalStateUnknown) {
    // cert-manager keeps the Secret.
  }

  private static Optional<String> findObjection(GenericKubernetesResource certificate) {
    if (!ISSUER.equals(certificate.get("spec", "issuerRef"))) {
      return Optional.of("the issuer does not exist");
    }
    List<String> hosts = certificate.get("spec", "dnsNames");
    boolean isAllowed =
        "zk.example.com".equals(certificate.get("spec", "commonName"))
            && "RSA".equals(certificate.get("spec", "privateKey", "algorithm"))
            && hosts.stream().allMatch(host -> host.matches(".*\\.(cluster\\.local|example\\..*)"));
    return isAllowed ? Optional.empty() : Optional.of("the issuer does not allow this request");
  }

  private void issue(GenericKubernetesResource certificate) {
    List<String> hosts = certificate.get("spec", "dnsNames");
    Map<String, String> labels = certificate.get("spec", "secretTemplate", "labels");
    try {
      var secret =
          new SecretBuilder()
              .withNewMetadata()
              .withNamespace(certificate.getMetadata().getNamespace())
              .withName(certificate.get("spec", "secretName"))
              .withLabels(labels)
              .endMetadata()
              .withData(SecretData.encode(ca.issueSecret(new TreeSet<>(hosts))))
              .build();
      client.resource(secret).fieldManager("cert-manager").forceConflicts().serverSideApply();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    informer.close();
  }
}
