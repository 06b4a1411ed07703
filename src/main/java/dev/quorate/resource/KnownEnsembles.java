package dev.quorate.resource;

import dev.quorate.health.Formation;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Names;
import dev.quorate.plan.Plan;
import dev.quorate.planner.membership.Contacts;
import dev.quorate.planner.membership.TopologyDecision;
import dev.quorate.status.Pass;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Remembers what passes over ensembles have found, for the loops over other resources. */
public final class KnownEnsembles {
  private final Map<ResourceID, KnownEnsemble> known = new ConcurrentHashMap<>();
  private final Map<ResourceID, Seen> seen = new ConcurrentHashMap<>();
  private final List<Consumer<ResourceID>> listeners = new CopyOnWriteArrayList<>();

  /** A reconciliation with the same values as the previous one has found nothing new. */
  private record Seen(Plan plan, Ensemble ensemble, boolean hasPods) {}

  /** Has somebody told of each ensemble that is not what it was. */
  public void listen(Consumer<ResourceID> who) {
    listeners.add(who);
  }

  private void tell(ResourceID cluster) {
    listeners.forEach(listener -> listener.accept(cluster));
  }

  /** Takes the result of a reconciliation. */
  public void passed(Pass pass) {
    if (pass instanceof Pass.Planned planned) {
      boolean hasPods = planned.state().pods().findAny().isPresent();
      var now = new Seen(planned.plan(), planned.validated().ensemble(), hasPods);
      if (!now.equals(seen.put(id(pass), now))) {
        learn(planned, hasPods);
      }
    }
  }

  private void learn(Pass.Planned pass, boolean hasPods) {
    var ensemble = pass.validated().ensemble();
    var state = pass.state();
    TopologyDecision.decide(ensemble, state, Formation.of(state))
        .map(topology ->
            new KnownEnsemble(
                ensemble,
                topology,
                state.tls().authorities(),
                state.tls().member(),
                members(pass),
                state.dataSize(),
                hasPods))
        // The admitted namespaces have to follow the spec even while the topology is unknown.
        .or(() ->
            find(id(pass))
                .filter(before -> before.ensemble().owner().equals(ensemble.owner()))
                .map(before -> before.with(ensemble, hasPods)))
        .ifPresent(now -> know(id(pass), now));
  }

  /** This is how an ensemble is now. */
  public void know(ResourceID cluster, KnownEnsemble now) {
    var before = known.put(cluster, now);
    if (before == null || !before.tellsTheSameAs(now)) {
      tell(cluster);
    }
  }

  private static List<String> members(Pass.Planned pass) {
    return Contacts.addresses(
        pass.state().quorum().synced().stream()
            .flatMap(id -> pass.state().member(id).pod().stream())
            .toList());
  }

  private static ResourceID id(Pass pass) {
    Names names = pass.names();
    return new ResourceID(names.cluster(), names.namespace());
  }

  public Optional<KnownEnsemble> find(ResourceID cluster) {
    return Optional.ofNullable(known.get(cluster));
  }

  /** An ensemble is gone, or left to another installation. */
  public void remove(String namespace, String cluster) {
    var id = new ResourceID(cluster, namespace);
    seen.remove(id);
    if (known.remove(id) != null) {
      tell(id);
    }
  }
}
