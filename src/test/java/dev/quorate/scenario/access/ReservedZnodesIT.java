package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.UserLogin;
import dev.quorate.testing.Manifests;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that clients cannot change ZooKeeper's own znodes in an ensemble without users. */
@Tag("sasl")
class ReservedZnodesIT extends EnsembleTestBase {
  private String permissions(String path) throws Exception {
    try (var anonymous = new UserLogin.Session(liveMembers.connect())) {
      return anonymous.permissions(path);
    }
  }

  private void awaitLock() {
    cluster.await(() -> {
      assertThat(permissions("/zookeeper")).isEqualTo("r");
      assertThat(permissions("/zookeeper/quota")).isEqualTo("r");
    });
  }

  private void run(String... arguments) {
    var result = CliRunner.using(cluster.local().kubeconfig()).run(arguments);
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  @Test
  void quotaTreeIsReadOnlyFromTheStartAndAfterRestoringAnOpenOne(@TempDir Path folder)
      throws Exception {
    startEnsemble("reserved-znodes", Manifests.ensemble(ZK, 1));
    awaitLock();
    run("shell", ZK, "create", "/own");
    run("shell", ZK, "--superuser", "setquota", "-n", "5", "/own");
    assertThat(permissions("/zookeeper/quota/own/zookeeper_limits")).isEqualTo("r");
    run("shell", ZK, "create", "/app");
    run("shell", ZK, "--superuser", "setAcl", "/zookeeper/quota", "world:anyone:cdrwa");
    run("shell", ZK, "setquota", "-n", "5", "/app");
    var file = folder.resolve("open.backup").toString();
    run("backup", ZK, "--file", file);
    assertThat(permissions("/zookeeper/quota")).isEqualTo("rw");

    run("restore", ZK, file, "--replace");

    awaitLock();
    cluster.await(
        () -> assertThat(permissions("/zookeeper/quota/app/zookeeper_limits")).isEqualTo("r"));
  }
}
