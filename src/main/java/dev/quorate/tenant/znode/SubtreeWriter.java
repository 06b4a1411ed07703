package dev.quorate.tenant.znode;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.PathRules;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.acl.UngrantedEntries;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.WalkStatus;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.tenant.shared.SessionPool;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.walk.TreeWalkScheduler;
import dev.quorate.tenant.walk.WalkTarget;
import dev.quorate.tenant.znode.plan.AppliedSubtree;
import dev.quorate.tenant.znode.plan.SubtreeGate;
import dev.quorate.tenant.znode.plan.ZnodeConfigMap;
import dev.quorate.tenant.znode.plan.ZnodeFacts;
import dev.quorate.tenant.znode.plan.ZnodePlan;
import dev.quorate.tenant.znode.plan.ZnodePlan.RootStep;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.TreeQuota;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Executes the {@link ZnodePlan} of one reconciliation: writes the root znode, its ancestors and
 * its quota, saves the state in the ConfigMap, and updates the index. The znodes below the root are
 * left to a walk in the background.
 *
 * <p>It also writes the rule that the members enforce for the path. A <em>gate</em> is the rule
 * with which they deny each request in the subtree that the root's ACL does not allow.
 */
final class SubtreeWriter {

  private final Dependencies dependencies;
  private final ZnodeFacts facts;
  private final TreeSession session;
  private final AccessRecords records;
  private ZnodeConfigMap configMap;

  /** What the writers of all reconciliations share. */
  record Dependencies(
      ZnodeObserver observer,
      UserZnodeIndex index,
      TreeWalkScheduler scheduler,
      SessionPool sessions) {}

  SubtreeWriter(Dependencies dependencies, ZnodeFacts facts, TreeSession session) {
    this.dependencies = dependencies;
    this.facts = facts;
    this.session = session;
    records = new AccessRecords(new OperatorZnodes(session));
    configMap = facts.configMap();
  }

  /** Returns empty if a client has changed the root znode since it was observed. */
  Optional<AppliedSubtree> apply(ZnodePlan.Apply plan) throws RequestFailedException {
    var tree = plan.tree();
    if (configMap.savedState().isPresent()) {
      // Save the granted users first, so that they can be revoked even if the operator stops here.
      // A client may create a missing root first, so its origin counts as unknown until then.
      var origin = plan.rootStep() == RootStep.CREATE ? RootZnodeOrigin.FOUND : plan.origin();
      save(
          facts.nextState(
              plan, origin, dependencies.scheduler().isCurrent(facts.id(), tree, plan.users())));
    }
    var ancestors = ancestorsOf(tree, plan.users());
    if (!prepareRoot(plan, ancestors)) {
      return Optional.empty();
    }
    updateRootAcl(plan);
    ancestors.updateAcls();
    recordKeptPaths(tree.path());
    var quotaProblem = applyQuota(tree);
    var walk = scheduleWalk(tree, plan.users());
    var rootAcl = readAcl(tree.path());
    var gate = recordRule(plan, walk, rootAcl);
    var state = facts.nextState(plan, plan.origin(), walk.isCurrent());
    save(state);
    updateIndex(tree, walk, state);
    return Optional.of(
        new AppliedSubtree(walk, gate, rootAcl, readAcl(tree.parent()), quotaProblem));
  }

  /** Keeps the ACLs and the rule in line with the last valid spec. */
  WalkStatus preserve(ZnodePlan.Preserve plan) throws RequestFailedException {
    var tree = plan.tree();
    ancestorsOf(tree, plan.users()).updateAcls();
    var walk = scheduleWalk(tree, plan.users());
    var gate = gateOf(tree, facts.competitors().rules());
    if (facts.competitors().findPathConflict(/* isProvisioned= */ true).isPresent()) {
      writeRule(gate, gate.forContestedPath(walk));
    } else if (facts.root().isPresent()) {
      writeRule(gate, gate.forRejectedSpec(walk, facts.savedState().protection()));
    }
    updateIndex(tree, walk, facts.savedState());
    return walk;
  }

  private AncestorZnodes ancestorsOf(DesiredSubtree tree, UserIdentities users) {
    boolean removesAnyUser = tree.aclPolicy().otherUsers().removesAnyUser();
    Predicate<String> isDeletedUser =
        name ->
            !users.existing().contains(name)
                && dependencies.index().isPermanentlyDeleted(name, facts.now());
    Predicate<String> isForeignUser =
        name -> removesAnyUser && users.find(name).isEmpty() && !facts.isAwaitingReconcile(name);
    return new AncestorZnodes(session, tree, users, isDeletedUser, isForeignUser);
  }

