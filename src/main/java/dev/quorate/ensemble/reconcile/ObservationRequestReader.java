package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ClientServiceSpec;
import dev.quorate.api.ObserversSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.observe.ObservationRequest;
import dev.quorate.ensemble.status.MissingPods;
import dev.quorate.ensemble.validation.AuthMapper;
import dev.quorate.ensemble.validation.TlsMapper;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Extracts an {@link ObservationRequest} from a {@code ZookeeperCluster}: the spec and status
 * fields that determine which objects a reconciliation reads. This happens before validation, so it
 * has to tolerate any invalid spec or status.
 */
final class ObservationRequestReader {
  private ObservationRequestReader() {}

  static ObservationRequest read(
      ZookeeperCluster cluster, ResourceNames resourceNames, ZookeeperClusterStatus status) {
    var spec = Optional.ofNullable(cluster.getSpec());
    var voters = spec.map(ZookeeperClusterSpec::replicas);
    return new ObservationRequest(
        status != null && status.formed() != null,
        voters.map(Ensemble::stableAddressCount).orElse(0),
        spec.map(ZookeeperClusterSpec::clientService)
            .map(ClientServiceSpec::perMember)
            .flatMap(_ -> voters)
            .map(count -> Math.clamp(count, 0, Ensemble.MAX_VOTERS))
            .orElse(0),
        spec.map(ZookeeperClusterSpec::observers).map(ObserversSpec::replicas).orElse(0) > 0,
        spec.map(ZookeeperClusterSpec::memberTls).orElse(true),
        TlsMapper.fromCluster(cluster, resourceNames),
        spec.map(ZookeeperClusterSpec::networkPolicy).isPresent(),
        MissingPods.namesIn(status),
        publishedOutline(status),
        AuthMapper.toAuth(cluster.getSpec(), cluster.getMetadata()));
  }

  private static List<String> publishedOutline(ZookeeperClusterStatus status) {
    return status == null || status.plan() == null || status.plan().outline() == null
        ? List.of()
        : status.plan().outline().stream().filter(Objects::nonNull).toList();
  }
}
