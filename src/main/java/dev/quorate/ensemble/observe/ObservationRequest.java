package dev.quorate.ensemble.observe;

import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.TlsSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a {@code ZookeeperCluster}'s spec and status that {@link StateCollector} needs to
 * decide what to read. They are extracted before the spec is validated.
 *
 * @param formed whether the status records that the ensemble has formed, which means that a quorum
 *     has served at least once
 * @param memberServiceCount how many voters have, or should have, a dedicated Service
 * @param externalServiceCount how many voters should have a Service for clients outside of the
 *     Kubernetes cluster
 * @param hasObservers whether the spec requests observers
 * @param hasMemberTls whether the spec requests TLS between members
 * @param tlsSettings the TLS settings for clients; empty if they use plaintext
 * @param hasNetworkPolicy whether the spec requests a NetworkPolicy
 * @param missingPods names of the pods that were missing when the status was written
 * @param publishedOutline the plan preview in the status; empty if there is none
 * @param auth the authentication settings, which name the user's Secrets
 */
public record ObservationRequest(
    boolean formed,
    int memberServiceCount,
    int externalServiceCount,
    boolean hasObservers,
    boolean hasMemberTls,
    Optional<TlsSettings> tlsSettings,
    boolean hasNetworkPolicy,
    Set<String> missingPods,
    List<String> publishedOutline,
    AuthSettings auth) {
  public ObservationRequest {
    missingPods = Set.copyOf(missingPods);
    publishedOutline = List.copyOf(publishedOutline);
  }
}
