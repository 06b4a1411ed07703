package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.LockoutCheck;
import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.ensemble.state.TlsFacts.ClientSecret;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.TlsSettings;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/**
 * Collects the {@link TlsFacts} of an ensemble. It reads the certificate Secrets, checks which
 * members have loaded the current certificates, and counts the sessions that a change of TLS would
 * close.
 */
public final class TlsReader {

  /** The TLS-related queries to a server, which is addressed by its pod IP. */
  public interface TlsProbes {
    /**
     * Whether the server has loaded the current certificates; false if that cannot be determined.
     *
     * @param secretData the decoded data of the members' certificate Secret, with the name of a
     *     client CA that the server must no longer trust
     */
    boolean hasLoadedCertificates(
        String address, ClientTls clientTls, Map<String, String> secretData);

    /** The number of client sessions without mutual TLS. */
    Probed<Integer> sessionsAtRisk(String address);

    /**
     * The number of sessions that the next change of TLS would close, read from the pod's log; see
     * {@link SessionsAtRiskCounter}.
     */
    Probed<Integer> sessionsAtRisk(String namespace, String pod);
  }

  private final TlsProbes probes;
  private final SecretCheckCache checkCache;
  private final ExecutorService executor;

  public TlsReader(TlsProbes probes, ExecutorService executor) {
    this.probes = probes;
    this.checkCache = new SecretCheckCache(executor);
    this.executor = executor;
  }

  /** Drops the cached results of a deleted cluster. */
  public void forgetCluster(String namespace, String cluster) {
    checkCache.forgetCluster(namespace, cluster);
  }

  /**
   * @param externalCertificate the client-facing certificate that the user or cert-manager provides
   */
  TlsFacts read(
      ResourceNames resourceNames,
      Optional<TlsSettings> desired,
      LiveObjects live,
      SortedMap<MemberId, PodFacts> pods,
      ExternalCertificate externalCertificate) {
    var secret = live.get(Secret.class, resourceNames.tlsSecret());
    if (desired.isEmpty() && secret.isEmpty()) {
      return TlsFacts.NONE;
    }
    var secretData = decodeData(secret);
    boolean hasTlsClients = desired.isPresent() || servesTlsClients(resourceNames, live, pods);
    // The client Secret and the server certificate stay after spec.tls is removed, and then age.
    var clientData =
        decodeData(
            live.get(Secret.class, resourceNames.clientTlsSecret()).filter(_ -> hasTlsClients));
    var caData = decodeData(live.get(Secret.class, resourceNames.caSecret()));
    var cas = readCas(caData, secretData, desired.isPresent() ? clientData : Map.of());
    var expected = new TreeMap<>(secretData);
    findDistrustedCa(caData, decodeData(live.get(Secret.class, resourceNames.credentialsSecret())))
        .ifPresent(name -> expected.put(RecordKeys.REMOVED_CLIENT_CA, name));
    var tlsPods = podsServingTls(pods);
    return new TlsFacts(
        secret.map(
            _ -> CertificateReader.read(secretData.getOrDefault(ResourceKeys.MEMBER_PEM, ""))),
        Optional.ofNullable(secretData.get(ResourceKeys.SERVER_PEM))
            .filter(_ -> hasTlsClients)
            .map(_ -> CertificateReader.readPresented(secretData)),
        CertificateReader.subjects(secretData.getOrDefault(ResourceKeys.MEMBERS_CA, "")),
        cas,
        externalCertificate,
        readClientSecret(clientData, secretData),
        secret.map(s -> SecretCheckCache.lastChangedAt(s.getMetadata())).orElse(Instant.MIN),
        secret
            .map(s -> findOutdatedMembers(resourceNames, s, expected, cas, tlsPods))
            .orElseGet(TreeSet::new),
        countSessionsAtRisk(resourceNames, desired, tlsPods));
  }

  private static boolean servesTlsClients(
      ResourceNames names, LiveObjects live, SortedMap<MemberId, PodFacts> pods) {
    var ofTemplate =
        live.get(StatefulSet.class, names.votersStatefulSet())
            .map(set ->
                ClientTls.of(NullSafe.annotations(set.getSpec().getTemplate().getMetadata())));
    return Stream.concat(ofTemplate.stream(), pods.values().stream().map(PodFacts::clientTls))
        .anyMatch(ClientTls::hasPort);
  }

  static Map<String, String> decodeData(Optional<Secret> secret) {
    return secret.map(SuperuserReader::secretData).map(SecretData::decodeAll).orElse(Map.of());
  }

  private static ClientSecret readClientSecret(
      Map<String, String> clientData, Map<String, String> memberData) {
    var cas =
        memberData.getOrDefault(ResourceKeys.MEMBERS_CA, "")
            + memberData.getOrDefault(ResourceKeys.SERVER_CA, "");
    boolean hasTrustStore = clientData.containsKey(ResourceKeys.TRUST_STORE);
    String published = clientData.getOrDefault(ResourceKeys.TLS_CA, "");
    return new ClientSecret(
        hasTrustStore && cas.equals(published),
        hasTrustStore && CertificateReader.hasDuplicateSubjects(published));
  }

