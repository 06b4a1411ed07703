package dev.quorate.operator;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.reconcile.ReconcilerComponents;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerIdMapping;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Warms up the JVM by simulating the first reconciliation of a made-up ensemble. It validates,
 * plans and serializes everything, but sends no requests. The first real reconciliation of a
 * replica then does not have to wait for class loading.
 */
record WarmUp(
    ReconcilerComponents components,
    OperatorDefaults defaults,
    KubernetesSerialization serialization)
    implements Runnable {
  private static final String SAMPLE_CLUSTER =
      """
      {"apiVersion": "zookeeper.quorate.dev/v1beta1", "kind": "ZookeeperCluster",
       "metadata": {"namespace": "rehearsal", "name": "rehearsal", "uid": "0", "generation": 1},
       "spec": {"replicas": 3, "storage": {"data": {"size": "1Gi"}},
                "pod": {"resources": {"limits": {"memory": "1Gi"}}}}}
      """;

  @Override
  public void run() {
    var cluster = serialization.unmarshal(SAMPLE_CLUSTER, ZookeeperCluster.class);
    switch (components
        .validator()
        .validate(cluster, new ValidationContext(defaults, Optional.empty()))) {
      case ValidationResult.Invalid invalid ->
          throw new IllegalStateException(
              "the sample cluster for the warm-up is invalid: " + invalid);
      case ValidationResult.Valid valid -> run(cluster, valid);
    }
  }

  private void run(ZookeeperCluster cluster, ValidationResult.Valid valid) {
    var state = emptyState(valid.ensemble().names());
    var plan = components.planner().plan(valid.ensemble(), state);
    var applied = plan.actions().stream().filter(Action.Apply.class::isInstance).toList();
    applied.forEach(action -> serialization.clone(((Action.Apply) action).desired()));
    var summary = new ReconcileSummary.Planned(valid, state, plan, ExecutionResult.none());
    cluster.setStatus(components.statusComputer().compute(null, 1L, summary, state.now()));
    serialization.clone(cluster);
  }

  private static ObservedState emptyState(ResourceNames resourceNames) {
    return new ObservedState(
        Instant.EPOCH,
        List.of(),
        false,
        List.of(),
        Probed.known(Optional.empty()),
        Map.of(),
        SuperuserFacts.ABSENT,
        TlsFacts.NONE,
        new TreeMap<>(),
        QuorumView.of(resourceNames, List.of()),
        ServerIdMapping.DEFAULT,
        SourceEnsembleFacts.NONE,
        StableAddressFacts.DISABLED,
        AuthFacts.NONE,
        RecordedFacts.NONE);
  }
}
