package dev.quorate.cli.screen;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.QuorumStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.Tone;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerMode;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Whether an ensemble has a quorum according to its voters' answers and pods. Only the membership
 * comes from the status.
 *
 * @param answering the voters that answer, whether or not they serve
 * @param findings one line for each voter
 */
public record QuorumCheck(
    Verdict quorum, int voters, int answering, int serving, List<String> findings) {

  /** The conclusion about the quorum. */
  public enum Verdict {
    AVAILABLE,
    LOST,
    UNCONFIRMED
  }

  static QuorumCheck of(ClusterFacts facts) {
    var names =
        facts.members().stream().filter(m -> isVoter(facts, m)).map(MemberStatus::name).toList();
    var states = names.stream().map(name -> VoterState.of(facts, name)).toList();
    int voters =
        facts
            .status()
            .map(ZookeeperClusterStatus::quorum)
            .map(QuorumStatus::voters)
            .filter(count -> count > 0)
            .orElse(names.size());
    int serving = Collections.frequency(states, VoterState.SERVING);
    int answering = serving + Collections.frequency(states, VoterState.NOT_SERVING);
    // During a migration, some voters are not members of this ZookeeperCluster.
    int unknown =
        Collections.frequency(states, VoterState.UNKNOWN) + Math.max(0, voters - names.size());
    // Pods also turn unready when only the control plane has lost contact with their nodes.
    int unreachable =
        answering > 0
            ? 0
            : (int) names.stream().filter(name -> mayServeUnseen(facts, name)).count();
    return new QuorumCheck(
        judge(serving, unknown + unreachable, majorityOf(voters)),
        voters,
        answering,
        serving,
        names.stream().map(name -> describe(facts, name)).toList());
  }

  /**
   * A serving minority has either not noticed the loss yet, or reaches voters that the CLI cannot.
   */
  private static Verdict judge(int serving, int unknown, int majority) {
    if (serving >= majority) {
      return Verdict.AVAILABLE;
    }
    return serving == 0 && unknown < majority ? Verdict.LOST : Verdict.UNCONFIRMED;
  }

  private static boolean mayServeUnseen(ClusterFacts facts, String name) {
    return VoterState.of(facts, name) == VoterState.DOWN
        && facts.pod(name).filter(pod -> pod.ip().isPresent() && pod.exit().isEmpty()).isPresent();
  }

  private static int majorityOf(int voters) {
    return voters / 2 + 1;
  }

  /** A new voter is an observer until it is synced. */
  private static boolean isVoter(ClusterFacts facts, MemberStatus member) {
    boolean observes =
        facts
            .liveMember(member.name())
            .map(live -> live.mode() == ServerMode.OBSERVER)
            .orElse("Observer".equals(member.role()));
    return !observes && (member.id() == null || new MemberId(member.id()).role() == Role.VOTER);
  }

  private static String describe(ClusterFacts facts, String name) {
    var pod =
        facts
            .pod(name)
            .map(PodSummary::describe)
            .orElse(facts.pods().ifKnown().isPresent() ? "missing" : "unknown");
    var answer =
        switch (facts.live().get(name)) {
          case Probed.Known<LiveMember>(var member) ->
              "answers as " + member.mode().name().toLowerCase(Locale.ROOT).replace('_', '-');
          case Probed.Unknown<LiveMember>(var reason) -> reason;
          case null -> "cannot be queried";
        };
    return "%s (pod %s): %s".formatted(name, pod, answer);
  }

  /** Returns the verdict and the counts, for a headline. */
  public Cell summary() {
    var counts =
        " (voters: %d of %d answering, %d serving, %d needed)"
            .formatted(answering, voters, serving, majorityOf(voters));
    return switch (quorum) {
      case AVAILABLE -> Cell.of(Tone.WARNING, "quorum available" + counts);
      case LOST -> Cell.of(Tone.BAD, "no quorum" + counts);
      case UNCONFIRMED -> Cell.of(Tone.WARNING, "quorum not confirmed" + counts);
    };
  }
}
