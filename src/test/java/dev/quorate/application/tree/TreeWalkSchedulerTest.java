package dev.quorate.application.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TreeWalkSchedulerTest {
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
