package dev.quorate.cli.screen;

import dev.quorate.api.MemberStatus;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.Tone;
import dev.quorate.ensemble.state.Probed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds the table with one row for each member: its status from the operator, what the member
 * itself reports, and the state of its pod.
 *
 * @param isOutdated whether the roles and states are only the last known ones
 */
public record MemberTable(ClusterFacts facts, boolean isOutdated) {
  private static final String PLACEHOLDER = "-";
  private static final String UNKNOWN = "?";
  private static final String SYNCED = "Synced";

  public Table table() {
    List<String> columns =
        new ArrayList<>(
            List.of(
                "MEMBER",
                "ID",
                isOutdated ? "LAST ROLE" : "ROLE",
                isOutdated ? "LAST STATE" : "STATE",
                "ZXID",
                "BEHIND",
                "LATENCY AVG/MAX",
                "CLIENTS",
                "DISK",
                "POD"));
    if (isAnythingPending()) {
      columns.add("PENDING");
    }
    var table = new Table(columns.toArray(String[]::new));
    facts.members().forEach(m -> table.addRow(row(m.name(), Optional.of(m))));
    facts.podsWithoutStatus().forEach(name -> table.addRow(row(name, Optional.empty())));
    return table;
  }

  private boolean isAnythingPending() {
    return facts.memberNames().stream().anyMatch(name -> facts.pendingAction(name).isPresent());
  }

  public boolean isEmpty() {
    return facts.members().isEmpty() && facts.podsWithoutStatus().isEmpty();
  }

  private List<Cell> row(String pod, Optional<MemberStatus> status) {
    var live = facts.liveMember(pod);
    List<Cell> cells = new ArrayList<>();
    cells.add(Cell.of(pod));
    cells.add(Cell.of(status.map(m -> Objects.toString(m.id(), PLACEHOLDER)).orElse(PLACEHOLDER)));
    cells.add(Cell.of(status.map(MemberStatus::role).orElse(PLACEHOLDER)));
    cells.add(stateCell(status.map(MemberStatus::state).orElse(UNKNOWN)));
    cells.add(Cell.of(live.map(l -> "0x" + Long.toHexString(l.zxid())).orElse(UNKNOWN)));
    cells.add(live.map(this::lagCell).orElse(Cell.of(UNKNOWN)));
    cells.add(Cell.of(live.map(MemberTable::formatLatency).orElse(UNKNOWN)));
    cells.add(Cell.of(live.map(l -> Long.toString(l.connections())).orElse(UNKNOWN)));
    cells.add(diskCell(pod));
    cells.add(podCell(pod));
    if (isAnythingPending()) {
      cells.add(
          facts
              .pendingAction(pod)
              .map(action -> Cell.of(Tone.WARNING, action))
              .orElse(Cell.of(PLACEHOLDER)));
    }
    return cells;
  }

  private Cell stateCell(String state) {
    return Cell.of(state.equals(SYNCED) && !isOutdated ? Tone.GOOD : Tone.WARNING, state);
  }

  /**
   * The lag is shown only within one epoch, because the zxid counters of different epochs cannot be
   * compared.
   */
  private Cell lagCell(LiveMember member) {
    var leader = facts.leader();
    if (leader.isEmpty()) {
      return Cell.of(UNKNOWN);
    }
    if (leader.get().epoch() != member.epoch()) {
      if (leader.get().isAtEpochStart()) {
        return Cell.of(PLACEHOLDER);
      }
      return Cell.of(Tone.WARNING, "other epoch");
    }
    return Cell.of(
        member.isLeader() ? PLACEHOLDER : Long.toString(member.transactionsBehind(leader.get())));
  }

  private static String formatLatency(LiveMember member) {
    return "%s/%s ms"
        .formatted(
            HumanFormat.number(member.latency().average()),
            HumanFormat.number(member.latency().max()));
  }

  private Cell diskCell(String pod) {
    return DiskUsage.of(facts, pod)
        .map(usage -> Cell.of(usage.tone(), usage.describe()))
        .orElse(Cell.of(UNKNOWN));
  }

  private Cell podCell(String name) {
    if (facts.pods().ifKnown().isEmpty()) {
      return Cell.of(UNKNOWN);
    }
    return facts
        .pod(name)
        .map(p -> Cell.of(p.isRunning() && p.ready() ? Tone.PLAIN : Tone.WARNING, p.describe()))
        .orElse(Cell.of(Tone.BAD, "missing"));
  }

  /** Returns the operator's messages about individual members. */
  public List<String> messages() {
    return facts.members().stream()
        .filter(m -> m.message() != null && !m.message().isEmpty())
        .map(m -> m.name() + ": " + m.message())
        .toList();
  }

  /** Returns why values in the table are unknown. Each reason appears once. */
  public List<String> notes() {
    Map<String, Probed<?>> sources = new LinkedHashMap<>(Map.of("pods", facts.pods()));
    sources.putAll(facts.live());
    return ClientSurvey.podsByReason(sources).entrySet().stream()
        .map(e -> "%s: %s".formatted(e.getValue(), e.getKey()))
        .toList();
  }
}
