package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.UserSession;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** The members protect an application whose resources have only the required fields. */
class DefaultAccessIT extends EnsembleTestBase {
  private static final String NAMESPACE = "default";
  private static final int BATCH_SIZE = 1000;

  @BeforeAll
  void startEnsemble() {
    // The largest subtree needs more memory than the other tests.
    var manifest = Manifests.ensemble(ZK, 1).replace("256Mi", "512Mi").replace("96Mi", "256Mi");
    startEnsemble("default-access", manifest);
  }

  /** Returns a session of the owner, whose chroot is the top-level znode with its name. */
  private UserSession startApplication(String name) throws Exception {
    user.apply(Manifests.user(NAMESPACE, name, "Password"));
    user.apply(Manifests.znode(NAMESPACE, name, "path: /%1$s\n  owner: %1$s".formatted(name)));
    var znode = kubernetes.resources(ZookeeperZnode.class).inNamespace(NAMESPACE).withName(name);
    cluster.await(() -> {
      var protection = Conditions.find(znode.get().getStatus().conditions(), "Protected");
      assertThat(protection.orElseThrow().message()).startsWith("the members deny");
      assertThat(protection.orElseThrow().status()).isEqualTo("True");
      assertThat(UserSession.secretData(cluster, secretOf(name))).containsKey("ZOOKEEPER_CHROOT");
    });
    return UserSession.of(cluster, secretOf(name));
  }

  private static String secretOf(String name) {
    return NAMESPACE + "/" + name + "-zookeeper";
  }

  private void delete(Class<? extends HasMetadata> type, String name) {
    var resource = kubernetes.resources(type).inNamespace(NAMESPACE).withName(name);
    resource.delete();
    cluster.await(name + " is gone", () -> resource.get() == null);
  }

  @Test
  @Order(1)
  void anonymousClientCannotUseAnyNewOpenZnode() throws Exception {
    try (var owner = startApplication("orders");
        var anonymous = UserSession.anonymous(cluster, "")) {
      assertThatThrownBy(() -> anonymous.delete("/orders")).isInstanceOf(NoAuthException.class);
      for (int i = 0; i < 50; i++) {
        owner.createOpen("/" + i);
        var path = "/orders/" + i;
        assertThat(anonymous.canRead(path)).as(path).isFalse();
        assertThatThrownBy(() -> anonymous.write(path)).isInstanceOf(NoAuthException.class);
      }
      owner.write("/0");
      owner.delete("/0");
    }
  }

  @Test
  @Order(2)
  void deletedUserLosesItsAccessOnOpenConnections() throws Exception {
    try (var owner = startApplication("billing")) {
      owner.createOpen("/open");

      delete(ZookeeperUser.class, "billing");

      cluster.await("the user is revoked", () -> !owner.canRead("/open"));
      assertThatThrownBy(() -> owner.write("/open")).isInstanceOf(NoAuthException.class);
    }
  }

  @Test
  @Order(3)
  void offboardingAlsoWorksIfTheZnodeResourceIsDeletedFirst() throws Exception {
    try (var owner = startApplication("reports");
        var anonymous = UserSession.anonymous(cluster, "")) {
      delete(ZookeeperZnode.class, "reports");
      owner.createOpen("/open");
      assertThat(anonymous.canRead("/reports/open")).isFalse();

      delete(ZookeeperUser.class, "reports");

      cluster.await("the user is revoked", () -> !owner.canRead("/open"));
      assertThatThrownBy(() -> owner.write("/open")).isInstanceOf(NoAuthException.class);
    }
  }

  @Test
  @Order(4)
  void documentedCommandLiftsTheRuleOfADeletedResource() throws Exception {
    try (var owner = startApplication("archive");
        var anonymous = UserSession.anonymous(cluster, "")) {
      delete(ZookeeperZnode.class, "archive");
      owner.createOpen("/open");
      assertThat(anonymous.canRead("/archive/open")).isFalse();

      var command = "shell zk --superuser set /zookeeper/quorate/access/subtrees/archive Open";
      var result = CliRunner.using(cluster.local().kubeconfig()).run(command.split(" ", -1));

      assertThat(result.exitCode()).as(result.err()).isZero();
      assertThat(anonymous.canRead("/archive/open")).isTrue();
    }
  }

  @Test
  @Tag("sasl")
  @Order(5)
  void ownerOfALargeSubtreeIsRevokedWithinFiveSeconds(TestReporter reporter) throws Exception {
    int batches = Math.ceilDiv(Integer.getInteger("quorate.nodes", 200_000), BATCH_SIZE);
    try (var owner = startApplication("large")) {
      for (int batch = 0; batch < batches; batch++) {
        var parent = "/" + batch;
        owner.createOpen(parent);
        owner.createOpen(IntStream.range(1, BATCH_SIZE).mapToObj(i -> parent + "/" + i).toList());
      }
      var last = "/%d/%d".formatted(batches - 1, BATCH_SIZE - 1);
      long start = System.nanoTime();

      kubernetes.resources(ZookeeperUser.class).inNamespace(NAMESPACE).withName("large").delete();
      cluster.await("the user is revoked", () -> !owner.canRead("/0/1") && !owner.canRead(last));

      var elapsed = Duration.ofNanos(System.nanoTime() - start);
      reporter.publishEntry(
          "revocation with %d znodes".formatted(batches * BATCH_SIZE), elapsed.toString());
      assertThat(elapsed).isLessThan(Duration.ofSeconds(5));
    }
  }
}
