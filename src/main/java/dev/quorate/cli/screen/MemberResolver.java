package dev.quorate.cli.screen;

import dev.quorate.api.MemberStatus;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.Map;

/**
 * Resolves a {@code --member} argument, which is a pod name or a voter's ordinal, and reports
 * whether that member is the leader or the only voter.
 */
public record MemberResolver(ClusterFacts facts) {

  public static String toPodName(String cluster, String argument) {
    return argument.matches("\\d+") ? cluster + "-" + argument : argument;
  }

  /** Returns the member's pod name. Throws if there is no such member, or if it has no pod. */
  public String resolvePod(String argument) {
    var names = facts.memberNames();
    var name = toPodName(facts.name(), argument);
    if (!names.contains(name)) {
      facts.requirePods(); // The member may be among the pods that could not be read.
      throw new CommandException(
          "%s has no member %s. Its members: %s."
              .formatted(facts.name(), name, names.isEmpty() ? "none" : String.join(", ", names)));
    }
    if (facts.pods() instanceof Probed.Known<Map<String, PodSummary>>(Map<String, PodSummary> pods)
        && !pods.containsKey(name)) {
      throw new CommandException(
          "%s currently has no pod. To find the cause: %s"
              .formatted(name, new CommandHints(facts.namespace(), facts.name()).status()));
    }
    return name;
  }

  /** Returns whether this pod is the only voter, and so holds the only copy of the data. */
  public boolean isOnlyVoter(String pod) {
    var voters =
        facts.members().stream()
            .filter(m -> m.id() != null && new MemberId(m.id()).role() == Role.VOTER)
            .map(MemberStatus::name)
            .toList();
    return voters.size() == 1 && voters.contains(pod);
  }

  public boolean isLeader(String pod) {
    return facts.reportedLeader().filter(leader -> leader.equals(pod)).isPresent();
  }
}
