package dev.quorate.cli.screen;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ApplicationSummary;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.VolumeSizes;
import dev.quorate.ensemble.state.Probed;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the {@code status} command as a JSON or YAML document: the status that the operator
 * wrote, and what the members report themselves.
 *
 * @param unread which resources could not be listed, and why
 */
public record StatusReport(
    String namespace,
    String name,
    ZookeeperClusterStatus status,
    List<MemberReport> members,
    List<ApplicationSummary> applications,
    List<ApplicationSummary> backups,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unread) {

  /**
   * The state of one member.
   *
   * @param pending "restart" or "replacement", if the operator has yet to perform it
   * @param zxid hexadecimal
   * @param unknown why the member did not answer
   */
  record MemberReport(
      String name,
      String pod,
      String pending,
      String mode,
      String zxid,
      Long behind,
      Double averageLatencyMillis,
      Double maxLatencyMillis,
      Long connections,
      Long outstanding,
      Long diskUsedBytes,
      Long diskSizeBytes,
      String unknown) {}

  public static StatusReport of(ClusterFacts facts) {
    var members = facts.memberNames().stream().map(name -> memberReport(facts, name)).toList();
    var unread = new ArrayList<>(facts.unread());
    if (facts.pods() instanceof Probed.Unknown<?>(String reason)) {
      unread.add("Cannot list the pods. " + reason);
    }
    return new StatusReport(
        facts.namespace(),
        facts.name(),
        facts.status().orElse(null),
        members,
        facts.applications(),
        facts.backups(),
        unread);
  }

  private static MemberReport memberReport(ClusterFacts facts, String name) {
    return switch (facts.live().get(name)) {
      case null -> unreachableMember(facts, name, null);
      case Probed.Unknown<LiveMember>(String reason) -> unreachableMember(facts, name, reason);
      case Probed.Known<LiveMember>(LiveMember live) -> reachableMember(facts, name, live);
    };
  }

  private static String podState(ClusterFacts facts, String name) {
    return facts.pod(name).map(PodSummary::describe).orElse(null);
  }

  private static MemberReport unreachableMember(ClusterFacts facts, String name, String reason) {
    var pending = facts.pendingAction(name).orElse(null);
    return new MemberReport(
        name,
        podState(facts, name),
        pending,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        reason);
  }

  private static MemberReport reachableMember(ClusterFacts facts, String name, LiveMember live) {
    var sizes = facts.volumes().getOrDefault(name, VolumeSizes.UNKNOWN);
    var disk = DiskUsage.of(live, sizes);
    return new MemberReport(
        name,
        podState(facts, name),
        facts.pendingAction(name).orElse(null),
        live.mode().name(),
        Long.toHexString(live.zxid()),
        facts
            .leader()
            .filter(l -> l.epoch() == live.epoch())
            .map(live::transactionsBehind)
            .orElse(null),
        live.latency().average(),
        live.latency().max(),
        live.connections(),
        live.outstanding(),
        disk.map(usage -> (long) usage.used()).orElse(null),
        disk.filter(usage -> usage.size().isPresent())
            .map(usage -> (long) usage.size().getAsDouble())
            .orElse(null),
        null);
  }
}
