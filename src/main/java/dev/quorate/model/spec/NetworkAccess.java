package dev.quorate.model.spec;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;

/**
 * The peers that the ensemble's NetworkPolicy allows to reach the members.
 *
 * @param clients the peers that may connect as clients; empty for all pods of the ensemble's
 *     namespace and of the namespaces that it admits
 * @param monitoring the peers that may scrape metrics; empty for none
 * @param members additional sources of member-to-member traffic, besides the members' pods
 * @param operatorNamespace the namespace that the operator runs in
 */
public record NetworkAccess(
    List<NetworkPolicyPeer> clients,
    List<NetworkPolicyPeer> monitoring,
    List<NetworkPolicyPeer> members,
    String operatorNamespace) {
  public NetworkAccess {
    clients = List.copyOf(clients);
    monitoring = List.copyOf(monitoring);
    members = List.copyOf(members);
  }
}
