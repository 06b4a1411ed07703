package dev.quorate.simulation;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.ObserverResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Renderings;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Renders the desired objects with the real code, which takes far longer than planning. The pod
 * templates and the objects that list members depend on different facts, so each has its own cache.
 */
final class SimRenderer {
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();

  /** One rendering takes about 100 kB. */
  private static final int MAX_CACHED = 4000;

  private static final Map<List<Object>, DesiredResources> BY_TEMPLATE = new ConcurrentHashMap<>();
  private static final Map<List<Object>, DesiredResources> BY_MEMBERSHIP =
      new ConcurrentHashMap<>();

  private SimRenderer() {}

  static DesiredResources render(Ensemble ensemble, Topology topology) {
    boolean hasObservers = ensemble.observers().replicas() + topology.observerReplicas() > 0;
    var pods =
        cached(
            BY_TEMPLATE,
            ensemble,
            topology,
            List.of(
                ensemble.config(),
                ensemble.tls(),
                ensemble.auth(),
                ensemble.hasEphemeralStorage(),
                hasObservers,
                topology.tls(),
                topology.clientTls(),
                topology.auth(),
                topology.formed(),
                topology.data().restoring(),
                topology.security().has(Security.Flag.ADMIN_ON_LOOPBACK)));
    var rest =
        cached(
            BY_MEMBERSHIP,
            ensemble,
            topology,
            List.of(
                topology.servers(),
                topology.formed(),
                topology.maxUnavailable(),
                topology.data().history(),
                topology.data().memberRecords().joinQueue(),
                topology.data().needsEmptyConfirmation()));
    return new DesiredResources(
        rest.serviceAccount(),
        pods.configuration(),
        rest.membership(),
        rest.headlessService(),
        rest.pdb(),
        rest.networkPolicy(),
        withReplicas(pods.voters(), topology.voterReplicas()),
        rest.clientService(),
        rest.connection(),
        pods.observers()
            .map(o ->
                new ObserverResources(
                    withReplicas(o.statefulSet(), topology.observerReplicas()),
                    o.clientService(),
                    o.revision())),
        rest.voterServices(),
        rest.stableAddressSlice(),
        rest.externalServices(),
        rest.previousServices(),
        pods.revisions());
  }

  private static DesiredResources cached(
      Map<List<Object>, DesiredResources> cache,
      Ensemble ensemble,
      Topology topology,
      List<Object> key) {
    if (cache.size() > MAX_CACHED) {
      cache.clear();
    }
    return cache.computeIfAbsent(key, _ -> Renderings.of(ensemble, topology, SCRIPTS));
  }

  /** A builder would copy the whole pod template. */
  private static StatefulSet withReplicas(StatefulSet set, int replicas) {
    var spec = new StatefulSetSpec();
    spec.setReplicas(replicas);
    spec.setTemplate(set.getSpec().getTemplate());
    spec.setVolumeClaimTemplates(set.getSpec().getVolumeClaimTemplates());
    return new StatefulSet(set.getApiVersion(), set.getKind(), set.getMetadata(), spec, null);
  }
}
