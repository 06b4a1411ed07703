package dev.quorate.e2e.security;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.login.CredentialRotationScenario;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Applications that use a large znode tree must not notice the rotation of passwords and CAs. */
@Tag("node")
class CredentialRotationE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-logins";

  @AutoClose private CredentialRotationScenario changes;

  @BeforeAll
  void startEnsembleWithLargeTree() throws Exception {
    setUpInNamespace(NAMESPACE);
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace("spec:\n  replicas", "spec:\n  tls: {clients: Accepted}\n  replicas")
            .replace("96Mi", "192Mi")
            .replace("256Mi", "512Mi"));
    zk.awaitReady();
    CredentialRotationScenario.manifests(NAMESPACE).forEach(zk::apply);
    changes = new CredentialRotationScenario(cluster.client(), NAMESPACE, _ -> Optional.empty());
    changes.fillTree(50_000);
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
