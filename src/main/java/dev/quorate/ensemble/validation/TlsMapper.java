package dev.quorate.ensemble.validation;

import dev.quorate.api.CertificateRequestSpec;
import dev.quorate.api.CertificateSpec;
import dev.quorate.api.IssuerSpec;
import dev.quorate.api.KeyAlgorithm;
import dev.quorate.api.TlsClients;
import dev.quorate.api.TlsMetrics;
import dev.quorate.api.TlsSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.CertificateSource.Issuer;
import dev.quorate.model.spec.CertificateSource.RequestOptions;
import dev.quorate.model.spec.TlsSettings;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Converts the TLS section and the TLS annotations of a {@code ZookeeperCluster} to {@link
 * TlsSettings}. Invalid values are skipped.
 */
public final class TlsMapper {
  private TlsMapper() {}

  /** Also works for a resource that failed validation, because its members keep running. */
  public static Optional<TlsSettings> fromCluster(
      ZookeeperCluster cluster, ResourceNames resourceNames) {
    var spec = cluster.getSpec();
    return spec == null || spec.tls() == null
        ? Optional.empty()
        : Optional.of(toTls(spec.tls(), cluster.getMetadata(), resourceNames));
  }

  static TlsSettings toTls(TlsSpec spec, ObjectMeta metadata, ResourceNames resourceNames) {
    var hosts = new TreeSet<String>();
    SpecValues.listOrEmpty(spec.names())
        .forEach(name -> HostName.normalize(name).ifPresent(hosts::add));
    var annotations = SpecValues.sortedMapOrEmpty(metadata.getAnnotations());
    return new TlsSettings(
        spec.clients() == TlsClients.REQUIRED,
        hosts,
        Optional.ofNullable(spec.certificate())
            .flatMap(certificate -> certificateSource(certificate, resourceNames)),
        "true".equals(annotations.get(Labels.REFUSE_PLAINTEXT)),
        SpecValues.orDefault(spec.metrics(), TlsMetrics.PLAINTEXT));
  }

  private static Optional<CertificateSource> certificateSource(
      CertificateSpec spec, ResourceNames resourceNames) {
    if (spec.secretName() != null) {
      return Optional.of(new CertificateSource(spec.secretName(), Optional.empty()));
    }
    var issuer = Optional.ofNullable(spec.issuerRef()).map(ref -> issuer(ref, spec.request()));
    return issuer.map(_ -> new CertificateSource(resourceNames.serverCertificate(), issuer));
  }

  private static Issuer issuer(IssuerSpec spec, CertificateRequestSpec request) {
    return new Issuer(
        SpecValues.orDefault(spec.name(), ""),
        SpecValues.orDefault(spec.kind(), "Issuer"),
        SpecValues.orDefault(spec.group(), CertificateSource.CERT_MANAGER_GROUP),
        request == null ? RequestOptions.DEFAULT : requestOptions(request));
  }

  private static RequestOptions requestOptions(CertificateRequestSpec spec) {
    return new RequestOptions(
        Optional.ofNullable(spec.commonName()).map(String::strip).filter(name -> !name.isEmpty()),
        SpecValues.orDefault(spec.keyAlgorithm(), KeyAlgorithm.ECDSA).name(),
        SpecValues.orDefault(spec.shortNames(), true));
  }
}
