package dev.quorate.tenant.user.plan;

import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.revocation.DepartureCause;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A ZookeeperUser with its Secret, two ensembles, and an operator that executes the plans of the
 * real planner in memory. The operator can crash after any write.
 */
final class SimulatedUser {

  private static final int MAX_PLANS = 6;

  final List<SimulatedEnsemble> ensembles;

  /** Called before each write, with the ensemble that the plan is for. */
  BiConsumer<SimulatedEnsemble, UserWrite> beforeWrite = (_, _) -> {};

  /** Null while the resource does not exist. */
  ZookeeperUser resource;

  Optional<Secret> secret = Optional.empty();
  Optional<KnownUser> known = Optional.empty();
  Instant now = Instant.parse("2027-01-01T00:00:00Z");

  private final boolean isNamespaced;
  private final UserPlanner planner;
  private int counter;
  private int writesBeforeCrash;

  SimulatedUser(boolean isNamespaced, AccessEnforcement enforcement) {
    this.isNamespaced = isNamespaced;
    ensembles =
        List.of(
            new SimulatedEnsemble("first", enforcement),
            new SimulatedEnsemble("second", enforcement));
    planner = new UserPlanner(() -> "password-" + ++counter, () -> "_%08x".formatted(++counter));
  }

  void create(SimulatedEnsemble ensemble, UserType type) {
    resource = new ZookeeperUser();
    resource.setMetadata(
        new ObjectMetaBuilder()
            .withName("orders")
            .withNamespace("shop")
            .withUid("uid-" + ++counter)
            .withGeneration(0L)
            .withCreationTimestamp(now.toString())
            .build());
    setSpec(ensemble, type);
  }

  void setSpec(SimulatedEnsemble ensemble, UserType type) {
    resource.getMetadata().setGeneration(resource.getMetadata().getGeneration() + 1);
    resource.setSpec(
        Yaml.parse(
            ZookeeperUserSpec.class,
            "{clusterRef: {name: %s, namespace: zoo}, type: %s}",
            ensemble.id().getName(),
            type == UserType.SASL ? "Sasl" : "Password"));
  }

  void request(String annotation) {
    resource.getMetadata().getAnnotations().put(annotation, "request-" + ++counter);
  }

  void delete() {
    resource.getMetadata().setDeletionTimestamp(now.toString());
    collectGarbage();
  }

  private void collectGarbage() {
    if (resource.isMarkedForDeletion() && resource.getFinalizers().isEmpty()) {
      resource = null;
      secret = Optional.empty();
      known = Optional.empty();
    }
  }

  SimulatedEnsemble ensemble() {
    return find(UserFacts.clusterOf(resource).orElseThrow());
  }

