package dev.quorate.operator;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.zookeeper.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.Login;
import dev.quorate.zookeeper.TreeSession;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Opens the superuser sessions for users, znodes and backups. Members learn a new superuser
 * password only when they restart, which can wait for days. Each session therefore also sends the
 * previous passwords that this process has seen; a member ignores those that do not match.
 */
final class SuperuserSessions {
  private static final int MAX_PASSWORDS = 4;

  private final CuratorZooKeeperAdmin admin =
      new CuratorZooKeeperAdmin(MemberAccess.ADMIN_TIMEOUTS);
  private final KubernetesClient client;

  /** The passwords of each ensemble, the newest first. */
  private final Map<ResourceID, List<String>> passwords = new ConcurrentHashMap<>();

  SuperuserSessions(KubernetesClient client, EnsembleCache ensembles) {
    this.client = client;
    ensembles.addListener(cluster -> {
      if (ensembles.find(cluster).isEmpty()) {
        passwords.remove(cluster);
      }
    });
  }

  TreeSession open(CachedEnsemble ensemble) {
    var names = ensemble.ensemble().names();
    var login = MemberAccess.superuser(client, names).orElseGet(Login.Anonymous::new);
    var current =
        login instanceof Login.Superuser user ? List.of(user.password()) : List.<String>of();
    var known = passwords.merge(ensemble.id(), current, SuperuserSessions::prepend);
    var previous = known.stream().filter(password -> !current.contains(password)).toList();
    var session = admin.openTreeSession(ensemble.connectAddresses(), login, previous);
    ensemble.ensemble().auth().sasl().ifPresent(_ -> session.keepScheme("sasl"));
    return session;
  }

  private static List<String> prepend(List<String> known, List<String> current) {
    return Stream.concat(current.stream(), known.stream()).distinct().limit(MAX_PASSWORDS).toList();
  }
}
