package dev.quorate.cli.screen;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ApplicationSummary;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.ensemble.state.Probed;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the {@code status} command as a JSON or YAML document: the status that the operator
 * wrote, and what the members report themselves.
 *
 * @param unread which resources could not be listed, and why
 * @param outdated omitted if the status is up to date
 */
public record StatusReport(
    String namespace,
    String name,
    ZookeeperClusterStatus status,
    List<MemberReport> members,
    List<ApplicationSummary> applications,
    List<ApplicationSummary> backups,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unread,
    @JsonInclude(JsonInclude.Include.NON_NULL) OutdatedStatus outdated) {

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

  public static StatusReport of(ClusterFacts facts, OperatorHealth operator) {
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
        unread,
        OutdatedStatus.of(facts, operator).orElse(null));
  }

  private static MemberReport memberReport(ClusterFacts facts, String name) {
    var live = facts.liveMember(name);
    var disk = DiskUsage.of(facts, name);
    var behind =
        live.flatMap(member ->
            facts
                .leader()
                .filter(l -> l.epoch() == member.epoch())
                .map(member::transactionsBehind));
    return new MemberReport(
        name,
        facts.pod(name).map(PodSummary::describe).orElse(null),
        facts.pendingAction(name).orElse(null),
        live.map(member -> member.mode().name()).orElse(null),
        live.map(member -> Long.toHexString(member.zxid())).orElse(null),
        behind.orElse(null),
        live.map(member -> member.latency().average()).orElse(null),
        live.map(member -> member.latency().max()).orElse(null),
        live.map(LiveMember::connections).orElse(null),
        live.map(LiveMember::outstanding).orElse(null),
        disk.map(usage -> (long) usage.used()).orElse(null),
        disk.filter(usage -> usage.size().isPresent())
            .map(usage -> (long) usage.size().getAsDouble())
            .orElse(null),
        facts.live().get(name) instanceof Probed.Unknown<?>(String reason) ? reason : null);
  }
}
