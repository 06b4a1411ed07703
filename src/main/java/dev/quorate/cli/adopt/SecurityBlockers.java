package dev.quorate.cli.adopt;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.adopt.manifest.AdoptionManifest;
import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.ensemble.certificate.ExternalServerCertificate;
import dev.quorate.ensemble.certificate.MemberCredentials;
import dev.quorate.ensemble.validation.AuthMapper;
import dev.quorate.migration.carryover.TakeoverBlockers;
import dev.quorate.model.kubernetes.SecretData;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the authentication and TLS settings of a source, with which its servers could not
 * communicate with members, or its clients could not use them.
 */
final class SecurityBlockers {
  private static final String OPEN_ACLS =
      "ACLs remain when SASL is disabled, and clients then get NoAuth. Enable SASL temporarily, log in, and replace all sasl entries with setAcl";

  private SecurityBlockers() {}

  static List<String> of(SourceEnsemble source, AdoptionMode mode) {
    var settings = source.settings();
    List<String> blockers = new ArrayList<>(TakeoverBlockers.inSettings(settings));
    if (settings.tlsClientPort().isPresent()
        && settings.find("clientPort").isEmpty()
        && source.servingMembers().findAny().isEmpty()) {
      blockers.add(
          "The source has no plaintext port, which the operator needs until the adoption is finished. Set clientPort=2181 on the"
              + " source, and set spec.tls.clients to Required after the adoption.");
    }
    if (!mode.inPlace() && !settings.securityKeys().isEmpty()) {
      blockers.add(
          ("The source uses SASL or TLS (%s), so it can only be adopted in place (docs/how-to/migrate.md#adopt-with-sasl-or-tls). If that is not"
                  + " possible, disable both on the source, or import its data offline (docs/how-to/migrate.md#migrate-offline).")
              .formatted(String.join(", ", settings.securityKeys())));
    } else if (!source.credentials().problems().isEmpty()) {
      blockers.addAll(source.credentials().problems());
    } else if (!source.credentials().hasSasl()) {
      findSaslAcls(source).ifPresent(blockers::add);
    }
    return blockers;
  }

  private static Optional<String> findSaslAcls(SourceEnsemble source) {
    var withSasl = new ArrayList<>(source.acls().withSasl());
    // Bitnami's image restricts this znode to its SASL users at the first start.
    if (source.installer() == SourceInstaller.BITNAMI && source.acls().denied().contains("/")) {
      withSasl.add("/");
    }
    return Optional.of(
            "The ACLs of %s require SASL. %s.".formatted(String.join(", ", withSasl), OPEN_ACLS))
        .filter(_ -> !withSasl.isEmpty());
  }

  /** Applies the operator's checks to the Secrets that {@code adopt start} would create. */
  static List<String> ofSecrets(SourceEnsemble source, AdoptionManifest manifest, Instant now) {
    ZookeeperCluster cluster = manifest.resource();
    var problems =
        MemberCredentials.findRejections(
            AuthMapper.toAuth(cluster.getSpec(), cluster.getMetadata()),
            name -> Optional.ofNullable(manifest.credentials().secrets().get(name)),
            now);
    return Stream.concat(problems.stream(), checkServerCertificate(source, now).stream())
        .map(problem ->
            "The operator would reject the copy of the source's credentials: %s. Correct that on the source first."
                .formatted(problem))
        .toList();
  }

  private static Optional<String> checkServerCertificate(SourceEnsemble source, Instant now) {
    var data = source.credentials().serverCertificate();
    try {
      if (data.isPresent()) {
        var _ = ExternalServerCertificate.read(SecretData.decodeAll(data.get()), now);
      }
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      return Optional.of("spec.tls.certificate, from ssl.keyStore.location: " + e.getMessage());
    }
  }
}
