package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.fourletter.HashReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Queries the ZooKeeper servers of an ensemble in parallel, within one deadline. */
@FunctionalInterface
public interface ServerProbes {
  /** Returns one result per pod. A result is unknown if the server does not respond in time. */
  Map<MemberId, Probed<ServerFacts>> probe(SortedMap<MemberId, PodFacts> pods);

  /**
   * Like {@link #probe}, but also returns the complete response to each four-letter word command.
   */
  default Map<MemberId, MemberProbeResult> probeWithReports(SortedMap<MemberId, PodFacts> pods) {
    Map<MemberId, MemberProbeResult> results = new TreeMap<>();
    probe(pods)
        .forEach((id, facts) -> results.put(id, new MemberProbeResult(facts, Optional.empty())));
    return results;
  }

  /**
   * Returns whether each external voter reports that it follows a leader, which a server does only
   * once it has all of the leader's data. A result is unknown if the server does not report it.
   */
  default Map<MemberId, Probed<Boolean>> probeExternalVoters(List<ServerLine> externalVoters) {
    return Map.of();
  }

  /** Probes the servers of a source ensemble at the host names in their server lines. */
  default Map<MemberId, Probed<ServerFacts>> probeSourceServers(List<ServerLine> servers) {
    return Map.of();
  }

  /** Returns the data digests of the members that report any. */
  default Map<MemberId, HashReport> fetchDigests(SortedMap<MemberId, PodFacts> pods) {
    return Map.of();
  }
}