  private static Optional<CaFacts> readCas(
      Map<String, String> caData, Map<String, String> memberData, Map<String, String> clientData) {
    try {
      return Optional.of(LockoutCheck.readCas(caData, memberData, clientData).toFacts());
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  /** Members keep trusting a removed CA that the user lists in {@code spec.tls.trustedCAs}. */
  private static Optional<String> findDistrustedCa(
      Map<String, String> caData, Map<String, String> credentials) {
    return Optional.ofNullable(caData.get(RecordKeys.REMOVED_CLIENT_CA))
        .filter(name -> !name.isEmpty())
        .filter(name ->
            credentials.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(ResourceKeys.CLIENT_CA_PREFIX))
                .noneMatch(entry -> CertificateReader.subjects(entry.getValue()).contains(name)));
  }

  private static SortedMap<MemberId, PodFacts> podsServingTls(SortedMap<MemberId, PodFacts> pods) {
    var tlsPods = new TreeMap<>(pods);
    tlsPods.values().removeIf(pod -> !pod.tls().usesTls() || pod.isInTerminalPhase());
    return tlsPods;
  }

  /**
   * A pod that is newer than the Secret's last change is assumed to have the current certificates.
   * During a CA rotation it is checked anyway, because its node may have had a stale copy of the
   * Secret. So is a terminating pod, which can still accept clients.
   */
  private SortedSet<MemberId> findOutdatedMembers(
      ResourceNames resourceNames,
      Secret secret,
      Map<String, String> secretData,
      Optional<CaFacts> cas,
      SortedMap<MemberId, PodFacts> tlsPods) {
    var secretChangedAt = SecretCheckCache.lastChangedAt(secret.getMetadata());
    var issuedAt =
        CertificateReader.read(secretData.getOrDefault(ResourceKeys.MEMBER_PEM, "")).createdAt();
    boolean noRotation = cas.filter(a -> a.step() != RotationStep.SETTLED).isEmpty();
    var podsToCheck = new TreeMap<>(tlsPods);
    podsToCheck
        .values()
        .removeIf(pod ->
            noRotation && (pod.terminating() || isNewerThan(pod, secretChangedAt, issuedAt)));
    var outdated = new TreeSet<>(podsToCheck.keySet());
    outdated.removeAll(
        checkCache
            .check(
                resourceNames,
                secret,
                podsToCheck,
                pod ->
                    pod.ip()
                        .filter(a -> probes.hasLoadedCertificates(a, pod.clientTls(), secretData))
                        .map(_ -> true))
            .keySet());
    return outdated;
  }

  /**
   * A check of the election port leaves a warning in the member's log, so there only a new
   * certificate counts as a change. A new ensemble gets its pods in the same second.
   */
  private static boolean isNewerThan(PodFacts pod, Instant secretChangedAt, Instant issuedAt) {
    return pod.clientTls().hasPort()
        ? pod.createdAt().isAfter(secretChangedAt)
        : !pod.createdAt().isBefore(issuedAt);
  }

  private static boolean isAboutToCloseSessions(Optional<TlsSettings> desired, PodFacts pod) {
    return switch (pod.clientTls()) {
      case NONE -> false;
      case CLOSING -> desired.isEmpty();
      case OPEN ->
          pod.tls() != TlsStage.ACCEPTING
              && !pod.has(PodFacts.Flag.REJECTS_PLAINTEXT)
              && desired.filter(tls -> tls.required() && !tls.forceRejectPlaintext()).isPresent();
    };
  }

  private SortedMap<MemberId, Probed<Integer>> countSessionsAtRisk(
      ResourceNames resourceNames,
      Optional<TlsSettings> desired,
      SortedMap<MemberId, PodFacts> tlsPods) {
    var futures = new TreeMap<MemberId, CompletableFuture<Probed<Integer>>>();
    tlsPods.forEach((id, pod) -> {
      if (!pod.terminating() && isAboutToCloseSessions(desired, pod)) {
        futures.put(
            id,
            CompletableFuture.supplyAsync(() -> sessionsAtRiskOf(resourceNames, pod), executor));
      }
    });
    var sessions = new TreeMap<MemberId, Probed<Integer>>();
    futures.forEach((id, future) -> sessions.put(id, future.join()));
    return sessions;
  }

  private Probed<Integer> sessionsAtRiskOf(ResourceNames resourceNames, PodFacts pod) {
    if (pod.has(PodFacts.Flag.ADMIN_ON_LOOPBACK) || pod.clientTls() == ClientTls.CLOSING) {
      return probes.sessionsAtRisk(resourceNames.namespace(), pod.name());
    }
    return pod.ip()
        .map(probes::sessionsAtRisk)
        .orElseGet(() -> Probed.unknown("the pod has no IP address"));
  }
}
