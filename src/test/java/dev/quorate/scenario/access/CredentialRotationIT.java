package dev.quorate.scenario.access;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.login.CredentialRotationScenario;
import dev.quorate.testing.Manifests;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Applications that use a large znode tree must not notice the rotation of passwords and CAs. */
@Tag("roll")
class CredentialRotationIT extends EnsembleTestBase {
  @AutoClose private CredentialRotationScenario changes;

  @BeforeAll
  void startEnsembleWithLargeTree() throws Exception {
    startEnsemble(
        "logins",
        Manifests.ensemble("zk", 3, "tls: {clients: Accepted}")
            .replace("96Mi", "192Mi")
            .replace("memory: 256Mi", "memory: 512Mi"));
    CredentialRotationScenario.manifests("default").forEach(user::apply);
    changes =
        new CredentialRotationScenario(kubernetes, "default", port -> Optional.of(servers(port)));
    changes.fillTree(Integer.getInteger("quorate.nodes", 2_000));
  }

  private String servers(String port) {
    return cluster.liveMembers("zk").addresses().values().stream()
        .map(address -> address + ":" + port)
        .collect(Collectors.joining(","));
  }

  @Test
  @Order(1)
  void passwordRotationRejectsNoClient(TestReporter reporter) throws Exception {
    changes.rotatePassword(reporter);
  }

  @Test
  @Order(2)
  void caRotationRejectsNoClient(TestReporter reporter) throws Exception {
    changes.rotateCas(reporter);
  }
}
