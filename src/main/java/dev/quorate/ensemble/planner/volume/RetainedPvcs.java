package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The voters' PVCs that may have data, and what they show about how it was written. Each method
 * returns the values that the PVCs support, or none if they do not show the setting. Earlier
 * releases recorded no {@link DataLayout}, so it is derived from their PVCs as far as possible.
 *
 * @param data the data PVCs of current voters
 * @param logs the log PVCs that may have transactions of current voters
 * @param numbering the mapping of the spec, which has given the PVCs their member IDs
 */
record RetainedPvcs(List<DataPvcFacts> data, List<LiveObject> logs, ServerIdMapping numbering) {
  static RetainedPvcs of(PlanInput input) {
    var data =
        input
            .state()
            .dataPvcs()
            .filter(pvc -> pvc.member().role() == Role.VOTER && mayHaveCurrentData(pvc))
            .toList();
    var logs =
        input.names().firstVoterIds(Ensemble.MAX_VOTERS).stream()
            .filter(id ->
                input
                    .state()
                    .member(id)
                    .pvc()
                    .map(pvc -> mayHaveCurrentLog(input, pvc))
                    .orElse(true))
            .flatMap(id -> findLogPvc(input, id).stream())
            .toList();
    boolean hasUnusedLogs =
        !input.ensemble().storage().hasLogVolume() && servesWithoutLogVolume(input);
    return new RetainedPvcs(
        data, hasUnusedLogs ? List.of() : logs, input.names().serverIdMapping());
  }

  /** Voters that were allowed to bootstrap may have formed a quorum that the operator never saw. */
  private static boolean mayHaveCurrentData(DataPvcFacts pvc) {
    return !pvc.beingDeleted() && (pvc.hasFormed() || !pvc.records().members().isEmpty());
  }

  /** The PVCs of an ensemble that is being adopted have data, but no records yet. */
  private static boolean mayHaveCurrentLog(PlanInput input, DataPvcFacts pvc) {
    return mayHaveCurrentData(pvc) || (input.names().isAdopted() && !pvc.beingDeleted());
  }

  /** Such a server proves that a log PVC is left over from another ensemble. */
  private static boolean servesWithoutLogVolume(PlanInput input) {
    return input.state().members().values().stream()
        .flatMap(member -> member.serving().stream())
        .anyMatch(server -> !server.hasSeparateLogDir());
  }

  private static Optional<LiveObject> findLogPvc(PlanInput input, MemberId id) {
    return input
        .state()
        .findObject("PersistentVolumeClaim", input.names().pvc(MemberMount.DATALOG.volume(), id))
        .filter(pvc -> !pvc.terminating() && !pvc.has(LiveObject.Flag.LEFT));
  }

  List<String> names() {
    return Stream.concat(data.stream().map(DataPvcFacts::name), logs.stream().map(LiveObject::name))
        .toList();
  }

  /** Returns the smallest size, because a larger one in the spec would expand that PVC. */
  Optional<Quantity> logSize() {
    return logs.stream()
        .flatMap(pvc -> pvc.storageRequest().stream())
        .min(Comparator.comparing(Quantity::getNumericalAmount));
  }

  <T> List<T> recorded(Function<DataLayout, T> setting) {
    return data.stream().flatMap(pvc -> pvc.records().layout().stream()).map(setting).toList();
  }

  List<Boolean> hasLogVolume() {
    var recorded = recorded(DataLayout::hasLogVolume);
    return recorded.isEmpty() && !names().isEmpty() ? List.of(!logs.isEmpty()) : recorded;
  }

  List<Integer> firstServerIds() {
    var recorded = recorded(DataLayout::firstServerId);
    return recorded.isEmpty() ? deriveFirstServerId().stream().toList() : recorded;
  }

  /**
   * Each PVC lists the IDs of the voters. The lowest of them is the first ID, unless the member
   * with ordinal 0 had left for a replacement or a recovery. So this returns the highest first ID
   * with which every PVC lists its own member.
   */
  private Optional<Integer> deriveFirstServerId() {
    var listing = data.stream().filter(pvc -> !pvc.records().members().isEmpty()).toList();
    return listing.stream()
        .map(pvc -> pvc.records().members().first().value())
        .min(Integer::compare)
        .flatMap(lowest ->
            Stream.iterate(lowest, first -> first >= 0, first -> first - 1)
                .filter(first -> listing.stream().allMatch(pvc -> listsOwnMember(pvc, first)))
                .findFirst());
  }

  private boolean listsOwnMember(DataPvcFacts pvc, int firstServerId) {
    int ownId = firstServerId + numbering.ordinal(pvc.member());
    return pvc.records().members().stream().anyMatch(id -> id.value() == ownId);
  }
}
