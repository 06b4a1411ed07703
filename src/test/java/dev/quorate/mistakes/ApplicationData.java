package dev.quorate.mistakes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;

/**
 * Describes the effect of users and znodes for a {@link Snapshot}: their finalizers, the quota and
 * the ACLs of each subtree, and what clients can do there.
 */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException.
final class ApplicationData {
  private final Map<String, String> values = new TreeMap<>();

  private ApplicationData() {}

  static Map<String, String> of(Sandbox sandbox) {
    var data = new ApplicationData();
    var znodes = sandbox.client().resources(ZookeeperZnode.class).list().getItems();
    znodes.forEach(data::addFinalizers);
    sandbox.client().resources(ZookeeperUser.class).list().getItems().forEach(data::addFinalizers);
    var roots =
        znodes.stream()
            .map(ZookeeperZnode::getStatus)
            .filter(status -> status != null && status.configMapName() != null)
            .map(status -> status.path())
            .toList();
    if (!roots.isEmpty()) {
      sandbox.clients().servers().values().stream()
          .findFirst()
          .ifPresent(server -> data.addSubtrees(sandbox, server, roots));
    }
    return data.values;
  }

  private void addFinalizers(HasMetadata resource) {
    var name = resource.getKind() + "/" + resource.getMetadata().getName();
    values.put(name + "/finalizers", resource.getFinalizers().toString());
  }

  private void addSubtrees(Sandbox sandbox, String server, List<String> roots) {
    var secrets = sandbox.client().secrets();
    try (var superuser = connect(server, secrets.withName("zk-superuser").get())) {
      var paths = new ArrayList<String>();
      for (var root : roots) {
        addQuota(superuser, root);
        paths.add(root);
        superuser.getChildren(root, false).stream()
            .sorted()
            .limit(1)
            .forEach(child -> paths.add(root + "/" + child));
      }
      for (var path : paths) {
        addAcl(superuser, path);
      }
      addClient("anonymous", connect(server, null), paths);
      for (var secret : secrets.withLabel(Labels.USER).list().getItems()) {
        if (secret.getData().containsKey("password")) {
          addClient(secret.getMetadata().getName(), connect(server, secret), paths);
        }
      }
    } catch (IOException | KeeperException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void addQuota(ZooKeeper superuser, String path)
      throws KeeperException, InterruptedException {
    if (superuser.exists(Quotas.limitPath(path), false) != null) {
      var limits = superuser.getData(Quotas.limitPath(path), false, null);
      values.put("Quota" + path, new String(limits, UTF_8));
    }
  }

  /** The digest of a password is random. */
  private void addAcl(ZooKeeper superuser, String path)
      throws KeeperException, InterruptedException {
    for (var entry : superuser.getACL(path, null)) {
      var identity =
          entry.getId().getScheme() + ":" + entry.getId().getId().replaceFirst(":.*", "");
      values.put("Acl" + path + "/" + identity, ZKUtil.getPermString(entry.getPerms()));
    }
  }

  private void addClient(String name, ZooKeeper client, List<String> paths)
      throws InterruptedException {
    try (client) {
      for (var path : paths) {
        values.put(
            "Client/" + name + path,
            attempt("r", () -> client.getData(path, false, null))
                + attempt("w", () -> client.setData(path, new byte[0], -1)));
      }
    }
  }

  private static String attempt(String permission, Callable<?> request) {
    try {
      var _ = request.call();
      return permission;
    } catch (KeeperException.NoAuthException _) {
      return "";
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Logs in with the password in the Secret, unless that is null. */
  private static ZooKeeper connect(String server, Secret secret) throws IOException {
    var client = Clients.connect(server);
    if (secret != null) {
      var texts = SecretData.decodeAll(secret.getData());
      client.addAuthInfo(
          "digest", (texts.get("username") + ":" + texts.get("password")).getBytes(UTF_8));
    }
    return client;
  }
}
