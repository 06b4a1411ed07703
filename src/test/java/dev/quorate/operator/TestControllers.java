package dev.quorate.operator;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.runtime.loop.LoopHealth;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.util.List;
import java.util.function.BiConsumer;

/** Creates the controllers of an operator that reconciles only ensembles. */
final class TestControllers {
  private TestControllers() {}

  static OperatorProcess.Controllers of(
      Reconciler<ZookeeperCluster> reconciler, BiConsumer<String, String> onDeleted) {
    return of(reconciler, onDeleted, () -> {});
  }

  static OperatorProcess.Controllers of(
      Reconciler<ZookeeperCluster> reconciler,
      BiConsumer<String, String> onDeleted,
      Runnable warmUp,
      LoopHealth... otherLoops) {
    return new OperatorProcess.Controllers(
        reconciler, onDeleted, warmUp, () -> 0, () -> 0, List.of(otherLoops), () -> {}, () -> {});
  }
}
