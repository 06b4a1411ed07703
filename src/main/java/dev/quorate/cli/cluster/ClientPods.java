package dev.quorate.cli.cluster;

import dev.quorate.ensemble.observe.ClientPodFinder;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.Probed;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the pods of client addresses, and remembers why it could not look for some of them. */
public final class ClientPods {
  /** Limits the pod lookups, because each one is a request to the API server. */
  private static final int MAX_LOOKUPS = 100;

  private final ApiConnection apiConnection;
  private final Map<String, Probed<Optional<ClientPod>>> pods = new HashMap<>();
  private final Set<String> unknown = new LinkedHashSet<>();

  public ClientPods(ApiConnection apiConnection) {
    this.apiConnection = apiConnection;
  }

  /** Returns {@code namespace/name}; null if no running pod has the address, or "?" if unknown. */
  public String nameOf(String address) {
    return find(address) instanceof Probed.Known<Optional<ClientPod>>(var pod)
        ? pod.map(ClientPod::name).orElse(null)
        : "?";
  }

  /** Returns the ZookeeperUsers whose Secrets the pod uses. */
  public List<String> usersOf(String address) {
    return find(address).ifKnown().flatMap(pod -> pod).map(ClientPod::users).orElse(List.of());
  }

  /** Describes why pods that were asked for are unknown. */
  public List<String> unknown() {
    return List.copyOf(unknown);
  }

  private Probed<Optional<ClientPod>> find(String address) {
    var result = pods.computeIfAbsent(address, this::lookUp);
    if (result instanceof Probed.Unknown<Optional<ClientPod>>(String reason)) {
      unknown.add("Some pods are unknown (?), because %s.".formatted(reason));
    }
    return result.map(found -> found.filter(pod -> !pod.hostNetwork()));
  }

  /** Falls back to the ensemble's namespace if the user may not list pods in all namespaces. */
  private Probed<Optional<ClientPod>> lookUp(String address) {
    if (pods.size() >= MAX_LOOKUPS) {
      return Probed.unknown("only %d addresses are looked up".formatted(MAX_LOOKUPS));
    }
    var anywhere = new ClientPodFinder(apiConnection.client(), Set.of()).findByAddress(address);
    if (anywhere instanceof Probed.Known) {
      return anywhere;
    }
    var nearby =
        new ClientPodFinder(apiConnection.client(), Set.of(apiConnection.namespace()))
            .findByAddress(address);
    return nearby.ifKnown().flatMap(pod -> pod).isPresent()
        ? nearby
        : Probed.unknown("the pods of other namespaces cannot be listed");
  }
}
