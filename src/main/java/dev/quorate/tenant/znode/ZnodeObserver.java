package dev.quorate.tenant.znode;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.PathRules;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.znode.plan.CompetingZnodes;
import dev.quorate.tenant.znode.plan.ZnodeConfigMap;
import dev.quorate.tenant.znode.plan.ZnodeFacts;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link ZnodeFacts} of a ZookeeperZnode from Kubernetes, the ensemble and the index. */
record ZnodeObserver(KubernetesClient client, UserZnodeIndex index, InstantSource clock) {

  ZnodeFacts observe(
      ZookeeperZnode znode, CachedEnsemble ensemble, TreeSession session, Revocations revocations)
      throws RequestFailedException {
    var competitors = readCompetitors(znode, ensemble, session);
    boolean isValid = ZnodePath.validate(znode, competitors.clusterNamespace()).isEmpty();
    return new ZnodeFacts(
        znode,
        ensemble,
        competitors,
        readConfigMap(znode),
        index.findReleasedState(znode, clock.instant()),
        isValid ? session.readAcl(ZnodePath.of(znode)) : Optional.empty(),
        hasUnmanagedTop(competitors, session),
        index.knownUsers(),
        revocations,
        clock.instant());
  }

  /** An older copy from the cache could lack a grant that has to be revoked. */
  ZnodeConfigMap readConfigMap(ZookeeperZnode znode) {
    var configMaps = client.configMaps().inNamespace(znode.getMetadata().getNamespace());
    return new ZnodeConfigMap(
        znode, Optional.ofNullable(configMaps.withName(OwnedObjectMetadata.name(znode)).get()));
  }

  /** Returns whether a tenant's top znode exists, but was not created by the operator. */
  static boolean hasUnmanagedTop(CompetingZnodes competitors, TreeSession session)
      throws RequestFailedException {
    var znode = competitors.znode();
    return competitors.isTenant(znode)
        && AncestorZnodes.hasUnmanagedTop(
            session, ZnodePath.namespaceRoot(znode.getMetadata().getNamespace()));
  }

  /** Reads the resources with overlapping paths, the paths that tenants keep, and the rules. */
  CompetingZnodes readCompetitors(
      ZookeeperZnode znode, CachedEnsemble ensemble, TreeSession session)
      throws RequestFailedException {
    var namespace = ensemble.ensemble().names().namespace();
    var path = ZnodePath.of(znode);
    var candidates = findCandidates(znode, ensemble);
    var records = new AccessRecords(new OperatorZnodes(session));
    var keptPaths = new HashMap<String, List<String>>();
    for (var outer : Stream.concat(Stream.of(znode), candidates.stream()).toList()) {
      var top = ZnodePath.of(outer);
      if (outer.getMetadata().getNamespace().equals(namespace) && ZnodePath.isWithin(path, top)) {
        records.findKeptPaths(top).ifPresent(paths -> keptPaths.put(top, paths));
      }
    }
    var rules =
        ZnodePath.validate(znode, namespace).isEmpty()
            ? records.findRules(path)
            : new PathRules(path, Map.of());
    return new CompetingZnodes(
        znode, candidates, namespace, keptPaths, rules, subtreesOf(znode, candidates));
  }

  /** Returns the neighbors of a subtree, including the resources created since it was observed. */
  DesiredSubtree.Neighbors currentNeighbors(CompetingZnodes earlier, CachedEnsemble ensemble) {
    var znode = earlier.znode();
    var candidates = findCandidates(znode, ensemble);
    return new CompetingZnodes(
            znode,
            candidates,
            earlier.clusterNamespace(),
            earlier.keptPaths(),
            earlier.rules(),
            subtreesOf(znode, candidates))
        .neighbors();
  }

  private List<ZookeeperZnode> findCandidates(ZookeeperZnode znode, CachedEnsemble ensemble) {
    return index
        .resources()
        .znodesAround(ensemble.id(), ZnodePath.of(znode))
        .filter(
            other -> !Objects.equals(other.getMetadata().getUid(), znode.getMetadata().getUid()))
        .filter(other -> CompetingZnodes.isCandidate(other, ensemble))
        .toList();
  }

  private Map<ResourceID, SubtreeEntry> subtreesOf(
      ZookeeperZnode znode, List<ZookeeperZnode> candidates) {
    return Stream.concat(Stream.of(znode), candidates.stream())
        .collect(Collectors.toMap(ResourceID::fromResource, index::subtreeOf, (first, _) -> first));
  }
}
