package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;

/**
 * A reference model of which user may access which subtree until when, with running clients that
 * verify it.
 */
final class AccessModel implements AutoCloseable {
  static final String NAMESPACE = "model";
  private static final int MAX_RUNNING_PODS = 12;
  private static final Duration DAY = Duration.ofDays(1);

  private final UserZnodeFixture fixture;
  private final List<String> trace = new ArrayList<>();
  private final List<SimulatedClientPod> running = new ArrayList<>();
  private final Map<String, String> owners = new HashMap<>();

  /** When each grant expires. A missing entry means that access was never granted. */
  private final Map<Grant, Instant> accessExpiries = new HashMap<>();

  /** The subtree of each known znode. */
  private final Map<String, String> subtreeByPath = new TreeMap<>();

  /** The users whose login is about to be rotated. */
  private final Map<String, PendingLogin> pendingLogins = new TreeMap<>();

  private record Grant(String user, String tree) {}

  /** Any login other than the previous one must be able to read these paths immediately. */
  private record PendingLogin(String previousLogin, Set<String> paths) {}

  AccessModel(UserZnodeFixture fixture) {
    this.fixture = fixture;
  }

  /** Adds a step to the trace and returns its unique number. */
  int recordStep(String description) {
    trace.add("%s %s".formatted(fixture.now(), description));
    return trace.size();
  }

  String owner(String tree) {
    return owners.get(tree);
  }

  void setOwner(String tree, String user) {
    Optional.ofNullable(owners.put(tree, user))
        .ifPresent(previous -> revokeAfter(previous, tree, DAY));
    grant(user, tree);
  }

  void grant(String user, String tree) {
    accessExpiries.put(new Grant(user, tree), Instant.MAX);
  }

  void revokeAfter(String user, String tree, Duration delay) {
    accessExpiries.put(new Grant(user, tree), fixture.now().plus(delay));
    pendingLogins.remove(user);
  }

  boolean hasEverHadAccess(String user, String tree) {
    return accessExpiries.containsKey(new Grant(user, tree));
  }

  boolean hasAccess(String user, String tree) {
    return accessExpiries.getOrDefault(new Grant(user, tree), Instant.MIN).isAfter(fixture.now());
  }

  /** Returns empty while the user has no Secret. */
  Optional<String> login(String user) {
    return Optional.ofNullable(fixture.secret(NAMESPACE, user))
        .map(secret -> ApplicationClient.login(secret.getData()));
  }

  /** Call before requesting a rotation, while no other rotation is in progress. */
  void expectRotation(String user) {
    login(user)
        .ifPresent(login -> {
          var paths = new HashSet<String>();
          running.stream()
              .filter(pod -> pod.client.login().equals(login))
              .forEach(pod -> paths.addAll(pod.mustRead));
          paths.removeIf(path ->
              !accessExpiries.get(new Grant(user, subtreeByPath.get(path))).equals(Instant.MAX));
          pendingLogins.put(user, new PendingLogin(login, paths));
        });
  }

  /**
   * Call before editing or deleting the Secret by hand. The ACLs can then only be updated
   * afterwards.
   */
  void expectUnplannedChange(String user) {
    pendingLogins.remove(user);
  }

  /** Starts a pod with the current content of the Secret. */
  Optional<SimulatedClientPod> startPod(String user) throws IOException {
    var secret = fixture.secret(NAMESPACE, user);
    if (secret == null) {
      return Optional.empty();
    }
    var pod = new SimulatedClientPod(fixture, user, secret.getData());
    recordStep("%s starts as %s".formatted(user, pod.client.login()));
    running.add(pod);
    if (running.size() > MAX_RUNNING_PODS) {
      stopPod(running.getFirst());
    }
    return Optional.of(pod);
  }

  private void stopPod(SimulatedClientPod pod) {
    running.remove(pod);
    pod.client.close();
  }

  /** Restarts pods as the status requests between two steps of a CA rotation. */
  void restartPodsWithStaleCas(List<String> users) throws IOException, GeneralSecurityException {
    var trusted = fixture.cas().clientTrustData("").get(ResourceKeys.TLS_CA);
    for (var user : users) {
      fixture.await(() ->
          assertThat(
                  SecretData.decode(fixture.secret(NAMESPACE, user).getData(), ResourceKeys.TLS_CA))
              .contains(trusted));
    }
    for (var pod : List.copyOf(running)) {
      if (pod.hasCertificate() && !pod.trustsCurrentCas(fixture.cas())) {
        stopPod(pod);
        startPod(pod.user);
      }
    }
  }

