package dev.quorate.ensemble.status;

import dev.quorate.api.MemberStatus;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.ServerMode;
import java.util.List;

/**
 * Computes {@code status.members}: the role, state, version and readiness of each member, ordered
 * by member id.
 */
final class MemberStatuses {
  private MemberStatuses() {}

  static List<MemberStatus> of(ConditionInput input) {
    return input.health().values().stream().map(h -> of(input, h)).toList();
  }

  private static MemberStatus of(ConditionInput input, MemberHealth health) {
    var serving = input.state().member(health.id()).serving();
    var pod = input.pod(health.id());
    boolean ready = input.isReady(health.id());
    return new MemberStatus(
        input.memberName(health.id()),
        health.id().value(),
        serving.map(Serving::mode).map(MemberStatuses::role).orElse(null),
        MemberState.textOf(health.reason()),
        serving.map(Serving::version).orElse(null),
        pod.flatMap(PodFacts::revision).map(Revision::toString).orElse(null),
        ready,
        ready ? null : BoundedText.truncate(input.notReadyMessage(health.id())),
        pod.isPresent() && !pod.get().has(PodFacts.Flag.VOTER_HOST_ALIASES) ? "DNS" : null);
  }

  private static String role(ServerMode mode) {
    return switch (mode) {
      case LEADER -> "Leader";
      case FOLLOWER -> "Follower";
      case OBSERVER -> "Observer";
      case STANDALONE -> "Standalone";
      case READ_ONLY -> "ReadOnly";
    };
  }
}
