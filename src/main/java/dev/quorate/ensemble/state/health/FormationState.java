package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.spec.Ensemble;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Whether the ensemble has formed, which means that it has had a quorum at least once. That ends
 * its bootstrap: from then on, a member must never vote with an empty disk (invariant I7). Only an
 * ensemble with ephemeral storage that has lost all its data forms a second time.
 *
 * <p>Any single record is sufficient, so losing the status, the StatefulSet or the membership
 * ConfigMap does not re-enable the bootstrap. If there is no record, members report what their
 * volumes contain, and existing data counts as a record.
 *
 * @param recorded whether an earlier reconciliation, or an earlier resource of the same name, saw a
 *     quorum
 * @param version the config version (hex) of the current quorum, or else the one recorded on a PVC
 * @param recordedVoters the voters in the newest record on a PVC
 */
public record FormationState(
    boolean recorded, Optional<String> version, SortedSet<MemberId> recordedVoters) {

  private static final Pattern HEX_VERSION = Pattern.compile("[0-9a-f]{1,16}");

  /**
   * Orders the records from oldest to newest. Before a promotion, the operator adds the joining
   * member to the record without changing its version, so the larger record is the newer one.
   */
  private static final Comparator<DataPvcFacts> RECORD_ORDER =
      Comparator.comparing(
              (DataPvcFacts pvc) -> version(pvc.records().formedVersion()), Long::compareUnsigned)
          .thenComparingInt(pvc -> pvc.records().members().size());

  /** Returns the state to plan with, which ignores the records of data that no longer exists. */
  public static FormationState of(Ensemble ensemble, ObservedState state) {
    return EphemeralData.isLost(ensemble, state)
        ? new FormationState(false, Optional.empty(), new TreeSet<>())
        : of(state);
  }

  /** Returns the state according to the records and the serving members. */
  public static FormationState of(ObservedState state) {
    List<DataPvcFacts> pvcs = findPvcsWithValidRecords(state);
    Optional<DataPvcFacts> newest = pvcs.stream().filter(DataPvcFacts::hasFormed).max(RECORD_ORDER);
    boolean recordedOnPvcs =
        newest.isPresent() || pvcs.stream().anyMatch(c -> c.records().leftVersion().isPresent());
    boolean inMembership = state.knownMembership().map(RecordedMembership::formed).orElse(false);
    Optional<String> committed = findServingConfig(state).map(QuorumConfig::versionHex);
    return new FormationState(
        state.formedInStatus() || inMembership || recordedOnPvcs || hasData(state),
        committed.or(() -> newest.flatMap(facts -> facts.records().formedVersion())),
        newest.map(record -> voters(record, pvcs)).orElseGet(TreeSet::new));
  }

  /** If all PVCs are being deleted, their records describe data that no new pod can get. */
  private static List<DataPvcFacts> findPvcsWithValidRecords(ObservedState state) {
    var pvcs = state.dataPvcs().toList();
    return pvcs.stream().allMatch(DataPvcFacts::beingDeleted) ? List.of() : pvcs;
  }

  private static boolean hasData(ObservedState state) {
    return state.members().values().stream()
        .anyMatch(member -> member.reportedVolumeContent().equals(Optional.of(VolumeContent.DATA)));
  }

  /**
   * The operator may have crashed between the PVC updates of one step, so a later departure
   * recorded on another PVC overrides the newest record.
   */
  private static SortedSet<MemberId> voters(DataPvcFacts newest, List<DataPvcFacts> pvcs) {
    SortedSet<MemberId> voters = new TreeSet<>(newest.records().members());
    pvcs.stream()
        .filter(c -> c.records().leftVersion().isPresent())
        .filter(c ->
            Long.compareUnsigned(
                    version(c.records().leftVersion()), version(newest.records().formedVersion()))
                > 0)
        .forEach(c -> voters.remove(c.member()));
    return voters;
  }

  /** Returns 0 for a value that the operator did not write. */
  private static long version(Optional<String> hex) {
    return hex.filter(text -> HEX_VERSION.matcher(text).matches())
        .map(text -> Long.parseUnsignedLong(text, 16))
        .orElse(0L);
  }

  /**
   * Returns the committed configuration if a majority is serving. This is never derived from pods.
   */
  private static Optional<QuorumConfig> findServingConfig(ObservedState state) {
    var quorum = state.quorum();
    return quorum
        .config()
        .ifKnown()
        .filter(config -> quorum.isAvailable() && quorum.synced().size() >= config.majority());
  }

  /** Returns the version (hex) for a record that supersedes all others. */
  public String nextVersion() {
    return Long.toHexString(version(version) + 1);
  }

  /** Whether the bootstrap is over, because a quorum was recorded earlier or is serving now. */
  public boolean isFormed() {
    return recorded || version.isPresent();
  }
}