  private SimulatedEnsemble find(ResourceID id) {
    return ensembles.stream()
        .filter(ensemble -> ensemble.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  Optional<String> password() {
    return secret.flatMap(found -> SecretData.decode(found.getData(), ResourceKeys.PASSWORD));
  }

  /**
   * Runs one reconciliation, or the sweeper, and crashes instead of exceeding a number of writes.
   */
  void reconcile(int maxWrites) {
    writesBeforeCrash = maxWrites;
    now = now.plusSeconds(2);
    if (!(sweep() && (resource == null || runPlans()))) {
      known = Optional.empty();
      ensembles.forEach(ensemble -> ensemble.subtree = Optional.empty());
    }
  }

  private boolean sweep() {
    for (var ensemble : ensembles) {
      var uid = ensemble.registered.uid();
      // The sweeper may be too late for a recreated user, except in a different ensemble.
      boolean isAbsent =
          resource == null
              || (!resource.getMetadata().getUid().equals(uid) && ensemble() != ensemble);
      if (isAbsent && ensemble.registered.isRevokedByAbsenceFrom(ensemble.cached())) {
        var absent = new ZookeeperUser();
        absent.setMetadata(
            new ObjectMetaBuilder().withName("orders").withNamespace("shop").build());
        if (!execute(ensemble, planner.planAbsence(facts(absent, ensemble, Optional.empty())))) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean runPlans() {
    for (int count = 0; count < MAX_PLANS; count++) {
      var left =
          IssuedFor.of(resource)
              .map(IssuedFor::cluster)
              .filter(id ->
                  resource.isMarkedForDeletion()
                      || DepartureRule.hasMoved(resource, id, lookUp(ensemble())));
      var ensemble = left.map(this::find).orElseGet(this::ensemble);
      var plan = planner.plan(facts(resource, ensemble, left.map(_ -> DepartureCause.DELIBERATE)));
      if (!execute(ensemble, plan.writes())) {
        return false;
      }
      if (plan.outcome() instanceof UserPlan.Report report) {
        setStatus(report);
      }
      if (!(plan.outcome() instanceof UserPlan.PlanAgain)) {
        return true;
      }
    }
    throw new AssertionError("the plans do not end");
  }

  private UserFacts facts(
      ZookeeperUser user, SimulatedEnsemble ensemble, Optional<DepartureCause> departure) {
    return new UserFacts(
        user,
        secret,
        Optional.empty(),
        known,
        ensemble.subtrees(),
        departure,
        lookUp(ensemble),
        Optional.of(ensemble.facts()),
        false,
        isNamespaced,
        now);
  }

  private static EnsembleLookup.Result lookUp(SimulatedEnsemble ensemble) {
    return ensemble.isPaused
        ? new EnsembleLookup.Result.Paused(
            ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, "paused"))
        : new EnsembleLookup.Result.Found(ensemble.cached());
  }

  /** Returns false after a crash. */
  private boolean execute(SimulatedEnsemble ensemble, List<UserWrite> writes) {
    for (var write : writes) {
      if (write instanceof UserWrite.BestEffort(var nested)) {
        if (!execute(ensemble, nested)) {
          return false;
        }
      } else if (writesBeforeCrash-- == 0) {
        return false;
      } else {
        beforeWrite.accept(ensemble, write);
        execute(ensemble, write);
      }
    }
    return true;
  }

  private void execute(SimulatedEnsemble ensemble, UserWrite write) {
    switch (write) {
      case UserWrite.ChangeRecord(var change) ->
          ensemble.revocations = change.apply(ensemble.revocations);
      case UserWrite.PutLogins(var logins) -> logins.forEach(ensemble::put);
      case UserWrite.RemoveLogins _ -> ensemble.logins.clear();
      case UserWrite.ApplySecret(var desired) -> applySecret(desired);
      case UserWrite.ClearSecret clear -> clearSecret(clear);
      case UserWrite.SetFinalizer finalizer -> setFinalizer(finalizer);
      case UserWrite.Register(var entry) -> ensemble.registered = entry;
      case UserWrite.Unregister _ -> ensemble.registered = IssuedUser.parse("");
      case UserWrite.Remember(var user) -> remember(user);
      case UserWrite.Forget _ -> known = Optional.empty();
      case UserWrite.BestEffort _ -> throw new AssertionError("is executed write by write");
    }
  }

  private void remember(KnownUser user) {
    if (user.unpublished().isPresent() && known.flatMap(KnownUser::unpublished).isEmpty()) {
      ensemble().subtree = ensemble().subtree.filter(SubtreeEntry::isProvisioned);
    }
    known = Optional.of(user);
  }

  private void applySecret(Secret desired) {
    var created =
        secret.map(old -> old.getMetadata().getCreationTimestamp()).orElse(now.toString());
    secret =
        Optional.of(
            desired.edit().editMetadata().withCreationTimestamp(created).endMetadata().build());
  }

  private void clearSecret(UserWrite.ClearSecret clear) {
    var cleared = secret.orElseThrow().edit().build();
    cleared.getData().keySet().removeAll(clear.keys());
    clear
        .annotations()
        .forEach(
            (key, value) -> cleared.getMetadata().getAnnotations().compute(key, (_, _) -> value));
    secret = Optional.of(cleared);
  }

  private void setFinalizer(UserWrite.SetFinalizer write) {
    var metadata = resource.getMetadata();
    metadata.setFinalizers(write.isSet() ? List.of(Labels.REVOKE) : List.of());
    var text = write.issuedFor().map(issued -> issued.toAnnotation(resource)).orElse(null);
    metadata.getAnnotations().compute(Labels.ISSUED_FOR, (_, _) -> text);
    collectGarbage();
  }

  private void setStatus(UserPlan.Report report) {
    long generation = resource.getMetadata().getGeneration();
    var ready =
        new StatusConditions(null, generation, now)
            .toCondition(StatusConditions.READY, report.ready());
    resource.setStatus(
        new ZookeeperUserStatus(
            generation, report.identity().orElse(null), null, null, List.of(ready), null));
  }

  /** Lets the operator and the ensembles work without a crash, until nothing is left to do. */
  void settle() {
    ensembles.forEach(ensemble -> ensemble.isPaused = false);
    for (int round = 0; round < 8; round++) {
      reconcile(Integer.MAX_VALUE);
      ensembles.forEach(ensemble -> ensemble.catchUp(known));
    }
  }
}
