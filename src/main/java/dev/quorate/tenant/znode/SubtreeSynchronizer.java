package dev.quorate.tenant.znode;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Durations;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.UngrantedEntries;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.acl.walk.TreeWalkScheduler;
import dev.quorate.tenant.acl.walk.WalkTarget;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.UserZnodeIndex.SubtreeEntry;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.znode.plan.CompetingZnodes;
import dev.quorate.tenant.znode.plan.SubtreeGate;
import dev.quorate.tenant.znode.plan.ZnodeSpecResolver;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Brings the subtree of a ZookeeperZnode to its desired state: provisions the root znode, sets the
 * quota and the rule, schedules ACL updates and saves the state in the ConfigMap. A provisioned
 * subtree is maintained even if its spec becomes invalid, because the logins (ACL identities) of
 * its users continue to change.
 *
 * @param sessionFactory opens a superuser session
 */
public record SubtreeSynchronizer(
    Function<CachedEnsemble, TreeSession> sessionFactory,
    ZnodeConfigMaps configMaps,
    RevocationStores revocationStores,
    UserZnodeIndex index,
    TreeWalkScheduler scheduler,
    BiConsumer<ZookeeperZnode, List<ClusterEvent>> eventSink,
    InstantSource clock) {
  private static final ConditionValue READY =
      ConditionValue.ofTrue(
          Reason.ZNODE_READY,
          "the znode exists, and the ConfigMap contains the connection details");

  /**
   * The longest time until an adopted root znode that the servers have deleted is created again, or
   * an ACL that protects a whole subtree is corrected.
   */
  private static final Duration ROOT_CHECK_INTERVAL = Duration.ofMinutes(1);

  private static final String ADOPTED_ROOT_NOTE =
      "the znode existed before this resource, so its type is unknown: if it is a container"
          + " or TTL znode, ZooKeeper deletes it when it has no children, and the operator"
          + " recreates it within a minute";
  private static final String STRICTER_OUTER_NOTE =
      "warning: ZookeeperZnode %s has protect: Everything, so recreating this resource would lock"
          + " out its clients; set spec.protect to Everything here too";
  private static final String ONLY_TOP_NOTE =
      "only the top znode is protected, which is the default for an existing path; set spec.protect"
          + " to Everything to protect the subtree";

  /**
   * The result of synchronizing a subtree.
   *
   * @param protection the Protected condition; empty while it is unknown
   * @param isProvisioned whether the path is provisioned, so that applications may be using it
   * @param isPremature whether a related resource has not been reconciled yet, so that the result
   *     may change shortly
   * @param events the warning about ACL entries that the spec does not grant, if they are new
   */
  record Result(
      ConditionValue ready,
      Optional<ConditionValue> protection,
      boolean isProvisioned,
      boolean isPremature,
      Duration requeueDelay,
      List<ClusterEvent> events) {
    static Result premature(ConditionValue condition, boolean isProvisioned) {
      return new Result(
          condition, Optional.empty(), isProvisioned, true, ResourceRequeueDelays.SOON, List.of());
    }

    static Result rejected(ConditionValue condition, boolean isProvisioned) {
      boolean isManaged =
          isProvisioned
              && condition.reason() != Reason.NAMESPACE_NOT_ADMITTED
              && condition.reason() != Reason.SUPERUSER_REFUSED;
      return new Result(
          condition,
          isManaged ? Optional.empty() : Optional.of(condition),
          isProvisioned,
          false,
          ResourceRequeueDelays.forCondition(condition),
          List.of());
    }
  }

  /**
   * What one reconciliation knows about a ZookeeperZnode.
   *
   * @param root the root znode before this reconciliation
   */
  private record ReconcileState(
      ZookeeperZnode znode,
      CachedEnsemble ensemble,
      TreeSession session,
      CompetingZnodes competitors,
      Revocations revocations,
      ZnodeConfigMaps.CurrentConfigMap configMap,
      SavedSubtreeState savedState,
      Optional<ZnodeWithAcl> root,
      boolean isProvisioned,
      Instant now) {
    /**
     * Falls back to {@code spec.adopt}, because earlier releases did not save the origin of the
     * root znode.
     */
    Optional<RootZnodeOrigin> rootOrigin() {
      var defaultOrigin =
          Boolean.TRUE.equals(znode.getSpec().adopt())
              ? RootZnodeOrigin.FOUND
              : RootZnodeOrigin.MADE;
      return isProvisioned
          ? savedState.rootOrigin().or(() -> Optional.of(defaultOrigin))
          : Optional.empty();
    }

    ResourceID id() {
      return ResourceID.fromResource(znode);
    }

    ResourceID cluster() {
      return EnsembleLookup.clusterId(znode, znode.getSpec().clusterRef());
    }
  }

  private ReconcileState loadState(
      ZookeeperZnode znode, CachedEnsemble ensemble, TreeSession session)
      throws RequestFailedException {
    var competitors = CompetingZnodes.of(znode, ensemble, index, session);
    var path = ZnodePath.of(znode);
    var configMap = configMaps.read(znode);
    var releasedState = index.findReleasedState(znode, clock.instant());
    boolean isSaved = configMap.isForPath(path);
    // A tenant can write both the ConfigMap and the status.
    boolean isPathAllowed =
        ZnodePath.isAllowed(znode, ensemble.ensemble().names().namespace())
            && !competitors.isOverridden();
    boolean isProvisioned =
        isPathAllowed && (isSaved || ZnodePath.wasProvisioned(znode) || releasedState.isPresent());
    var saved = isSaved ? configMap.savedState() : releasedState.orElse(SavedSubtreeState.NONE);
    var root =
        ZnodePath.validate(znode, competitors.clusterNamespace()).isEmpty()
            ? session.readAcl(path)
            : Optional.<ZnodeWithAcl>empty();
    var protection =
        isProvisioned
            ? saved.protection().recover(znode, competitors.rules())
            : ProtectionState.initial(
                znode,
                root.isPresent(),
                root.stream().allMatch(ZnodeWithAcl::isEmpty),
                competitors.rules());
    return new ReconcileState(
        znode,
        ensemble,
        session,
        competitors,
        readRevocations(znode, ensemble, session),
        configMap,
        saved.withProtection(protection),
        root,
        isProvisioned,
        clock.instant());
  }

  private Revocations readRevocations(
      ZookeeperZnode znode, CachedEnsemble ensemble, TreeSession session)
      throws RequestFailedException {
    var store = revocationStores.of(ensemble);
    var repaired = new ArrayList<String>();
    var revocations = store.synchronize(new OperatorZnodes(session), repaired::add);
    if (!repaired.isEmpty()) {
      repaired.forEach(index::requeueUser);
      var text =
          "Secret %s was missing or outdated; the operator restored it from the ensemble's data"
              .formatted(store.secretName());
      eventSink.accept(znode, List.of(ClusterEvent.of(Reason.REVOCATIONS_MISSING, text)));
    }
    return revocations;
  }

  Result synchronize(ZookeeperZnode znode, CachedEnsemble ensemble) throws RequestFailedException {
    try (var session = sessionFactory.apply(ensemble)) {
      return synchronize(loadState(znode, ensemble, session));
    }
  }

  private Result synchronize(ReconcileState state) throws RequestFailedException {
    if (state.configMap().isUnmanaged()) {
      return reject(state, state.configMap().nameConflict(state.znode()));
    }
    var resolver = newResolver(state);
    return switch (resolver.resolve(state.now())) {
      case ZnodeSpecResolver.Result.Rejected(ConditionValue condition) -> reject(state, condition);
      case ZnodeSpecResolver.Result.Pending(ConditionValue condition) ->
          Result.premature(condition, state.isProvisioned());
      case ZnodeSpecResolver.Result.Resolved(var tree, var lostUser) ->
          provision(state, tree, lostUser);
    };
  }

  private ZnodeSpecResolver newResolver(ReconcileState state) {
    return new ZnodeSpecResolver(
        state.znode(),
        state.ensemble(),
        index,
        state.competitors(),
        state.savedState(),
        state.isProvisioned());
  }

  private Result provision(
      ReconcileState state, DesiredSubtree desired, Optional<ConditionValue> lostUser)
      throws RequestFailedException {
    if (state.configMap().isForPath(desired.path())) {
      // Save the granted users first, so that their permissions can be revoked even if the operator
      // stops here.
      saveState(state, desired, state.rootOrigin(), false);
    }
    var provisioner = newProvisioner(state, desired);
    if (state.competitors().isQuotaOfTenant(state.ensemble().ensemble())) {
      provisioner.createNamespaceRoot(desired.path());
    }
    var atRoot =
        state.isProvisioned() ? provisioner.findUngrantedEntries(desired) : UngrantedEntries.NONE;
    var saved = state.rootOrigin();
    var result =
        saved.isEmpty()
            ? provisioner.provision(desired)
            : provisioner.maintain(desired, saved.get());
    return switch (result) {
      case SubtreeProvisioner.Result.Rejected(ConditionValue condition) -> reject(state, condition);
      case SubtreeProvisioner.Result.Provisioned(var tree, var changed, var origin) -> {
        if (changed) {
          scheduler.invalidate(state.id());
        }
        state.competitors().recordKeptPaths(state.session(), state.ensemble().ensemble());
        var quotaError = provisioner.applyQuota(tree);
        var walkStatus = scheduleWalk(state, tree);
        var gate = recordRule(state, tree, walkStatus);
        var savedState = saveState(state, tree, Optional.of(origin), walkStatus.isCurrent());
        updateIndex(state, tree, walkStatus, savedState);
        yield new Result(
            lostUser.or(() -> quotaError).orElseGet(() -> readyCondition(state, tree, origin)),
            new ProtectedCondition(gate, newProvisioner(state, tree))
                .compute(walkStatus, state.ensemble().ensemble().names())
                .map(found -> withRemainingAccess(found, state, tree, walkStatus)),
            true,
            false,
            Durations.min(
                origin == RootZnodeOrigin.FOUND || tree.aclPolicy().protectsAll()
                    ? ROOT_CHECK_INTERVAL
                    : ResourceRequeueDelays.STEADY_STATE,
                ResourceRequeueDelays.until(walkStatus.nextWalkTime(), state.now())),
            reportUngranted(state, tree, atRoot, walkStatus));
      }
    };
  }

  private static SubtreeGate newGate(ReconcileState state, DesiredSubtree tree) {
    return new SubtreeGate(
        new AccessRecords(new OperatorZnodes(state.session())),
        state.ensemble().running().access(),
        state.competitors().rules(),
        tree);
  }

  private SubtreeGate recordRule(
      ReconcileState state, DesiredSubtree tree, TreeWalkScheduler.WalkStatus walkStatus)
      throws RequestFailedException {
    boolean isUnused =
        state.root().stream().allMatch(root -> root.children() == 0)
            && newProvisioner(state, tree).findUngrantedEntries(tree).isEmpty();
    boolean isLifted = state.znode().getSpec().protect() == ZnodeProtection.TOP;
    var gate = newGate(state, tree).update(walkStatus, isUnused, isLifted);
    gate.removeLeftoverRules(() -> state.competitors().findNeighbors(state.ensemble()));
    return gate;
  }

  private List<ClusterEvent> reportUngranted(
      ReconcileState state,
      DesiredSubtree tree,
      UngrantedEntries atRoot,
      TreeWalkScheduler.WalkStatus walkStatus) {
    var found =
        walkStatus.lastResult().map(walk -> atRoot.plus(walk.ungranted().found())).orElse(atRoot);
    var text =
        "ACLs contained identities that the spec does not name: "
            + found.describe()
            + (tree.aclPolicy().otherUsers().areRemoved()
                ? "; the operator removes the entries of ZookeeperUsers"
                : "");
    return index.putUngranted(state.id(), found.paths().keySet())
        ? List.of(ClusterEvent.of(Reason.UNGRANTED_ACCESS, text))
        : List.of();
  }

  private UserIdentities users(ReconcileState state, DesiredSubtree tree) {
    var dismissed =
        UserReferences.dismissed(state.znode()).stream()
            .filter(name ->
                !index.isAwaitingReconcile(UserIdentity.toResourceId(name), state.cluster()))
            .toList();
    return index
        .usersOf(state.ensemble(), tree.aclPolicy()::admits, state.revocations())
        .withRevoked(dismissed, tree.aclPolicy().otherUsers().saslOwners(dismissed));
  }

  private ConditionValue withRemainingAccess(
      ConditionValue protection,
      ReconcileState state,
      DesiredSubtree tree,
      TreeWalkScheduler.WalkStatus walkStatus) {
    var successors =
        state.savedState().certificates().findSuccessors(users(state, tree), index::issueTimeOf);
    return walkStatus
        .remainingAccess()
        .addTo(protection, state.id(), UserReferences.dismissed(state.znode()), successors);
  }

  private SubtreeProvisioner newProvisioner(ReconcileState state, DesiredSubtree tree) {
    var users = users(state, tree);
    return new SubtreeProvisioner(
        state.session(),
        users,
        name -> index.isPermanentlyDeleted(name, state.now()),
        name ->
            tree.aclPolicy().otherUsers().removesAnyUser()
                && users.find(name).isEmpty()
                && !index.isAwaitingReconcile(UserIdentity.toResourceId(name), state.cluster()),
        state.now());
  }

  private TreeWalkScheduler.WalkStatus scheduleWalk(ReconcileState state, DesiredSubtree tree) {
    var target =
        new WalkTarget(
            tree, users(state, tree), () -> state.competitors().findNeighbors(state.ensemble()));
    return scheduler.scheduleIfDue(
        state.cluster(),
        state.id(),
        target,
        newGate(state, tree).isClosed(),
        () -> sessionFactory.apply(state.ensemble()));
  }

  /**
   * Reports that the resource is rejected. A subtree that was provisioned earlier stays and is
   * still maintained.
   */
  Result reject(ZookeeperZnode znode, CachedEnsemble ensemble, ConditionValue condition) {
    try (var session = sessionFactory.apply(ensemble)) {
      return reject(loadState(znode, ensemble, session), condition);
    } catch (RequestFailedException _) {
      // The next reconciliation retries the update. The reason for the rejection still applies.
      return Result.rejected(condition, ZnodePath.wasProvisioned(znode));
    }
  }

  /** A resource without access must not delay the password rotation of users it names. */
  void recordAccessDenied(ZookeeperZnode znode) {
    scheduler.stop(ResourceID.fromResource(znode));
    index.putSubtree(ResourceID.fromResource(znode), SubtreeEntry.NONE);
  }

  private Result rejectUnprovisioned(ReconcileState state, ConditionValue condition) {
    recordAccessDenied(state.znode());
    return Result.rejected(condition, false);
  }

  private Result reject(ReconcileState state, ConditionValue condition)
      throws RequestFailedException {
    if (!state.isProvisioned()) {
      return rejectUnprovisioned(state, condition);
    }
    var tree = newResolver(state).resolveFromSavedState(state.now());
    if (tree.isCrossNamespace()
        && SubtreeProvisioner.hasUnmanagedRoot(state.session(), tree.path())) {
      return rejectUnprovisioned(state, condition);
    }
    newProvisioner(state, tree).updateAncestorAcls(tree);
    var walkStatus = scheduleWalk(state, tree);
    if (state.competitors().findPathConflict(true).isPresent()) {
      newGate(state, tree).updateWhileContested(walkStatus);
    } else if (state.root().isPresent()) {
      newGate(state, tree).updateWhileRejected(walkStatus, state.savedState().protection());
    }
    updateIndex(state, tree, walkStatus, state.savedState());
    return new Result(
        condition,
        Optional.of(
            withRemainingAccess(
                condition.withMessage("the ACLs do not follow the spec; see the condition Ready"),
                state,
                tree,
                walkStatus)),
        true,
        false,
        Durations.min(
            ResourceRequeueDelays.forCondition(condition),
            ResourceRequeueDelays.until(walkStatus.nextWalkTime(), state.now())),
        reportUngranted(state, tree, UngrantedEntries.NONE, walkStatus));
  }

  /**
   * Saves the state of the subtree in the ConfigMap.
   *
   * @param origin the origin of the root znode, if known
   * @param areAclsCurrent whether all revoked users and expired owners have been removed from all
   *     ACLs
   */
  private SavedSubtreeState saveState(
      ReconcileState state,
      DesiredSubtree tree,
      Optional<RootZnodeOrigin> origin,
      boolean areAclsCurrent) {
    var certificates =
        state
            .savedState()
            .certificates()
            .update(tree.aclPolicy(), users(state, tree), index::issueTimeOf, clock.instant());
    var protection =
        state
            .savedState()
            .protection()
            .next(state.znode().getSpec().protect(), tree.ownership(), state.now());
    var savedState =
        SavedSubtreeState.of(tree, certificates, origin, protection, areAclsCurrent, state.now());
    configMaps.write(state.znode(), tree.path(), savedState, state.ensemble(), state.configMap());
    return savedState;
  }

  private void updateIndex(
      ReconcileState state,
      DesiredSubtree tree,
      TreeWalkScheduler.WalkStatus walkStatus,
      SavedSubtreeState savedState) {
    index.putSubtree(
        state.id(),
        new SubtreeEntry(
            state.cluster(),
            tree.path(),
            Optional.of(tree.ownership())
                .filter(SubtreeOwnership::hasUserOwner)
                .map(subtreeOwnership -> UserIdentity.toResourceId(subtreeOwnership.owner())),
            walkStatus.logins(),
            walkStatus.remainingAccess().recreated(),
            savedState,
            Instant.parse(state.znode().getMetadata().getCreationTimestamp())));
  }

  private ConditionValue readyCondition(
      ReconcileState state, DesiredSubtree tree, RootZnodeOrigin origin) {
    var text = new StringJoiner("; ").add(READY.message());
    var previousOwners =
        tree.ownership().previousOwners().entrySet().stream()
            .filter(end -> end.getValue().isAfter(state.now()))
            .filter(end ->
                users(state, tree).find(end.getKey()).filter(UserIdentity::isRevoked).isEmpty())
            .map(end -> end.getKey() + " until " + end.getValue().truncatedTo(ChronoUnit.SECONDS))
            .toList();
    if (tree.ownership().hasUserOwner() && !previousOwners.isEmpty()) {
      text.add("previous owners still have access: " + String.join(", ", previousOwners));
    }
    if (origin == RootZnodeOrigin.FOUND) {
      text.add(ADOPTED_ROOT_NOTE);
    }
    if (state.savedState().protection() == ProtectionState.TOP
        && state.znode().getSpec().protect() == null
        && tree.ownership().hasUserOwner()) {
      text.add(ONLY_TOP_NOTE);
    }
    state
        .competitors()
        .findStricterOuterZnode()
        .map(STRICTER_OUTER_NOTE::formatted)
        .ifPresent(text::add);
    return ConditionValue.ofTrue(READY.reason(), text.toString());
  }
}
