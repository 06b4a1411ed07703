package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.CertificateSource.Issuer;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the cert-manager {@code Certificate} resource for the server certificate, which covers all
 * host names of the members. cert-manager writes the result to a Secret that the operator watches.
 */
public final class CertManagerCertificate {
  private CertManagerCertificate() {}

  public static GenericKubernetesResource of(Ensemble ensemble, Issuer issuer) {
    var resourceNames = ensemble.names();
    var certificate = new GenericKubernetesResource();
    certificate.setApiVersion(CertificateSource.CERT_MANAGER_GROUP + "/v1");
    certificate.setKind("Certificate");
    certificate.setMetadata(ObjectMetadata.of(ensemble, resourceNames.serverCertificate()));
    certificate.setAdditionalProperty("spec", spec(ensemble, resourceNames, issuer));
    return certificate;
  }

  private static Map<String, Object> secretTemplate(Ensemble ensemble) {
    var common = ensemble.commonMetadata();
    var template = new TreeMap<String, Object>();
    template.put("labels", common.labelsWith(Labels.commonLabels(ensemble.names().cluster())));
    if (!common.annotations().isEmpty()) {
      template.put("annotations", common.annotations());
    }
    return template;
  }

  private static Map<String, Object> spec(
      Ensemble ensemble, ResourceNames resourceNames, Issuer issuer) {
    var options = issuer.request();
    var hosts =
        options.shortNames()
            ? CertificateHostNames.all(ensemble)
            : CertificateHostNames.fullyQualified(ensemble);
    var spec = new TreeMap<String, Object>();
    spec.put("secretName", resourceNames.serverCertificate());
    spec.put("secretTemplate", secretTemplate(ensemble));
    options.commonName().ifPresent(name -> spec.put("commonName", name));
    spec.put("dnsNames", hosts.stream().filter(host -> !HostName.isIpAddress(host)).toList());
    spec.put("ipAddresses", hosts.stream().filter(HostName::isIpAddress).toList());
    spec.put("usages", List.of("server auth"));
    spec.put(
        "privateKey",
        Map.of(
            "algorithm", options.keyAlgorithm(), "encoding", "PKCS8", "rotationPolicy", "Always"));
    spec.put(
        "issuerRef", Map.of("name", issuer.name(), "kind", issuer.kind(), "group", issuer.group()));
    return spec;
  }
}