  /** Returns false if a client has created or changed the root first. */
  private boolean prepareRoot(ZnodePlan.Apply plan, AncestorZnodes ancestors)
      throws RequestFailedException {
    var tree = plan.tree();
    return switch (plan.rootStep()) {
      case KEEP -> true;
      case CREATE_FOR_TENANT -> AncestorZnodes.createTop(session, tree.path());
      case CREATE -> {
        ancestors.create();
        yield session.create(tree.path(), tree.aclPolicy().aclForNewRoot(plan.users()), "");
      }
      case TAKE_OVER -> {
        // The creator of an empty znode could otherwise continue to use it.
        var root = facts.root().orElseThrow();
        var acl = tree.aclPolicy().aclForRoot(tree.adopt() ? root.acl() : List.of(), plan.users());
        yield root.unused()
            ? session.recreate(tree.path(), root, acl)
            : session.setAcl(tree.path(), root, acl);
      }
    };
  }

  /** An outdated ACL of the root suggests that older data was restored, so it forces a walk. */
  private void updateRootAcl(ZnodePlan.Apply plan) throws RequestFailedException {
    var path = plan.tree().path();
    var root = session.readAcl(path);
    if (root.isEmpty()) {
      return;
    }
    var desired = plan.tree().aclPolicy().aclForRoot(root.get().acl(), plan.users());
    // The next reconciliation handles a concurrent change of the ACL.
    if (!desired.isEmpty()
        && !AclPolicy.isEquivalent(desired, root.get().acl())
        && session.setAcl(path, root.get(), desired)) {
      dependencies.scheduler().invalidate(facts.id());
    }
  }

  private List<AclEntry> readAcl(String path) throws RequestFailedException {
    return session.readAcl(path).map(ZnodeWithAcl::acl).orElseGet(List::of);
  }

  /**
   * Records which paths below this one stay with resources of other namespaces (tenants). The
   * resources' ages cannot show that, because a restore changes them.
   */
  private void recordKeptPaths(String path) throws RequestFailedException {
    var competitors = facts.competitors();
    if (!competitors.mayContainTenant(facts.ensemble().ensemble())
        || AncestorZnodes.hasUnmanagedTop(session, path)) {
      return;
    }
    var kept =
        competitors.findKeptPaths(session.readAcl(competitors.recordedBelow().toList()).keySet());
    if (!kept.equals(competitors.keptPaths().get(path))) {
      records.setKeptPaths(path, kept);
    }
  }

  /** Returns why the desired quota is not in effect. */
  private Optional<ConditionValue> applyQuota(DesiredSubtree tree) throws RequestFailedException {
    return switch (tree.quota()) {
      case DesiredQuota.Limited(TreeQuota limits) -> setQuota(tree, limits);
      case DesiredQuota.Invalid(ConditionValue problem) -> Optional.of(problem);
      case DesiredQuota.Conflicting(ConditionValue problem) -> {
        TreeQuota.removeIfManaged(session, tree.path());
        yield Optional.of(problem);
      }
      case DesiredQuota.None _ -> {
        TreeQuota.removeIfManaged(session, tree.path());
        yield Optional.empty();
      }
    };
  }

  private Optional<ConditionValue> setQuota(DesiredSubtree tree, TreeQuota limits)
      throws RequestFailedException {
    var path = tree.path();
    // A tenant's resource may be rejected or deleted, and then does not remove its own quota.
    if (!tree.isCrossNamespace() && !AncestorZnodes.hasUnmanagedTop(session, path)) {
      TreeQuota.removeManagedAboveAndBelow(session, path);
    }
    var conflict = TreeQuota.findAncestorWithQuota(session, path);
    if (conflict.isEmpty()) {
      conflict = TreeQuota.findDescendantWithUnmanagedQuota(session, path);
    }
    if (conflict.isEmpty()) {
      limits.set(session, path);
    }
    return conflict.map(other ->
        ConditionValue.invalidSpec(
            ("spec.quota: %s already has a quota, and ZooKeeper does not support nested quotas;"
                    + " remove one of the two quotas")
                .formatted(other)));
  }

