package dev.quorate.resource;

import dev.quorate.facts.AuthorityFacts;
import dev.quorate.facts.CertificateFacts;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Names;
import dev.quorate.model.Role;
import dev.quorate.model.TlsStage;
import dev.quorate.model.Topology;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An ensemble as the last pass over it has found it.
 *
 * @param authorities who signs certificates for it
 * @param issued the certificate of the members, which is made anew whenever clients have to trust
 *     somebody else
 * @param members that can be asked, as {@code host:port}
 * @param dataSize bytes of all nodes then; empty when nobody has said
 * @param hasPods whether the pod of any member exists, even a terminating one
 */
public record KnownEnsemble(
    Ensemble ensemble,
    Topology topology,
    Optional<AuthorityFacts> authorities,
    Optional<CertificateFacts> issued,
    List<String> members,
    OptionalLong dataSize,
    boolean hasPods) {
  public KnownEnsemble {
    members = List.copyOf(members);
  }

  /** Whom to ask; the client Service while nobody is known to be synced. */
  public List<String> servers() {
    var endpoint = ensemble.names().endpoint();
    return members.isEmpty() ? List.of(takesTls() ? Names.overTls(endpoint) : endpoint) : members;
  }

  /** Whether every voter of the operator's own is synced. */
  public boolean isWhole() {
    return topology.servers().stream()
            .filter(server -> server.role() == Role.VOTER && ensemble.names().isOurs(server))
            .count()
        <= members.size();
  }

  /** Whether {@code spec.stopped} is true and members may still accept writes. */
  public boolean isStopping() {
    return ensemble.stopped() && hasPods;
  }

  /** The same with a newer spec and newer information about pods. */
  KnownEnsemble with(Ensemble newer, boolean podsExist) {
    return new KnownEnsemble(newer, topology, authorities, issued, members, dataSize, podsExist);
  }

  /** Whether applications are told the same by both. */
  public boolean tellsTheSameAs(KnownEnsemble other) {
    return ensemble.equals(other.ensemble)
        && topology.equals(other.topology)
        && authorities.equals(other.authorities)
        && issued.equals(other.issued)
        && isStopping() == other.isStopping();
  }

  /** Whether every member takes TLS from clients. */
  public boolean takesTls() {
    return topology.tls().compareTo(TlsStage.DIALLING) >= 0;
  }
}
