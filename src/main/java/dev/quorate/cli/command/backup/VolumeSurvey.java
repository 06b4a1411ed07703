package dev.quorate.cli.command.backup;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.backup.RecoverCommand.DataSummary;
import dev.quorate.cli.text.Table;
import dev.quorate.ensemble.state.health.DataLossCheck;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The databases on the voters' volumes, from which a recovery can start. */
final class VolumeSurvey {
  private static final MemberScript REQUIRE_NO_QUARANTINE =
      MemberScript.load(VolumeSurvey.class, "require-no-quarantine.sh");

  private final SortedMap<MemberDatabase, Finding> findings =
      new TreeMap<>(Comparator.comparing(MemberDatabase::toString));

  /**
   * A summary of one database, or the reason why there is none.
   *
   * @param wasInspected false if the command cannot vouch for the volume, which may have data
   */
  private record Finding(Optional<DataSummary> data, boolean wasInspected, String error) {
    static Finding none(String why) {
      return new Finding(Optional.empty(), true, why);
    }

    static Finding unknown(String why) {
      return new Finding(Optional.empty(), false, why);
    }

    boolean mayBeUsable() {
      return data.isPresent() || !wasInspected;
    }
  }

  private VolumeSurvey() {}

  /** Reads the data of every voter. The operator recovers only from a voter. */
  static VolumeSurvey of(ApiConnection apiConnection, ClusterFacts facts) {
    var survey = new VolumeSurvey();
    var names = new ResourceNames(facts.namespace(), facts.name(), "");
    facts.requirePods().stream()
        .filter(pod -> RecoveryRules.parseVoter(pod.name(), names).isPresent())
        .forEach(
            pod -> survey.inspect(apiConnection, pod, database -> read(apiConnection, database)));
    // An earlier recovery from the wrong member has removed the other pods, but not their volumes.
    if (!survey.isEmpty() && !facts.hasEphemeralStorage()) {
      int voters = Objects.requireNonNullElse(facts.resource().getSpec().replicas(), 3);
      for (var id : names.firstVoterIds(voters)) {
        survey.findings.putIfAbsent(
            MemberDatabase.current(names.pod(id)), Finding.unknown("it has no pod"));
      }
    }
    return survey;
  }

  /** Returns the observers' databases, unless they are known to be empty. */
  static List<MemberDatabase> findObserverData(ApiConnection apiConnection, ClusterFacts facts) {
    var survey = new VolumeSurvey();
    var names = new ResourceNames(facts.namespace(), facts.name(), "");
    facts.requirePods().stream()
        .filter(pod -> RecoveryRules.parseVoter(pod.name(), names).isEmpty())
        .forEach(pod ->
            survey.inspect(apiConnection, pod, _ -> Finding.unknown("it was not downloaded")));
    return survey.where(Finding::mayBeUsable);
  }

  private void inspect(
      ApiConnection apiConnection, PodSummary pod, Function<MemberDatabase, Finding> reader) {
    var current = MemberDatabase.current(pod.name());
    if (pod.exit().filter(DataLossCheck::confirmsEmptyVolumes).isPresent()) {
      findings.put(current, Finding.none("its volume is empty"));
      return;
    }
    if (pod.exit()
        .filter(exit -> exit.message().contains("the transaction logs are lost"))
        .isPresent()) {
      findings.put(
          current,
          Finding.none(
              "it has only snapshots; to salvage one, see docs/how-to/disaster-recovery.md"));
      return;
    }
    if (!pod.isRunning()) {
      var unknown = Finding.unknown("its container is not running: " + pod.state());
      findings.put(current, unknown);
      MemberDatabase.listNamedAtExit(pod).forEach(database -> findings.put(database, unknown));
      return;
    }
    try {
      findings.put(current, Finding.none("no snapshot found in the data directory"));
      for (var database : MemberDatabase.list(apiConnection, pod.name())) {
        findings.put(database, reader.apply(database));
      }
    } catch (CommandException e) {
      findings.put(current, Finding.unknown(e.getMessage()));
    } catch (KubernetesClientException e) {
      findings.put(current, Finding.unknown(apiConnection.explain(e)));
    }
  }

  private static Finding read(ApiConnection apiConnection, MemberDatabase database) {
    try {
      if (!database.isSetAside()) {
        REQUIRE_NO_QUARANTINE.readText(MemberDatabase.target(apiConnection, database.pod()));
      }
      var data = database.download(apiConnection);
      var summary = new DataSummary(data.epoch(), data.zxid(), data.znodeCount());
      return new Finding(Optional.of(summary), true, "");
    } catch (IOException | CommandException e) {
      // The cause may be on this machine, and a server loads some files that this command rejects.
      return Finding.unknown(e.getMessage());
    } catch (KubernetesClientException e) {
      return Finding.unknown(apiConnection.explain(e));
    }
  }

  boolean isEmpty() {
    return findings.isEmpty();
  }

  int size() {
    return findings.size();
  }

  List<MemberDatabase> readable() {
    return where(finding -> finding.data().isPresent());
  }

  /** Returns the databases that could not be inspected, and may be intact. */
  List<MemberDatabase> unknown() {
    return where(finding -> !finding.wasInspected());
  }

  /** Returns the set-aside databases that may be usable. */
  List<MemberDatabase> setAside() {
    return where(Finding::mayBeUsable).stream().filter(MemberDatabase::isSetAside).toList();
  }

  private List<MemberDatabase> where(Predicate<Finding> condition) {
    return findings.keySet().stream()
        .filter(database -> condition.test(findings.get(database)))
        .toList();
  }

  /**
   * Set-aside data may belong to a history that was abandoned on purpose, so it is never the
   * default.
   */
  Optional<MemberDatabase> findNewestCurrent() {
    return readable().stream()
        .filter(database -> !database.isSetAside())
        .max(Comparator.comparing(database -> findings.get(database).data().orElseThrow()));
  }

  String describeUnknown() {
    return unknown().stream()
        .map(database -> "%s (%s)".formatted(database, findings.get(database).error()))
        .collect(Collectors.joining(", "));
  }

  Table toTable() {
    var table = new Table("MEMBER", "EPOCH", "LAST ZXID", "ZNODES");
    findings.forEach((database, finding) -> {
      if (finding.data().orElse(null) instanceof DataSummary(long epoch, long zxid, int znodes)) {
        table.addRow(database, epoch, "0x" + Long.toHexString(zxid), znodes);
      } else {
        table.addRow(database, finding.wasInspected() ? "none" : "unknown", finding.error(), "");
      }
    });
    return table;
  }
}
