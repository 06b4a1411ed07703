package dev.quorate.cli.screen;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.RolloutSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.TextPage;
import java.util.List;
import java.util.Optional;

/** Describes what a requested restart or replacement will do, and what may delay it. */
public final class DisruptionPreview {
  private final ClusterFacts facts;
  private final MemberResolver members;
  private final TextPage textPage;

  public DisruptionPreview(ClusterFacts facts, ColorMode colorMode) {
    this.facts = facts;
    this.members = new MemberResolver(facts);
    this.textPage = new TextPage(colorMode);
  }

  public List<String> describeRollingRestart() {
    int count = facts.members().size();
    if (facts.members().stream().map(MemberStatus::name).anyMatch(members::isOnlyVoter)) {
      textPage.paragraph(
          "%s has only one voter, so the ensemble is unavailable during the restart."
              .formatted(facts.name()));
    } else {
      textPage.paragraph(
          ("The %d members of %s will restart one at a time, the leader%s last. Each restart"
                  + " waits until all other members are synced. Expect one leader election.")
              .formatted(count, facts.name(), leaderSuffix()));
    }
    return withDelayNotes();
  }

  public List<String> describeRestart(String pod) {
    textPage.paragraph(
        members.isOnlyVoter(pod)
            ? "%s is the only voter, so the ensemble is unavailable during the restart."
                .formatted(pod)
            : "%s will restart as soon as all other members are synced.%s"
                .formatted(
                    pod,
                    members.isLeader(pod)
                        ? " It is the leader, so expect one leader election."
                        : ""));
    return withDelayNotes();
  }

  public List<String> describeReplacement(String pod) {
    if (members.isOnlyVoter(pod)) {
      throw new CommandException(
          ("Cannot replace %s: it is the only voter, so its volume has the"
                  + " only copy of the data. Set spec.replicas to 3 first.")
              .formatted(pod));
    }
    textPage.paragraph(
        ("%s will leave the ensemble as soon as all other members are synced."
                + " Its PVCs and all data on them will be deleted. It will then rejoin"
                + " with new PVCs and copy the data from the leader.%s")
            .formatted(
                pod,
                members.isLeader(pod) ? " It is the leader, so expect one leader election." : ""));
    return withDelayNotes();
  }

  private String leaderSuffix() {
    return facts.reportedLeader().map(pod -> " (%s)".formatted(pod)).orElse("");
  }

  private List<String> withDelayNotes() {
    var spec = Optional.ofNullable(facts.resource().getSpec());
    var rollout = spec.map(ZookeeperClusterSpec::rollout);
    if (spec.map(ZookeeperClusterSpec::paused).orElse(false)) {
      textPage.paragraph("The request waits because reconciliation is paused (spec.paused).");
    }
    if (rollout.map(RolloutSpec::paused).orElse(false)) {
      textPage.paragraph("The request may wait because rollouts are paused (spec.rollout.paused).");
    }
    if (rollout.map(RolloutSpec::windows).filter(windows -> !windows.isEmpty()).isPresent()) {
      textPage.paragraph(
          "The request waits for the next maintenance window (spec.rollout.windows).");
    }
    if (PlanScreen.requiresApproval(facts)) {
      textPage.paragraph(
          "The request waits for your approval: "
              + new CommandHints(facts.namespace(), facts.name()).plan());
    }
    return textPage.toLines();
  }
}
