package dev.quorate.cli.screen;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.ServerMode;

/** What the CLI itself sees of a voter, from its answer and its pod. */
enum VoterState {
  SERVING,
  /** It answers that it is not part of a quorum. */
  NOT_SERVING,
  /** There is no answer, and it has no ready pod. */
  DOWN,
  /** There is no answer, but the cause may be the CLI's permissions or its connection. */
  UNKNOWN;

  static VoterState of(ClusterFacts facts, String name) {
    return switch (facts.live().get(name)) {
      case Probed.Known<LiveMember>(var member) ->
          member.mode() == ServerMode.READ_ONLY ? NOT_SERVING : SERVING;
      case Probed.Unknown<LiveMember>(var reason)
          when reason.equals(ServerFactsReader.NOT_SERVING) ->
          NOT_SERVING;
      case null, default -> lacksReadyPod(facts, name) ? DOWN : UNKNOWN;
    };
  }

  static boolean lacksReadyPod(ClusterFacts facts, String name) {
    return facts.pods().ifKnown().isPresent()
        && facts.pod(name).filter(pod -> pod.ready() && pod.isRunning()).isEmpty();
  }
}
