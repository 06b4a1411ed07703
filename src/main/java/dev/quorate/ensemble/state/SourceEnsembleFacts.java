package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the servers of the source ensemble report during a migration.
 *
 * @param servers the servers that are probed; empty if no migration is in progress
 */
public record SourceEnsembleFacts(
    List<ServerLine> servers, SortedMap<MemberId, Probed<ServerFacts>> probeResults) {
  public static final SourceEnsembleFacts NONE =
      new SourceEnsembleFacts(List.of(), Collections.emptySortedMap());

  public SourceEnsembleFacts {
    servers = List.copyOf(servers);
    probeResults = Collections.unmodifiableSortedMap(new TreeMap<>(probeResults));
  }

  /** Whether a migration is in progress, so that source servers may be voters. */
  public boolean isMigrating() {
    return !servers.isEmpty();
  }

  /** The result for one source server; unknown if it was not probed. */
  public Probed<ServerFacts> probeResult(MemberId id) {
    return probeResults.getOrDefault(id, Probed.unknown("the operator has not queried the server"));
  }

  /** The facts that a source server reported, if it is serving. */
  public Optional<ServerFacts.Serving> serving(MemberId id) {
    return asMember(id).serving();
  }

  private ObservedMember asMember(MemberId id) {
    return new ObservedMember(id, Optional.empty(), Optional.empty(), probeResult(id));
  }

  public SourceEnsembleFacts withProbeResults(Map<MemberId, Probed<ServerFacts>> results) {
    return new SourceEnsembleFacts(servers, new TreeMap<>(results));
  }

  /** Returns a copy without the values that change while the ensemble is idle. */
  SourceEnsembleFacts withoutVolatileFields() {
    var stableResults = new TreeMap<>(probeResults);
    stableResults.replaceAll((_, result) -> result.map(ServerFacts::withoutVolatileFields));
    return new SourceEnsembleFacts(servers, stableResults);
  }

  /**
   * The source servers whose reports can be trusted. Source servers that restart with their
   * original server list can elect a leader among themselves, and that leader lacks the later
   * writes. Once a managed member has been a voter, a configuration without managed members is
   * therefore trusted only if a managed member reports it too.
   */
  List<ObservedMember> credibleServers(
      ResourceNames resourceNames, Collection<ObservedMember> managedMembers) {
    boolean hasVoted =
        managedMembers.stream().flatMap(m -> m.pvc().stream()).anyMatch(DataPvcFacts::hasFormed);
    var managedConfigs =
        managedMembers.stream().flatMap(member -> config(member).stream()).toList();
    return probeResults.keySet().stream()
        .map(this::asMember)
        .filter(server ->
            !hasVoted
                || config(server).stream()
                    .allMatch(c ->
                        managedConfigs.contains(c)
                            || c.servers().stream().anyMatch(resourceNames::isManagedInAnyDomain)))
        .toList();
  }

  private static Optional<QuorumConfig> config(ObservedMember member) {
    return member.serving().flatMap(serving -> serving.config().ifKnown());
  }
}
