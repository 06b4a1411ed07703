package dev.quorate.operator;

import dev.quorate.ensemble.desired.SuperuserSecret;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.observe.SuperuserPasswords;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.znode.TreeSession;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the superuser sessions for users, znodes and backups. Members learn a new superuser
 * password only when they restart, which can wait for days. Each session therefore also sends the
 * previous passwords; a member ignores those that do not match. Until all members have restarted,
 * these passwords are kept in a separate Secret, because the superuser's may be deleted or belong
 * to another controller.
 */
final class SuperuserSessions {
  private static final Logger LOG = LoggerFactory.getLogger(SuperuserSessions.class);
  private static final int MAX_PASSWORDS = 8;

  private final CuratorZooKeeperAdmin admin =
      new CuratorZooKeeperAdmin(MemberAccess.ADMIN_TIMEOUTS);
  private final KubernetesClient client;
  private final Map<ResourceID, Passwords> passwords = new ConcurrentHashMap<>();

  /**
   * What is known about the passwords of one ensemble.
   *
   * @param inUse those that a member may have, the oldest first
   * @param saved those in the Secret of previous passwords
   */
  private record Passwords(List<String> inUse, Optional<String> current, List<String> saved) {
    static final Passwords NONE = new Passwords(List.of(), Optional.empty(), List.of());

    Passwords next(SuperuserPasswords read) {
      var earlier =
          read.isRotationComplete()
              ? Stream.<String>empty()
              : Stream.concat(read.saved().stream(), inUse.stream());
      var all =
          new ArrayList<>(Stream.concat(earlier, read.current().stream()).distinct().toList());
      while (all.size() > MAX_PASSWORDS) {
        // Members whose restart waits have one of the oldest.
        all.remove(MAX_PASSWORDS / 2);
      }
      return new Passwords(List.copyOf(all), read.current(), read.saved());
    }

    List<String> previous() {
      return inUse.stream().filter(password -> !current.equals(Optional.of(password))).toList();
    }
  }

  SuperuserSessions(KubernetesClient client) {
    this.client = client;
  }

  TreeSession open(CachedEnsemble ensemble) {
    var names = ensemble.ensemble().names();
    var login = MemberAccess.superuser(client, names).orElseGet(Login.Anonymous::new);
    var further = new ArrayList<>(passwordsInUse(ensemble.id()));
    if (login instanceof Login.Superuser user) {
      further.remove(user.password());
    }
    var session = admin.openTreeSession(ensemble.connectAddresses(), login, further);
    ensemble.ensemble().auth().sasl().ifPresent(_ -> session.keepScheme("sasl"));
    return session;
  }

  List<String> passwordsInUse(ResourceID cluster) {
    return passwords.getOrDefault(cluster, Passwords.NONE).inUse();
  }

  /** Remembers the passwords that a reconciliation has read. */
  void onRead(SuperuserPasswords read) {
    passwords.compute(
        idOf(read.names()), (_, known) -> (known == null ? Passwords.NONE : known).next(read));
  }

  /** Saves the previous passwords, or removes them if no member needs them any more. */
  void onReconciled(ReconcileSummary summary) {
    var id = idOf(summary.resourceNames());
    var known = passwords.getOrDefault(id, Passwords.NONE);
    var previous = known.previous();
    boolean isSaved =
        previous.isEmpty() ? known.saved().isEmpty() : known.saved().containsAll(previous);
    if (isSaved || !(summary instanceof ReconcileSummary.Planned planned)) {
      return;
    }
    try {
      save(planned.validated().ensemble(), previous);
      passwords.replace(id, new Passwords(known.inUse(), known.current(), previous));
    } catch (KubernetesClientException e) {
      LOG.warn(
          "cannot update Secret {} of {}, will retry: {}",
          summary.resourceNames().oldSuperuserPasswordsSecret(),
          summary.resourceNames().qualifiedName(),
          e.getMessage());
    }
  }

  /** The operator has no permission to delete Secrets, so it empties this one. */
  private void save(Ensemble ensemble, List<String> previous) {
    var writer = new ObjectWriter(client);
    var secret = SuperuserSecret.ofOldPasswords(ensemble, previous);
    if (previous.isEmpty()) {
      writer.mergePatch(secret, MergePatch.of("data", null));
    } else {
      writer.apply(secret);
    }
  }

  private static ResourceID idOf(ResourceNames names) {
    return new ResourceID(names.cluster(), names.namespace());
  }

  /** Drops the passwords of an ensemble that was deleted or is managed by another installation. */
  void forgetCluster(ResourceID cluster) {
    passwords.remove(cluster);
  }
}
