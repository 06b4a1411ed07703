package dev.quorate.scenario.membership;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/**
 * Changes the dynamic configuration without the operator, as someone who has read the superuser
 * password could.
 */
final class ManualReconfigClient implements AutoCloseable {
  private static final String NAMESPACE = "default";

  private final ZooKeeperAdmin client;
  private final ResourceNames resourceNames;

  private ManualReconfigClient(ZooKeeperAdmin client, ResourceNames resourceNames) {
    this.client = client;
    this.resourceNames = resourceNames;
  }

  static ManualReconfigClient connect(RunningCluster cluster, String ensemble) throws IOException {
    var resourceNames =
        new ResourceNames(NAMESPACE, ensemble, Ensembles.three().names().clusterDomain());
    var client = cluster.liveMembers(ensemble).connect();
    var secret =
        cluster
            .local()
            .client()
            .secrets()
            .inNamespace(NAMESPACE)
            .withName(resourceNames.superuserSecret())
            .get()
            .getData();
    var password =
        new String(
            Base64.getDecoder().decode(secret.get(ResourceKeys.PASSWORD)), StandardCharsets.UTF_8);
    client.addAuthInfo("digest", ("super:" + password).getBytes(StandardCharsets.UTF_8));
    return new ManualReconfigClient(client, resourceNames);
  }

  /** Returns the server line that the operator configures for a voter. */
  ServerLine managedServerLine(int id) {
    return resourceNames.serverLine(new MemberId(id), Role.VOTER);
  }

  /** Removes a member from the dynamic configuration. */
  void remove(int id) {
    reconfigure(null, Integer.toString(id));
  }

  /** Adds a server to the dynamic configuration or changes its line. */
  void addOrUpdate(ServerLine line) {
    reconfigure(line.render(), null);
  }

  void change(int id, UnaryOperator<ServerLine> modification) {
    addOrUpdate(modification.apply(managedServerLine(id)));
  }

  /**
   * Sends the reconfig once, over a connection that was just tested. The response may still be
   * lost.
   */
  private void reconfigure(String joining, String leaving) {
    committedConfig();
    try {
      client.reconfigure(joining, leaving, null, -1, new Stat());
    } catch (KeeperException.ConnectionLossException _) {
      // The server that received the request has changed its role or its address.
    } catch (KeeperException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  /** Returns the currently committed configuration. */
  QuorumConfig committedConfig() {
    return Eventually.awaitPresent("the committed configuration", this::read);
  }

  private Optional<QuorumConfig> read() throws KeeperException, InterruptedException {
    client.sync("/");
    var text = new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8);
    return QuorumConfig.parse(text);
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
