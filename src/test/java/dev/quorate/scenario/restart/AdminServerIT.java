package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests an ensemble that was created by an operator version that did not bind the admin server to
 * the loopback address.
 */
@Tag("roll")
class AdminServerIT extends EnsembleTestBase {
  private static final String POD = "zk-0";

  /** The membership ConfigMap of such an ensemble has no admin server address. */
  @BeforeAll
  void startEnsembleWithoutAdminAddress() {
    startEnsemble("admin-server", Manifests.ensemble(ZK, 1));
    assertThat(isAdminPortOpen()).isFalse();
    kubernetes
        .configMaps()
        .withName("zk-membership")
        .edit(configMap -> {
          configMap.getData().remove(RecordKeys.ADMIN_ADDRESS);
          return configMap;
        });
  }

  private boolean isAdminPortOpen() {
    var address = liveMembers.addresses().get(POD);
    if (address == null) {
      return false;
    }
    try (var socket = new Socket(address, ServerPort.ADMIN)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  private boolean isAdminPortInTemplate() {
    var set = kubernetes.apps().statefulSets().withName(ZK);
    return set
        .get()
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst()
        .getPorts()
        .stream()
        .anyMatch(port -> port.getContainerPort() == ServerPort.ADMIN);
  }

  @Test
  @Order(1)
  void existingEnsembleKeepsOpenAdminPortWithoutRestart() {
    var before = liveMembers.uids();
    cluster.await("the template is that of an old ensemble", this::isAdminPortInTemplate);
    user.awaitReady(ZK);
    assertThat(liveMembers.uids()).isEqualTo(before);

    kubernetes.pods().withName(POD).delete();
    cluster.await("the next pod answers others", this::isAdminPortOpen);
    user.awaitReady(ZK);
  }

  @Test
  @Order(2)
  void adminPortClosesWhenSpecSetsLoopbackAddress() {
    var before = liveMembers.uids();
    user.apply(Manifests.ensemble(ZK, 1, "config: {admin.serverAddress: 127.0.0.1}"));
    cluster.await(
        "another pod", () -> liveMembers.uids().size() == 1 && !liveMembers.uids().equals(before));
    user.awaitReady(ZK);
    assertThat(isAdminPortOpen()).isFalse();
  }
}
