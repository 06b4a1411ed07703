package dev.quorate.tenant.znode;

import dev.quorate.api.Condition;
import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.api.ZookeeperZnodeStatus;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.znode.plan.ProtectedCondition;
import dev.quorate.tenant.znode.plan.ZnodeReport;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Writes the status of ZookeeperZnodes, and publishes their events. */
final class ZnodeStatusWriter {

  private static final String PROTECTED = "Protected";

  private final StatusReporter reporter;
  private final UserZnodeIndex index;
  private final InstantSource clock;

  /** The ungranted identities of each subtree, so that only new ones cause an event. */
  private final Map<ResourceID, Set<String>> reportedIdentities = new ConcurrentHashMap<>();

  ZnodeStatusWriter(StatusReporter reporter, UserZnodeIndex index, InstantSource clock) {
    this.reporter = reporter;
    this.index = index;
    this.clock = clock;
  }

  static List<Condition> conditionsOf(ZookeeperZnode znode) {
    return znode.getStatus() == null ? null : znode.getStatus().conditions();
  }

  void write(ZookeeperZnode znode, ZnodeReport report, Context<ZookeeperZnode> context) {
    long generation = znode.getMetadata().getGeneration();
    var conditions = new StatusConditions(conditionsOf(znode), generation, clock.instant());
    var ready =
        report.isProvisioned()
            ? ZnodeFinalizer.withStuckDeletionHint(znode, report.ready())
            : report.ready();
    // The previous condition stays until the first walk after an operator restart has finished.
    var protection =
        report
            .protection()
            .map(known -> conditions.toCondition(PROTECTED, known))
            .or(() -> conditions.findPrevious(PROTECTED))
            .orElseGet(() -> conditions.toCondition(PROTECTED, ProtectedCondition.CHECKING_ACLS));
    var status =
        new ZookeeperZnodeStatus(
            generation,
            ZnodePath.of(znode),
            report.isProvisioned() ? effectiveProtection(znode) : null,
            report.isProvisioned() ? OwnedObjectMetadata.name(znode) : null,
            Stream.concat(
                    Stream.of(conditions.toCondition(StatusConditions.READY, ready), protection),
                    conditions.stalled(report.ready()).stream())
                .toList());
    reporter.updateStatus(znode, new ZookeeperZnode(), status, context);
    reporter.publishEventIfChanged(znode, conditionsOf(znode), report.ready());
    report.ungranted().ifPresent(ungranted -> publishIfNew(znode, ungranted));
  }

  /** Keeps the previous value while the ensemble cannot be reached. */
  private ZnodeProtection effectiveProtection(ZookeeperZnode znode) {
    var subtree = index.subtreeOf(znode);
    if (subtree.isProvisioned()) {
      return subtree.savedState().protection().effective();
    }
    return znode.getStatus() == null ? null : znode.getStatus().protect();
  }

  private void publishIfNew(ZookeeperZnode znode, ZnodeReport.Ungranted ungranted) {
    var identities = ungranted.entries().paths().keySet();
    var previous = reportedIdentities.put(ResourceID.fromResource(znode), identities);
    if (!Objects.requireNonNullElse(previous, Set.<String>of()).containsAll(identities)) {
      publish(znode, ungranted.toEvent());
    }
  }

  void publish(ZookeeperZnode znode, ClusterEvent event) {
    reporter.events().publish(znode, List.of(event));
  }

  void forget(ResourceID znode) {
    reportedIdentities.remove(znode);
  }
}