  /** The walk outlives this writer, and must not keep the facts in memory. */
  private WalkStatus scheduleWalk(DesiredSubtree tree, UserIdentities users) {
    var shared = dependencies;
    var ensemble = facts.ensemble();
    var competitors = facts.competitors();
    return shared
        .scheduler()
        .scheduleIfDue(
            ensemble.id(),
            facts.id(),
            new WalkTarget(
                tree, users, () -> shared.observer().currentNeighbors(competitors, ensemble)),
            gateOf(tree, competitors.rules()).isClosed(),
            () -> shared.sessions().exclusive(ensemble));
  }

  private SubtreeGate gateOf(DesiredSubtree tree, PathRules rules) {
    return new SubtreeGate(facts.ensemble().running().access(), rules, tree);
  }

  /** Writes the rule of a valid spec, and returns the gate as it is afterwards. */
  private SubtreeGate recordRule(ZnodePlan.Apply plan, WalkStatus walk, List<AclEntry> rootAcl)
      throws RequestFailedException {
    var tree = plan.tree();
    boolean isUnused =
        facts.root().stream().allMatch(root -> root.children() == 0)
            && UngrantedEntries.find(tree.path(), rootAcl, tree.aclPolicy(), plan.users())
                .isEmpty();
    boolean isLifted = facts.znode().getSpec().protect() == ZnodeProtection.TOP;
    var before = gateOf(tree, facts.competitors().rules());
    var after = writeRule(before, before.forValidSpec(walk, isUnused, isLifted));
    if (after.recorded().hasOwnGate() && tree.aclPolicy().protectsAll()) {
      removeLeftoverRules(tree.path());
    }
    return after;
  }

  private SubtreeGate writeRule(SubtreeGate gate, Optional<SubtreeRule> rule)
      throws RequestFailedException {
    if (rule.isEmpty()) {
      return gate;
    }
    var tree = gate.tree();
    if (rule.get() == SubtreeRule.EVERYTHING && !gate.recorded().isGated()) {
      // A nested resource may be unable to write its rule, or may be gone while a tenant keeps the
      // path. Any rule keeps this gate away from its clients.
      for (var nested : tree.neighbors().nestedPaths()) {
        records.setRuleIfAbsent(nested, SubtreeRule.OPEN);
      }
    }
    records.setRule(tree.path(), rule.get());
    return gateOf(tree, records.findRules(tree.path()));
  }

  /**
   * Removes the rules that deleted resources have left below a gate. Their znodes now belong to
   * this subtree, and such a rule would exempt them from the gate.
   */
  private void removeLeftoverRules(String root) throws RequestFailedException {
    // A resource exists before its rule does, so the rules must be read before the neighbors.
    var paths = records.findPathsBelow(root);
    if (paths.isEmpty()) {
      return;
    }
    var neighbors = dependencies.observer().currentNeighbors(facts.competitors(), facts.ensemble());
    for (var path : paths) {
      boolean isLeftover =
          Stream.concat(neighbors.nestedPaths().stream(), neighbors.requestedPaths().stream())
              .noneMatch(nested -> ZnodePath.isWithin(path, nested));
      if (isLeftover) {
        records.clearRule(path);
      }
    }
  }

  private void save(SavedSubtreeState state) {
    var changed = configMap.findChange(state, facts.ensemble());
    if (changed.isPresent()) {
      var writer = new ObjectWriter(dependencies.observer().client());
      configMap
          .current()
          .ifPresent(old -> OwnedObjectMetadata.removeStaleOwner(old, facts.znode(), writer));
      writer.apply(changed.get());
      configMap = new ZnodeConfigMap(facts.znode(), changed);
    }
  }

  private void updateIndex(DesiredSubtree tree, WalkStatus walk, SavedSubtreeState state) {
    var ownership = tree.ownership();
    var entry =
        new SubtreeEntry(
            facts.ensemble().id(),
            tree.path(),
            ownership.hasUserOwner()
                ? Optional.of(UserIdentity.toResourceId(ownership.owner()))
                : Optional.empty(),
            walk.logins(),
            walk.remainingAccess().recreated(),
            state,
            Instant.parse(facts.znode().getMetadata().getCreationTimestamp()));
    dependencies.index().putSubtree(facts.znode(), entry);
  }
}
