package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The CAs in an ensemble's CA Secret, which issue the certificates of members, the operator and
 * applications. A CA rotation has three steps: trust the next CAs, sign with them, and drop the
 * previous CAs once their certificates are no longer presented. It ends when every member has
 * loaded the third step.
 *
 * @param current the CAs that sign new certificates
 * @param next the CAs that will sign next and are already trusted
 * @param previous the CAs that signed before and are still trusted
 * @param origin how the first CAs came about; a rotation keeps this
 * @param stepPublishedAt when applications got the current step, from which its grace period counts
 * @param removedClientCa the name of the dropped client CA, while members may still trust it
 */
public record EnsembleCas(
    CaPair current,
    Optional<CaPair> next,
    Optional<CaPair> previous,
    Origin origin,
    Optional<Instant> stepPublishedAt,
    Optional<String> removedClientCa) {
  private static final String NEXT_PREFIX = "next-";
  private static final String FORMER_PREFIX = "former-";
  private static final String FIRST_CREATED_AT = "first-created-at";

  /**
   * The validity of certificates that the operator renews automatically. Application certificates
   * last longer, because renewing them requires a restart.
   */
  private static final Duration MANAGED_CERTIFICATE_VALIDITY = Duration.ofDays(365);

  private static final SortedSet<String> NO_HOSTS = Collections.emptySortedSet();

  /**
   * The beginning of a series of CAs.
   *
   * @param since when clients first got a CA or, while they have none, when the first was created
   * @param isForMembersOnly whether no client has got a CA yet
   */
  public record Origin(Instant since, boolean isForMembersOnly) {}

  private EnsembleCas(
      CaPair current, Optional<CaPair> next, Optional<CaPair> previous, Origin origin) {
    this(current, next, previous, origin, Optional.empty(), Optional.empty());
  }

  public static EnsembleCas create(Instant now) {
    return new EnsembleCas(
        CaPair.create(now), Optional.empty(), Optional.empty(), new Origin(now, false));
  }

  /** Creates CAs for an ensemble without {@code spec.tls}. */
  public static EnsembleCas createForMembers(Instant now) {
    return new EnsembleCas(
        CaPair.create(now), Optional.empty(), Optional.empty(), new Origin(now, true));
  }

  /** Returns a copy which records when clients first got a CA. */
  public EnsembleCas publishToClients(Instant now) {
    var published = origin.isForMembersOnly() ? new Origin(now, false) : origin;
    return new EnsembleCas(current, next, previous, published, stepPublishedAt, removedClientCa);
  }

  /**
   * Reads the CAs from the data of the CA Secret.
   *
   * @throws GeneralSecurityException if an entry is missing or invalid
   */
  public static EnsembleCas read(Map<String, String> secretData) throws GeneralSecurityException {
    var current = CaPair.read(secretData, "");
    var previous = readOptional(secretData, FORMER_PREFIX);
    var oldest = ValidityPeriod.of(previous.orElse(current).members().certificate()).issuedAt();
    try {
      var first = Instant.parse(secretData.getOrDefault(FIRST_CREATED_AT, oldest.toString()));
      return new EnsembleCas(
          current,
          readOptional(secretData, NEXT_PREFIX),
          previous,
          new Origin(first, Boolean.parseBoolean(secretData.get(RecordKeys.MEMBERS_ONLY))),
          Timestamps.parse(secretData.get(RecordKeys.STEP_PUBLISHED_AT)),
          Optional.ofNullable(secretData.get(RecordKeys.REMOVED_CLIENT_CA))
              .filter(name -> !name.isEmpty()));
    } catch (DateTimeParseException e) {
      throw new GeneralSecurityException(FIRST_CREATED_AT + " is not a timestamp", e);
    }
  }

  private static Optional<CaPair> readOptional(Map<String, String> secretData, String keyPrefix)
      throws GeneralSecurityException {
    return secretData.containsKey(keyPrefix + ResourceKeys.MEMBERS_CA)
        ? Optional.of(CaPair.read(secretData, keyPrefix))
        : Optional.empty();
  }

  /** Returns the data of the CA Secret. */
  public Map<String, String> toSecretData() {
    var secretData = new TreeMap<>(current.toSecretData(""));
    secretData.put(FIRST_CREATED_AT, origin.since().toString());
    // An apply can empty an entry that a restore tool owns, but cannot remove it.
    secretData.put(RecordKeys.STEP_PUBLISHED_AT, stepPublishedAt.map(Instant::toString).orElse(""));
    secretData.put(RecordKeys.REMOVED_CLIENT_CA, removedClientCa.orElse(""));
    secretData.put(RecordKeys.MEMBERS_ONLY, origin.isForMembersOnly() ? "true" : "");
    next.ifPresent(cas -> secretData.putAll(cas.toSecretData(NEXT_PREFIX)));
    previous.ifPresent(cas -> secretData.putAll(cas.toSecretData(FORMER_PREFIX)));
    return secretData;
  }

  /** Returns the state after the next step of a CA rotation. The first step creates the new CAs. */
  public EnsembleCas advanceRotation(Instant now) {
    Optional<CaPair> none = Optional.empty();
    return switch (step()) {
      case SETTLED -> new EnsembleCas(current, Optional.of(CaPair.create(now)), none, origin);
      case INTRODUCED -> new EnsembleCas(next.orElseThrow(), none, Optional.of(current), origin);
      case REPLACED ->
          new EnsembleCas(
              current,
              none,
              none,
              origin,
              Optional.empty(),
              previous.map(cas -> CertificateReader.subject(cas.clients().certificate())));
      case REMOVED -> new EnsembleCas(current, none, none, origin);
    };
  }

  /** Whether the current step has a grace period whose start is not recorded yet. */
  public boolean lacksPublicationTime() {
    return stepPublishedAt.isEmpty() && (next.isPresent() || previous.isPresent());
  }

  public EnsembleCas withStepPublishedAt(Instant time) {
    return new EnsembleCas(current, next, previous, origin, Optional.of(time), removedClientCa);
  }

  private RotationStep step() {
    if (next.isPresent()) {
      return RotationStep.INTRODUCED;
    }
    if (previous.isPresent()) {
      return RotationStep.REPLACED;
    }
    return removedClientCa.isPresent() ? RotationStep.REMOVED : RotationStep.SETTLED;
  }

  public CaFacts toFacts() {
    return new CaFacts(
        CertificateReader.subject(current.members().certificate()),
        new TreeSet<>(
            trustedCas().map(a -> CertificateReader.subject(a.members().certificate())).toList()),
        step(),
        stepPublishedAt,
        origin.since(),
        origin.isForMembersOnly(),
        validity().renewalTime(),
        validity().notAfter());
  }

  private ValidityPeriod validity() {
    return ValidityPeriod.of(current.members().certificate());
  }

  /**
   * Issues new certificates for the members and the operator, and returns them with the trusted
   * CAs.
   *
   * @param hosts the DNS names and IP addresses of the members
   */
  public Map<String, String> issueForMembers(SortedSet<String> hosts, Instant now) {
    return issueForMembers(hosts, MANAGED_CERTIFICATE_VALIDITY, now);
  }

  /**
   * Like {@link #issueForMembers(SortedSet, Instant)}, but the members' certificate lasts as long
   * as its CA, and so needs no operator.
   */
  public Map<String, String> issueUntilCaExpires(SortedSet<String> hosts, Instant now) {
    return issueForMembers(hosts, Duration.between(now, validity().notAfter()), now);
  }

  private Map<String, String> issueForMembers(
      SortedSet<String> hosts, Duration lifetime, Instant now) {
    var secretData = new TreeMap<String, String>();
    secretData.put(
        ResourceKeys.MEMBER_PEM, current.members().issue("member", hosts, lifetime, now));
    secretData.put(ResourceKeys.OPERATOR_PEM, issueOperatorCertificate(current, now));
    next.ifPresent(
        cas -> secretData.put(ResourceKeys.NEXT_OPERATOR_PEM, issueOperatorCertificate(cas, now)));
    secretData.put(ResourceKeys.MEMBERS_CA, trustedCas(CaPair::members));
    secretData.put(ResourceKeys.CLIENTS_CA, trustedCas(CaPair::clients));
    return secretData;
  }

  private static String issueOperatorCertificate(CaPair cas, Instant now) {
    return cas.clients().issue("quorate", NO_HOSTS, MANAGED_CERTIFICATE_VALIDITY, now);
  }

  /**
   * Returns the certificate and the trusted CAs for an application.
   *
   * @param name the common name by which servers identify the application
   * @param existing the current entries; the certificate is reused while the same CA signs
   * @param additionalCas additional CAs that sign the server certificates that clients see, in
   *     order of priority
   * @throws GeneralSecurityException if these CAs cannot be parsed
   */
  public Map<String, String> issueForClient(
      String name, Map<String, String> existing, String additionalCas, Instant now)
      throws GeneralSecurityException {
    var clientPem =
        Optional.ofNullable(existing.get(ResourceKeys.CLIENT_PEM))
            .filter(this::isSignedByCurrentCa)
            .orElseGet(() ->
                current.clients().issue(name, NO_HOSTS, CertificateAuthority.LONG_VALIDITY, now));
    int certificateStart = clientPem.indexOf(Pem.BEGIN_CERTIFICATE);
    var secretData = new TreeMap<>(clientTrustData(additionalCas));
    secretData.put(ResourceKeys.TLS_KEY, clientPem.substring(0, certificateStart));
    secretData.put(ResourceKeys.TLS_CERTIFICATE, clientPem.substring(certificateStart));
    secretData.put(ResourceKeys.CLIENT_PEM, clientPem);
    return secretData;
  }

  /**
   * Returns only the trusted CAs, for an application without a certificate.
   *
   * @param additionalCas as for {@link #issueForClient}
   * @throws GeneralSecurityException if these CAs cannot be parsed
   */
  public Map<String, String> clientTrustData(String additionalCas) throws GeneralSecurityException {
    var cas = trustedCas(CaPair::members) + additionalCas;
    return Map.of(ResourceKeys.TLS_CA, cas, ResourceKeys.MEMBERS_CA, orderForJava(cas));
  }

  /**
   * Reverses the order if subjects repeat: ZooKeeper's client keeps the last certificate of each
   * subject, and other clients use the first.
   */
  private static String orderForJava(String cas) throws GeneralSecurityException {
    return CertificateReader.hasDuplicateSubjects(cas)
        ? Pem.encode(Pem.parseCertificates(cas).reversed())
        : cas;
  }

  private boolean isSignedByCurrentCa(String certificate) {
    return CertificateReader.read(certificate)
        .issuer()
        .equals(CertificateReader.subject(current.clients().certificate()));
  }

  Stream<CaPair> trustedCas() {
    return Stream.of(Optional.of(current), next, previous).flatMap(Optional::stream);
  }

  private String trustedCas(Function<CaPair, CertificateAuthority> purpose) {
    return Pem.encode(trustedCas().map(purpose).map(CertificateAuthority::certificate).toList());
  }
}
