package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.ClientFacingCertificate;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.certificate.ExternalServerCertificate;
import dev.quorate.ensemble.certificate.LockoutCheck;
import dev.quorate.ensemble.certificate.Pkcs12Stores;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.plan.ExternalCertificateCheck;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Issues certificates and writes the TLS Secrets in an order that is safe against crashes. The CA
 * Secret is first, so that the next attempt signs with the same keys. The members' Secret is last
 * and always rewritten, so an interrupted attempt is repeated. Only {@code spec.tls} needs the
 * client Secret.
 *
 * @param cachedSecret looks up a Secret by name, as this reconciliation observed it
 */
record CertificateWriter(
    Ensemble ensemble,
    Function<String, Optional<HasMetadata>> cachedSecret,
    KubernetesClient client) {

  /** An operation that needs the CA keys. */
  interface SigningOperation {
    /**
     * Performs the operation.
     *
     * @throws GeneralSecurityException if the CA keys cannot be read
     */
    void write(CertificateWriter writer, Instant now) throws GeneralSecurityException;
  }

  WriteResult write(SigningOperation operation, Instant now) {
    try {
      operation.write(this, now);
      return WriteResult.changed();
    } catch (GeneralSecurityException e) {
      return new WriteResult.Failed(
          Reason.CERTIFICATES_LOST,
          "cannot use the CA Secret %s (%s); %s"
              .formatted(
                  ensemble.names().caSecret(),
                  e.getMessage(),
                  ensemble.tls().isPresent()
                      ? "restore it from a backup that is newer than the last CA rotation"
                      : "delete it, and the operator creates new CAs"));
    }
  }

  void createCertificates(Instant now) throws GeneralSecurityException {
    var caSecret =
        Optional.<HasMetadata>ofNullable(
            client.resource(CertificateSecrets.caSecret(ensemble, Map.of())).get());
    if (caSecret.isEmpty() && cachedSecret.apply(ensemble.names().caSecret()).isPresent()) {
      throw new GeneralSecurityException("the Secret was just deleted");
    }
    var previous = cachedData(ensemble.names().tlsSecret());
    if (caSecret.isEmpty() && !previous.isEmpty()) {
      replaceLostCas(now);
    } else {
      issueCertificates(caSecret, previous, now);
    }
  }

  private void issueCertificates(
      Optional<HasMetadata> caSecret, Map<String, String> previous, Instant now)
      throws GeneralSecurityException {
    var stored = loadOrCreateSigningKeys(caSecret, now);
    var signing = ensemble.tls().isPresent() ? stored.publishToClients(now) : stored;
    if (!previous.isEmpty() && lacksTrustStore()) {
      // A new member certificate would cancel a request for the next step of a CA rotation.
      writeClientSecret(signing, previous.getOrDefault(ResourceKeys.SERVER_CA, ""), now);
      return;
    }
    var serverKeys = serverKeys(previous, signing.origin().since(), now);
    var memberEntries = memberEntries(signing, serverKeys, previous, now);
    var serverCas = serverKeys.map(ClientFacingCertificate::additionalCaPem).orElse("");
    writeClientSecret(signing, serverCas, now);
    if (signing.lacksPublicationTime()) {
      var since =
          haveSameCas(memberEntries, previous)
              ? earlierPublicationTime(memberCertificate(previous), now)
              : now;
      signing = signing.withStepPublishedAt(since.truncatedTo(ChronoUnit.SECONDS));
    }
    if (!signing.equals(stored)) {
      replaceCas(caSecret.orElseThrow(), signing);
    }
    new ObjectWriter(client).apply(CertificateSecrets.membersSecret(ensemble, memberEntries));
  }

  private Map<String, String> memberEntries(
      EnsembleCas signing,
      Optional<ClientFacingCertificate> serverKeys,
      Map<String, String> previous,
      Instant now)
      throws GeneralSecurityException {
    var member = memberCertificate(previous);
    var hosts = CertificateHostNames.forMembers(ensemble, member.dnsNames());
    var entries = new TreeMap<>(issueForMembers(signing, hosts, now));
    if (serverKeys.isPresent()) {
      // A request for a CA rotation must be newer than the member certificate, so a renewal keeps
      // it.
      if (serverKeys.get().isRenewalOf(previous)
          && now.isBefore(member.renewalTime())
          && member.dnsNames().equals(hosts)
          && signing.toFacts().hasIntendedLifetime(member, ensemble)
          && haveSameCas(entries, previous)) {
        entries.replaceAll(previous::getOrDefault);
      }
      entries.putAll(serverKeys.get().toSecretData(entries));
    }
    return entries;
  }

  private static boolean haveSameCas(Map<String, String> entries, Map<String, String> previous) {
    return entries.get(ResourceKeys.MEMBERS_CA).equals(previous.get(ResourceKeys.MEMBERS_CA));
  }

  private static CertificateFacts memberCertificate(Map<String, String> entries) {
    return CertificateReader.read(entries.getOrDefault(ResourceKeys.MEMBER_PEM, ""));
  }

  /**
   * The CA Secret comes last, so that an interrupted attempt leaves it missing, and is repeated.
   */
  private void replaceLostCas(Instant now) {
    var cas = EnsembleCas.createForMembers(now);
    var entries = issueForMembers(cas, CertificateHostNames.all(ensemble), now);
    new ObjectWriter(client).apply(CertificateSecrets.membersSecret(ensemble, entries));
    client.resource(CertificateSecrets.caSecret(ensemble, cas.toSecretData())).create();
  }

  private Map<String, String> issueForMembers(
      EnsembleCas cas, SortedSet<String> hosts, Instant now) {
    return ensemble.tls().isPresent()
        ? cas.issueForMembers(hosts, now)
        : cas.issueUntilCaExpires(hosts, now);
  }

  /** Earlier releases recorded no time for a rotation step, and counted from this certificate. */
  private static Instant earlierPublicationTime(CertificateFacts member, Instant now) {
    return member.equals(CertificateFacts.UNREADABLE) ? now : member.createdAt();
  }

  /** Earlier releases wrote the trust store only if two CAs had the same name. */
  private boolean lacksTrustStore() {
    var current = data(clientSecret());
    return !current.isEmpty() && !current.containsKey(ResourceKeys.TRUST_STORE);
  }

  private void writeClientSecret(EnsembleCas signing, String serverCas, Instant now)
      throws GeneralSecurityException {
    if (ensemble.tls().isEmpty()) {
      return;
    }
    var current = data(clientSecret());
    var texts = signing.issueForClient("client", SecretData.decodeAll(current), serverCas, now);
    var clientSecret = CertificateSecrets.clientSecret(ensemble, texts);
    var store = Pkcs12Stores.createPasswordlessTrustStore(texts.get(ResourceKeys.MEMBERS_CA));
    clientSecret.getData().put(ResourceKeys.TRUST_STORE, Base64.getEncoder().encodeToString(store));
    // Skip an unchanged Secret. Otherwise an operator that crashes after every write would never
    // reach the next one.
    if (!clientSecret.getData().equals(current)) {
      new ObjectWriter(client).apply(clientSecret);
    }
  }

  /**
   * Creates new keys only if none existed, because running members would not trust a certificate
   * from a new CA.
   *
   * @param found the CA Secret from the API server, because cached keys may no longer be trusted
   */
  private EnsembleCas loadOrCreateSigningKeys(Optional<HasMetadata> found, Instant now)
      throws GeneralSecurityException {
    if (found.isPresent()) {
      return LockoutCheck.readCas(
          decodedData(found),
          cachedData(ensemble.names().tlsSecret()),
          decodedData(clientSecret()));
    }
    var created =
        ensemble.tls().isPresent() ? EnsembleCas.create(now) : EnsembleCas.createForMembers(now);
    client.resource(CertificateSecrets.caSecret(ensemble, created.toSecretData())).create();
    return created;
  }

  /**
   * Performs the next step of a CA rotation. The write fails if the Secret has changed since it was
   * observed.
   */
  void advanceCaRotation(Instant now) throws GeneralSecurityException {
    var cached = cachedSecret.apply(ensemble.names().caSecret());
    var next = EnsembleCas.read(decodedData(cached)).advanceRotation(now);
    replaceCas(cached.orElseThrow(), next);
  }

  private void replaceCas(HasMetadata observed, EnsembleCas cas) {
    var secret = CertificateSecrets.caSecret(ensemble, cas.toSecretData());
    secret.getMetadata().setResourceVersion(observed.getMetadata().getResourceVersion());
    new ObjectWriter(client).apply(secret);
  }

  /**
   * Returns the certificate for clients, if it differs from the one that members present to each
   * other.
   */
  private Optional<ClientFacingCertificate> serverKeys(
      Map<String, String> previous, Instant caCreatedAt, Instant now)
      throws GeneralSecurityException {
    var tls = ensemble.tls();
    var source = tls.flatMap(TlsSettings::certificate).map(found -> cachedData(found.secret()));
    if (source.isEmpty() && !previous.containsKey(ResourceKeys.SERVER_PEM)) {
      return Optional.empty();
    }
    // While TLS is being disabled, clients still need the current certificate.
    if (source.isEmpty() && tls.isPresent()) {
      return Optional.of(ClientFacingCertificate.withoutExternal(previous));
    }
    var external = source.flatMap(data -> readExternalCertificate(data, previous, now));
    return Optional.of(
        external.isPresent()
            ? ClientFacingCertificate.withExternal(
                previous, ensemble, external.get(), caCreatedAt, now)
            : ClientFacingCertificate.withCurrent(previous, now));
  }

  /** An invalid certificate is ignored here; the planner has already reported the problem. */
  private Optional<ExternalServerCertificate> readExternalCertificate(
      Map<String, String> texts, Map<String, String> previous, Instant now) {
    var member = memberCertificate(previous);
    var check =
        new ExternalCertificateCheck(
            ensemble, member, CertificateReader.readPresented(previous), now);
    try {
      var certificate = LockoutCheck.readServerCertificate(texts, previous, now);
      var offered =
          new ExternalCertificate.Usable(
              certificate.facts(), certificate.assessClientTrust(previous, now));
      return Optional.of(certificate).filter(_ -> check.findMissingHost(offered).isEmpty());
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  private Optional<HasMetadata> clientSecret() {
    return ensemble.tls().flatMap(_ -> cachedSecret.apply(ensemble.names().clientTlsSecret()));
  }

  private Map<String, String> cachedData(String secret) {
    return decodedData(cachedSecret.apply(secret));
  }

  private static Map<String, String> decodedData(Optional<HasMetadata> secret) {
    return SecretData.decodeAll(data(secret));
  }

  private static Map<String, String> data(Optional<HasMetadata> secret) {
    return secret.map(found -> ((Secret) found).getData()).orElseGet(Map::of);
  }
}
