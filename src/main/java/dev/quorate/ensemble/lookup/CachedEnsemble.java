package dev.quorate.ensemble.lookup;

import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of an ensemble as of its last reconciliation. The controllers for {@code
 * ZookeeperUser}, {@code ZookeeperZnode} and the backup resources read it instead of probing the
 * members themselves.
 *
 * @param caFacts the CAs that sign certificates for the ensemble
 * @param memberCertificate the member certificate, which is reissued whenever the CAs that clients
 *     must trust change
 * @param syncedMembers the addresses of the synced members, as {@code host:port}
 * @param dataSize the size of all znodes in bytes; empty if no member has reported it
 * @param hasPods whether the pod of any member exists, even a terminating one
 */
public record CachedEnsemble(
    Ensemble ensemble,
    Topology topology,
    Optional<CaFacts> caFacts,
    Optional<CertificateFacts> memberCertificate,
    List<String> syncedMembers,
    OptionalLong dataSize,
    boolean hasPods,
    SaslState sasl,
    RunningSettings running) {
  public CachedEnsemble {
    syncedMembers = List.copyOf(syncedMembers);
  }

  /**
   * Returns the addresses to connect to: the synced members, or the client Service if none is
   * known.
   */
  public List<String> connectAddresses() {
    var endpoint = ensemble.names().endpoint();
    return syncedMembers.isEmpty()
        ? List.of(acceptsTlsClients() ? ResourceNames.toTlsEndpoint(endpoint) : endpoint)
        : syncedMembers;
  }

  /** Returns the ID of the ZookeeperCluster. */
  public ResourceID id() {
    return new ResourceID(ensemble.names().cluster(), ensemble.names().namespace());
  }

  /** Returns whether every voter that the operator manages is synced. */
  public boolean areAllVotersSynced() {
    return topology.servers().stream()
            .filter(server -> server.role() == Role.VOTER && ensemble.names().isManaged(server))
            .count()
        <= syncedMembers.size();
  }

  /** Whether {@code spec.stopped} is true and members may still accept writes. */
  public boolean isStopping() {
    return ensemble.requests().stopped() && hasPods;
  }

  /** Returns a copy with a newer spec and newer information about pods. */
  CachedEnsemble withSpecAndPods(Ensemble newer, boolean podsExist) {
    return new CachedEnsemble(
        newer,
        topology,
        caFacts,
        memberCertificate,
        syncedMembers,
        dataSize,
        podsExist,
        sasl,
        running);
  }

  /** Returns whether both states result in the same connection details for applications. */
  public boolean hasSameClientViewAs(CachedEnsemble other) {
    return ensemble.equals(other.ensemble)
        && topology.equals(other.topology)
        && caFacts.equals(other.caFacts)
        && memberCertificate.equals(other.memberCertificate)
        && sasl.hasSameLoginsAs(other.sasl)
        && running.equals(other.running)
        && isStopping() == other.isStopping();
  }

  /** Reports that a resource needs a setting which is in the spec, but not yet in every member. */
  public ConditionValue waitForRestart(String setting) {
    return ConditionValue.ofFalse(
        Reason.WAITING_FOR_CLUSTER,
        "waiting for the members of ZookeeperCluster %s to restart %s; its status shows the progress"
            .formatted(ensemble.names().qualifiedName(), setting));
  }

  /** Returns whether every member accepts TLS connections from clients. */
  public boolean acceptsTlsClients() {
    return topology.security().acceptsTlsClients();
  }

  /** Returns whether clients need a certificate, or will as soon as they all use TLS. */
  public boolean requiresClientCertificate() {
    return acceptsTlsClients() && ensemble.tls().filter(TlsSettings::required).isPresent();
  }
}
