package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.execute.voters.RemainingVotersCheck;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.zookeeper.session.WriteCheck;
import dev.quorate.zookeeper.session.ZooKeeperAdmin;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.SSABasedGenericKubernetesResourceMatcher;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Creates the {@link ClusterWriter} for one reconciliation from the objects that all
 * reconciliations share, such as the {@link ResourceApplier} and the ZooKeeper admin client.
 */
public final class ClusterWriterFactory {
  private final ResourceApplier applier;
  private final Supplier<String> passwords;
  private final MembershipWriter membership;
  private final RemainingVotersCheck votersCheck;
  private final InstantSource clock;

  /**
   * Creates a factory.
   *
   * @param passwords generates a new random password
   * @param clock the clock that times the queries to the members
   */
  public ClusterWriterFactory(
      ResourceApplier applier,
      Supplier<String> passwords,
      ZooKeeperAdmin admin,
      WriteCheck writeCheck,
      InstantSource clock) {
    this.membership = new MembershipWriter(admin);
    this.votersCheck = new RemainingVotersCheck(writeCheck::findFailure);
    this.clock = clock;
    this.applier = applier;
    this.passwords = passwords;
  }

  /**
   * Creates a writer.
   *
   * @param live looks up an object by kind and name, as the reconciliation observed it
   */
  public ClusterWriter create(
      Ensemble ensemble,
      ObservedState state,
      BiFunction<String, String, Optional<HasMetadata>> live,
      Context<?> context) {
    return new KubernetesWriter(
        new KubernetesWriter.PlanBasis(ensemble, state, live, clock),
        membership,
        votersCheck,
        applier,
        passwords,
        context.getClient(),
        (actual, desired) ->
            SSABasedGenericKubernetesResourceMatcher.<HasMetadata>getInstance()
                .matches(actual, desired, context));
  }
}
