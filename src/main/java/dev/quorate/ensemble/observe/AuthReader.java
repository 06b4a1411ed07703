package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.certificate.MemberCredentials;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.AuthSettings;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the {@link AuthFacts} of an ensemble from its Secrets and from the members' logs. */
public final class AuthReader {
  /** A member checks its sessions this often, but reconciliations can run every second. */
  private static final Duration CACHE_TTL = Duration.ofSeconds(5);

  private static final String CLIENTS = "([0-9]{1,9}) \\[([0-9A-Za-z.:% ]*)]";
  private static final Pattern SESSIONS_LINE =
      Pattern.compile(
          "(?m)^quorate: sessions with a login: "
              + CLIENTS
              + "; without a login: "
              + CLIENTS
              + "$");

  private final MemberLogs logs;
  private final Function<String, Probed<Optional<ClientPod>>> podFinder;
  private final Map<String, CacheEntry> sessionsByPodUid = new ConcurrentHashMap<>();

  private record CacheEntry(Instant readAt, Probed<AuthFacts.Sessions> sessions) {}

  /**
   * @param podFinder finds the pod that has an IP address
   */
  public AuthReader(MemberLogs logs, Function<String, Probed<Optional<ClientPod>>> podFinder) {
    this.logs = logs;
    this.podFinder = podFinder;
  }

  /**
   * @param live the ensemble's objects, including the user's Secrets that the settings name
   * @param cluster the metadata of the ZookeeperCluster
   */
  AuthFacts read(
      ResourceNames resourceNames,
      ObjectMeta cluster,
      ObservationRequest request,
      LiveObjects live,
      ObservedState state) {
    var settings = request.auth();
    Function<String, Optional<Map<String, String>>> secrets =
        name -> live.get(Secret.class, name).map(SuperuserReader::secretData);
    var owners = new TreeMap<String, String>();
    SaslLogin.readAll(secrets.apply(resourceNames.saslUsersSecret()).orElse(Map.of()))
        .forEach((name, login) -> owners.put(name, login.owner()));
    var sessions = new TreeMap<MemberId, Probed<AuthFacts.Sessions>>();
    if (mayLockOutClients(settings, state)) {
      for (var member : state.members().values()) {
        var pod = member.pod().filter(facts -> facts.settings().auth().servesSasl());
        if (pod.isPresent() && member.serving().isPresent()) {
          sessions.put(member.id(), sessionsOf(resourceNames.namespace(), pod.get(), state.now()));
        }
      }
    }
    var revokeAt = NullSafe.annotations(cluster).getOrDefault(Labels.REVOKE_AT, "");
    var version = state.lastKnownVersion().map(Probed::known);
    return new AuthFacts(
        MemberCredentials.collect(
            resourceNames,
            settings,
            secrets,
            new MemberCredentials.InUse(
                state.authStages(), request.tlsSettings().isEmpty() && state.servesTlsClients()),
            revokeAt,
            version.orElse(Probed.unknown("no member has run yet")),
            state.now()),
        owners,
        sessions);
  }

  private static boolean mayLockOutClients(AuthSettings settings, ObservedState state) {
    boolean isLoginOptional =
        state.pods().anyMatch(pod -> pod.settings().auth().sasl() == AuthStage.Sasl.ACCEPTED);
    return !settings.forceSaslChange()
        && settings.sasl().map(sasl -> sasl.required() && isLoginOptional).orElse(true);
  }

  private Probed<AuthFacts.Sessions> sessionsOf(String namespace, PodFacts pod, Instant now) {
    sessionsByPodUid.values().removeIf(entry -> entry.readAt().plus(CACHE_TTL).isBefore(now));
    var entry = sessionsByPodUid.get(pod.uid());
    if (entry == null) {
      entry = new CacheEntry(now, logs.tail(namespace, pod.name()).flatMap(this::parse));
      sessionsByPodUid.put(pod.uid(), entry);
    }
    return entry.sessions();
  }

  private Probed<AuthFacts.Sessions> parse(String log) {
    var lastLine = SESSIONS_LINE.matcher(log).results().reduce((_, last) -> last);
    if (lastLine.isEmpty()) {
      return Probed.unknown(
          "the member has not logged its sessions yet, which can take two minutes");
    }
    var line = lastLine.get();
    return Probed.known(
        new AuthFacts.Sessions(
            clients(line.group(1), line.group(2)), clients(line.group(3), line.group(4))));
  }

  private AuthFacts.Clients clients(String count, String addresses) {
    return new AuthFacts.Clients(
        Integer.parseInt(count),
        Stream.of(addresses.split(" ", -1))
            .filter(address -> !address.isEmpty())
            .map(this::describe)
            .toList());
  }

  private String describe(String address) {
    return podFinder
        .apply(address.replaceFirst("%.*", ""))
        .ifKnown()
        .flatMap(pod -> pod)
        .filter(pod -> !pod.hostNetwork())
        .map(pod -> "pod %s (%s)".formatted(pod.name(), address))
        .orElse(address);
  }
}
