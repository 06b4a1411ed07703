package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.model.PasswordDigest;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.session.Login;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads the superuser Secret and finds the members that reject its password. Only members whose
 * pods are older than the Secret's last change are checked, once per server process, so none is
 * checked in steady state. Timestamps alone are not enough: the Secret may have been restored with
 * the same content, or the container may have restarted within its pod.
 */
public final class SuperuserReader {
  private final BiFunction<String, Login.Superuser, Optional<Boolean>> acceptsLogin;
  private final Consumer<SuperuserPasswords> passwordListener;
  private final SecretCheckCache checkCache;

  /**
   * @param acceptsLogin tries the login on the server at an address; returns empty if the result is
   *     unclear
   * @param passwordListener receives the passwords of each reading
   */
  public SuperuserReader(
      BiFunction<String, Login.Superuser, Optional<Boolean>> acceptsLogin,
      Consumer<SuperuserPasswords> passwordListener,
      ExecutorService executor) {
    this.acceptsLogin = acceptsLogin;
    this.passwordListener = passwordListener;
    this.checkCache = new SecretCheckCache(executor);
  }

  /** Drops the cached results of a deleted cluster. */
  public void forgetCluster(String namespace, String cluster) {
    checkCache.forgetCluster(namespace, cluster);
  }

  SuperuserFacts read(
      ResourceNames resourceNames,
      LiveObjects live,
      Collection<ObservedMember> members,
      QuorumView quorum) {
    var secret = live.get(Secret.class, resourceNames.superuserSecret());
    if (secret.isEmpty()) {
      reportPasswords(resourceNames, live, null, false);
      return SuperuserFacts.ABSENT;
    }
    var data = secretData(secret.get());
    var missing = findMissingKeys(data);
    if (!missing.isEmpty()) {
      reportPasswords(resourceNames, live, null, false);
      return new SuperuserFacts(true, missing);
    }
    var certificates =
        live.get(Secret.class, resourceNames.tlsSecret()).map(SuperuserReader::secretData);
    var login = Login.Superuser.of(data, certificates.orElse(Map.of())).orElseThrow();
    var olderPods = findOlderPods(secret.get(), members, quorum);
    var accepts =
        checkCache.check(resourceNames, secret.get(), olderPods, pod -> acceptsLogin(pod, login));
    var outdated = new TreeSet<>(accepts.keySet());
    outdated.removeIf(accepts::get);
    reportPasswords(
        resourceNames, live, login.password(), allHavePassword(secret.get(), members, accepts));
    return new SuperuserFacts(true, missing, outdated);
  }

  /** An older pod that could not be checked may still have a previous password. */
  private static boolean allHavePassword(
      Secret secret, Collection<ObservedMember> members, Map<MemberId, Boolean> accepts) {
    var secretChangedAt = SecretCheckCache.lastChangedAt(secret.getMetadata());
    return members.stream()
        .filter(member -> !accepts.getOrDefault(member.id(), false))
        .flatMap(member -> member.pod().stream())
        .allMatch(pod -> pod.createdAt().isAfter(secretChangedAt));
  }

  /**
   * @param current null if the Secret is missing or incomplete
   */
  private void reportPasswords(
      ResourceNames names, LiveObjects live, String current, boolean isRotationComplete) {
    var data =
        live.get(Secret.class, names.oldSuperuserPasswordsSecret())
            .map(SuperuserReader::secretData)
            .orElse(Map.of());
    var saved =
        SecretData.decodeAll(data).entrySet().stream()
            .filter(entry -> entry.getKey().startsWith(RecordKeys.OLD_PASSWORD))
            .map(Map.Entry::getValue)
            .toList();
    passwordListener.accept(
        new SuperuserPasswords(names, Optional.ofNullable(current), saved, isRotationComplete));
  }

  static Map<String, String> secretData(Secret secret) {
    return Optional.ofNullable(secret.getData()).orElse(Map.of());
  }

  /**
   * A digest that does not match the password counts as missing, because members that started with
   * it would always reject the password.
   */
  private static List<String> findMissingKeys(Map<String, String> data) {
    var missing =
        Stream.of(ResourceKeys.USERNAME, ResourceKeys.PASSWORD, ResourceKeys.DIGEST)
            .filter(key -> !data.containsKey(key))
            .toList();
    return missing.isEmpty() && !isDigestOfPassword(data)
        ? List.of("digest that matches its password")
        : missing;
  }

  private static boolean isDigestOfPassword(Map<String, String> data) {
    var digest = SecretData.decode(data, ResourceKeys.DIGEST).map(String::stripTrailing);
    return Login.Superuser.of(data)
        .map(Login.Superuser::password)
        .map(password -> PasswordDigest.of(PasswordDigest.SUPERUSER, password))
        .equals(digest);
  }

  private static SortedMap<MemberId, PodFacts> findOlderPods(
      Secret secret, Collection<ObservedMember> members, QuorumView quorum) {
    var secretChangedAt = SecretCheckCache.lastChangedAt(secret.getMetadata());
    SortedMap<MemberId, PodFacts> olderPods = new TreeMap<>();
    members.stream()
        .filter(member -> isParticipating(quorum, member.id()))
        .forEach(member ->
            member
                .pod()
                .filter(pod -> !pod.terminating() && !pod.createdAt().isAfter(secretChangedAt))
                .ifPresent(pod -> olderPods.put(member.id(), pod)));
    return olderPods;
  }

  private Optional<Boolean> acceptsLogin(PodFacts pod, Login.Superuser login) {
    return pod.clientAddress().flatMap(server -> acceptsLogin.apply(server, login));
  }

  /** Members that do not participate in the ensemble accept no sessions. */
  private static boolean isParticipating(QuorumView quorum, MemberId id) {
    return Stream.of(quorum.synced(), quorum.joinable(), quorum.observing())
        .anyMatch(ids -> ids.contains(id));
  }
}
