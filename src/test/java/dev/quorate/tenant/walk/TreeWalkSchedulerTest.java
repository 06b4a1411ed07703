package dev.quorate.tenant.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TreeWalkSchedulerTest {
  private static final ResourceID CLUSTER = new ResourceID("zk", "shop");

  /** A session for each rotation would exhaust the operator's memory and its connection limit. */
  @Test
  void rotationsOfOneEnsembleShareOneSession() throws Exception {
    var finished = ConcurrentHashMap.<ResourceID>newKeySet();
    try (var server = EmbeddedZooKeeper.start();
        var admin = server.superuserSession();
        var scheduler = new TreeWalkScheduler(InstantSource.system(), finished::add)) {
      var roots = IntStream.range(0, 12).mapToObj(number -> "/tenant" + number).toList();
      for (var root : roots) {
        admin.create(root, List.of(AclEntry.forAnyone(Permission.ALL)), "");
        var target = NewZnodeAclUpdaterTest.target(root);
        scheduler.scheduleIfDue(
            CLUSTER, new ResourceID(root), target, false, server::superuserSession);
      }
      Eventually.passes(() -> assertThat(finished).hasSameSizeAs(roots));
      Eventually.passes(() -> assertThat(server.connectionCount()).isEqualTo(2));

      scheduler.stop(new ResourceID(roots.getFirst()));
      var oldLogin =
          List.of(AclEntry.of(NewZnodeAclUpdaterTest.logins("old").getFirst(), Permission.ALL));
      for (var root : roots) {
        admin.create(root + "/new", oldLogin, "");
      }

      for (var root : roots.subList(1, roots.size())) {
        Eventually.passes(
            () -> assertThat(admin.readAcl(root + "/new").orElseThrow().acl()).hasSize(2));
      }
      assertThat(admin.readAcl(roots.getFirst() + "/new").orElseThrow().acl()).isEqualTo(oldLogin);
      roots.forEach(root -> scheduler.stop(new ResourceID(root)));
      Eventually.passes(() -> assertThat(server.connectionCount()).isOne());
    }
  }

  /** Otherwise the walk would keep changing the ACLs of a subtree that nothing manages any more. */
  @Test
  void stopInterruptsTheRunningWalk() throws Exception {
    var znode = new ResourceID("orders", "shop");
    var hasStarted = new CompletableFuture<Boolean>();
    var hasStopped = new CompletableFuture<Boolean>();
    var wasInterrupted = new CompletableFuture<Boolean>();
    try (var server = EmbeddedZooKeeper.start();
        var scheduler = new TreeWalkScheduler(InstantSource.system(), _ -> {})) {
      Supplier<TreeSession> sessions =
          () -> {
            hasStarted.complete(true);
            hasStopped.join();
            wasInterrupted.complete(Thread.currentThread().isInterrupted());
            return server.superuserSession();
          };
      var tree = NewZnodeAclUpdaterTest.target().tree();
      scheduler.scheduleIfDue(
          CLUSTER,
          znode,
          new WalkTarget(tree, UserIdentities.of(new TreeMap<>()), tree::neighbors),
          false,
          sessions);
      hasStarted.join();

      scheduler.stop(znode);
      hasStopped.complete(true);

      assertThat(wasInterrupted.join()).isTrue();
    }
  }
}