  /** Creates a znode in the subtree from one of the owner's pods. */
  void createZnode(String tree, int podIndex) throws Exception {
    var pods = running.stream().filter(pod -> pod.user.equals(owner(tree))).toList();
    if (pods.isEmpty()) {
      startPod(owner(tree));
      return;
    }
    var pod = pods.get(podIndex % pods.size());
    var path = "/%s/%s/%d".formatted(NAMESPACE, tree, recordStep(pod.client.login() + " writes"));
    try {
      pod.client.create(path);
      subtreeByPath.put(path, tree);
      pod.mustRead.add(path);
    } catch (KeeperException.NoAuthException _) {
      assertThat(pod.mustRead)
          .as(describe(pod, path))
          .doesNotContain("/%s/%s".formatted(NAMESPACE, tree));
    }
  }

  /** Includes the root znode of the subtree in the checks. */
  void trackRoot(String tree) {
    subtreeByPath.put("/%s/%s".formatted(NAMESPACE, tree), tree);
  }

  /** Checks the access of every running pod to every known znode. */
  void checkAccess() throws Exception {
    startWithNewLogins();
    for (var pod : List.copyOf(running)) {
      var now = fixture.now();
      if (!now.isBefore(pod.loginLastCurrentAt.plus(DAY))) {
        stopPod(pod);
        continue;
      }
      if (login(pod.user).filter(pod.client.login()::equals).isPresent()) {
        pod.loginLastCurrentAt = now;
      }
      if (pod.hasCertificate()) {
        assertThat(pod.canHandshake(fixture.cas(), now)).as(describe(pod, "TLS")).isTrue();
      }
      for (var node : subtreeByPath.entrySet()) {
        checkAccess(pod, node.getValue(), node.getKey());
      }
    }
  }

  private void startWithNewLogins() throws IOException {
    for (var user : List.copyOf(pendingLogins.keySet())) {
      if (login(user)
          .filter(login -> !login.equals(pendingLogins.get(user).previousLogin()))
          .isPresent()) {
        var paths = pendingLogins.remove(user).paths();
        startPod(user).ifPresent(pod -> pod.mustRead.addAll(paths));
      }
    }
  }

  private void checkAccess(SimulatedClientPod pod, String tree, String path) throws Exception {
    if (pod.client.mayRead(path)) {
      assertThat(hasEverHadAccess(pod.user, tree))
          .as(() -> "never given: " + describe(pod, path))
          .isTrue();
      pod.mustRead.add(path);
    } else if (pod.mustRead.contains(path)) {
      boolean isLoginValid = fixture.now().isBefore(pod.loginLastCurrentAt.plus(DAY));
      assertThat(isLoginValid && hasAccess(pod.user, tree))
          .as(() -> "refused: " + describe(pod, path))
          .isFalse();
    }
  }

  private String describe(SimulatedClientPod pod, String where) {
    return "%s at %s\n%s".formatted(pod.client.login(), where, String.join("\n", trace));
  }

  /**
   * Asserts that after all grace periods the owner's current login can read everything and other
   * logins cannot.
   */
  void assertSettled(String tree, Set<String> others) {
    var paths =
        subtreeByPath.keySet().stream()
            .filter(path -> subtreeByPath.get(path).equals(tree))
            .toList();
    fixture.await(() -> {
      fixture.advanceClock(Duration.ofHours(13));
      try (var owner = fixture.connectAs(NAMESPACE, owner(tree));
          var anonymous = ApplicationClient.anonymous(fixture.server())) {
        for (var path : paths) {
          assertThat(owner.mayRead(path)).as("%s\n%s", path, String.join("\n", trace)).isTrue();
          assertThat(anonymous.mayRead(path)).as(path).isFalse();
          for (var pod : running) {
            if (!pod.client.login().equals(owner.login()) && !others.contains(pod.user)) {
              assertThat(pod.client.mayRead(path)).as(describe(pod, path)).isFalse();
            }
          }
        }
      }
    });
  }

  @Override
  public void close() {
    running.forEach(pod -> pod.client.close());
  }
}
