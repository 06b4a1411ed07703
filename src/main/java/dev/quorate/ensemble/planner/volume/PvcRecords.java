package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.desired.RestoreFromAnnotation;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the annotations that record the membership and pending requests on the members' data
 * PVCs. These records outlive the {@code ZookeeperCluster}, so that a recreated ensemble neither
 * bootstraps again nor trusts the data of a member that has left (invariant I7).
 */
public final class PvcRecords {
  private PvcRecords() {}

  /**
   * Records only what the leader confirms: a volume is current if its member is synced. Like the
   * membership ConfigMap, the record includes the next voter before its promotion, so that no voter
   * is missing if the cluster is deleted and recreated at that moment.
   */
  public static List<Action> of(PlanInput input) {
    var quorum = input.quorum();
    Optional<QuorumConfig> config = quorum.config().ifKnown();
    if (config.isEmpty()) {
      return List.of();
    }
    SortedMap<String, Action> records = new TreeMap<>();
    pvcsWithChangedRequests(input)
        .forEach(pvc -> records.put(pvc.name(), keepRecord(pvc, pvc.repair())));
    departureRecords(input, config.get()).forEach(record -> records.put(record.pvc(), record));
    SortedSet<MemberId> voters = votersNowOrNext(input, config.get());
    quorum.synced().stream()
        .filter(id -> !quorum.external().contains(id))
        .flatMap(id -> desiredPvcFacts(input, input.state().member(id)).stream())
        .filter(pvc -> !isCurrent(pvc, config.get(), voters))
        .map(pvc -> currentRecord(input, pvc, config.get().versionHex(), voters))
        .forEach(record -> records.put(record.pvc(), record));
    return List.copyOf(records.values());
  }

  /**
   * Records the initial voters before they start. They may form a quorum that the operator never
   * sees, and from then on only that list of voters can elect a leader.
   */
  public static List<Action> forBootstrap(PlanInput input) {
    List<MemberId> voters = input.topology().servers().stream().map(ServerLine::id).toList();
    return voters.stream()
        .flatMap(id -> input.state().member(id).pvc().stream())
        .filter(pvc -> !pvc.records().members().equals(Set.copyOf(voters)))
        .map(pvc -> pvc.withLayout(DataLayout.of(input.ensemble())))
        .<Action>map(pvc ->
            annotate(pvc, Map.of(Labels.MEMBERS, formatIds(new TreeSet<>(voters))), pvc.repair()))
        .toList();
  }

  /**
   * Records the only voter of a new history before it starts, because it may serve before the
   * operator sees it. A recreated resource would otherwise start the previous voters beside it. The
   * record is on the member's PVC, or on any other if the member has none.
   */
  public static Optional<Action.AnnotatePvc> forNewHistory(PlanInput input, MemberId member) {
    var record =
        Map.of(
            Labels.FORMED, input.formationState().nextVersion(), Labels.MEMBERS, member.toString());
    return input
        .state()
        .member(member)
        .pvc()
        .or(() -> input.state().dataPvcs().findFirst())
        .filter(_ -> !input.formationState().recordedVoters().equals(Set.of(member)))
        .map(pvc -> annotate(pvc, record, pvc.repair()));
  }

  /**
   * Returns the PVCs whose recorded replace request, restore source, layout or access rules are
   * outdated.
   */
  private static Stream<DataPvcFacts> pvcsWithChangedRequests(PlanInput input) {
    return input.state().members().values().stream()
        .flatMap(member ->
            desiredPvcFacts(input, member)
                .filter(pvc -> !pvc.equals(member.pvc().orElseThrow()))
                .stream());
  }

  /**
   * Returns the member's PVC with the current replace request. The request is stored on the PVC
   * because an evicted pod loses its annotations. It is dropped for a member that leaves
   * permanently and for the members of a recreated resource.
   */
  private static Optional<DataPvcFacts> desiredPvcFacts(PlanInput input, ObservedMember member) {
    boolean isRequestObsolete =
        !input.state().formedInStatus()
            || !input.ensemble().desiredIds(member.id().role()).contains(member.id())
            || member.pod().filter(pod -> !pod.userRequests().replace()).isPresent();
    boolean requiresAccessRules = input.topology().accessRules() == AccessRulesStage.REQUIRED;
    return member
        .pvc()
        .map(pvc -> pvc.withAccessRulesRequired(requiresAccessRules))
        .map(pvc ->
            isRequestObsolete ? pvc.withoutReplaceRequest() : withReplaceRequest(pvc, member))
        .map(pvc ->
            pvc.withRestoreFrom(
                RestoreFromAnnotation.desiredValue(input.ensemble(), pvc.records().restoreFrom())))
        .map(pvc -> withProvenLayout(input, pvc, member));
  }

  /** The spec describes the data only once the voter has served with that spec. */
  private static DataPvcFacts withProvenLayout(
      PlanInput input, DataPvcFacts pvc, ObservedMember member) {
    boolean isProven =
        member.id().role() == Role.VOTER
            && input.quorum().synced().contains(member.id())
            && input.runsDesiredRevision(member);
    return isProven ? pvc.withLayout(DataLayout.of(input.ensemble())) : pvc;
  }

  private static DataPvcFacts withReplaceRequest(DataPvcFacts pvc, ObservedMember member) {
    return member
        .pod()
        .filter(_ -> pvc.replaceRequestPodUid().isEmpty())
        .map(pod -> pvc.withReplaceRequest(pod.uid()))
        .orElse(pvc);
  }

  /**
   * Marks the PVCs of members that have left, so that their data is never treated as current again
   * (invariant I7). The mark also ends the deletion protection, so the PVCs of a canceled scale-up
   * get it too.
   */
  private static List<Action.AnnotatePvc> departureRecords(PlanInput input, QuorumConfig config) {
    return input.state().members().values().stream()
        .filter(member -> config.server(member.id()).isEmpty())
        .flatMap(member -> desiredPvcFacts(input, member).stream())
        .filter(pvc -> pvc.hasFormed() || isFromCanceledJoin(input, pvc))
        .map(pvc -> annotate(pvc, Map.of(Labels.LEFT, config.versionHex()), pvc.repair()))
        .toList();
  }

  private static boolean isFromCanceledJoin(PlanInput input, DataPvcFacts pvc) {
    return pvc.records().leftVersion().isEmpty()
        && !pvc.beingDeleted()
        && ScaledDownPvcs.hasLeft(input, input.state().member(pvc.member()));
  }

  private static SortedSet<MemberId> votersNowOrNext(PlanInput input, QuorumConfig config) {
    SortedSet<MemberId> voters = new TreeSet<>();
    input.topology().servers().stream()
        .filter(server -> mayBeManaged(input, server))
        .map(ServerLine::id)
        .filter(id -> id.role() == Role.VOTER && !config.observers().contains(id))
        .forEach(voters::add);
    return voters;
  }

  /**
   * IDs of unmanaged servers are not recorded, because the operator would later create pods for
   * them.
   */
  private static boolean mayBeManaged(PlanInput input, ServerLine server) {
    return input.names().isManaged(server) || input.pod(server.id()).isPresent();
  }

  private static boolean isCurrent(
      DataPvcFacts pvc, QuorumConfig config, SortedSet<MemberId> voters) {
    return pvc.records().formedVersion().equals(Optional.of(config.versionHex()))
        && pvc.records().members().equals(voters);
  }

  /** The first record of a joining member names its pod, which the canary check needs to know. */
  private static Action.AnnotatePvc currentRecord(
      PlanInput input, DataPvcFacts pvc, String version, Set<MemberId> voters) {
    var record = new TreeMap<>(Map.of(Labels.FORMED, version, Labels.MEMBERS, formatIds(voters)));
    if (!pvc.hasFormed() && input.formationState().recorded()) {
      input.pod(pvc.member()).ifPresent(p -> record.put(Labels.JOINED_POD, p.uid()));
    }
    return annotate(pvc, record, pvc.repair());
  }

  /** Adds the repair mark to the existing record. */
  public static Action withRepairMark(DataPvcFacts pvc, RepairMark mark) {
    return keepRecord(pvc, Optional.of(mark));
  }

  private static Action keepRecord(DataPvcFacts pvc, Optional<RepairMark> mark) {
    Map<String, String> record = new TreeMap<>();
    pvc.records().formedVersion().ifPresent(version -> record.put(Labels.FORMED, version));
    pvc.records().leftVersion().ifPresent(version -> record.put(Labels.LEFT, version));
    if (!pvc.records().members().isEmpty()) {
      record.put(Labels.MEMBERS, formatIds(pvc.records().members()));
    }
    return annotate(pvc, record, mark);
  }

  private static Action.AnnotatePvc annotate(
      DataPvcFacts pvc, Map<String, String> record, Optional<RepairMark> mark) {
    Map<String, String> annotations = new TreeMap<>(record);
    mark.ifPresent(m -> annotations.put(Labels.REPAIR, m.toAnnotationValue()));
    pvc.replaceRequestPodUid().ifPresent(pod -> annotations.put(Labels.REPLACE, pod));
    pvc.records().joinedPodUid().ifPresent(pod -> annotations.putIfAbsent(Labels.JOINED_POD, pod));
    pvc.records()
        .layout()
        .ifPresent(layout -> annotations.put(Labels.LAYOUT, layout.toAnnotationValue()));
    if (pvc.records().requiresAccessRules()) {
      annotations.put(Labels.ACCESS_RULES, AccessRulesStage.REQUIRED.text());
    }
    if (!pvc.records().restoreFrom().isEmpty()) {
      annotations.put(Labels.RESTORE_FROM, pvc.records().restoreFrom());
    }
    return new Action.AnnotatePvc(pvc.name(), pvc.uid(), annotations);
  }

  private static String formatIds(Set<MemberId> ids) {
    return ids.stream().map(MemberId::toString).collect(Collectors.joining(","));
  }

  /**
   * Copies the {@code left} annotation of a member's data PVC to its transaction log PVC, and
   * removes it when the member has rejoined. The copy is needed because the deletion protection
   * policy sees only the PVC that is being deleted.
   */
  public static List<Action> forLogPvcs(PlanInput input) {
    var copies =
        input
            .state()
            .dataPvcs()
            .flatMap(
                data -> markLogPvc(input, data.member(), data.records().leftVersion()).stream());
    return Stream.concat(copies, markLogPvcsWithoutData(input)).toList();
  }

  /** A storage quota can admit the log PVC of a new voter, and reject its larger data PVC. */
  private static Stream<Action> markLogPvcsWithoutData(PlanInput input) {
    var version = input.quorum().config().ifKnown().map(QuorumConfig::versionHex);
    return input.names().firstVoterIds(Ensemble.MAX_VOTERS).stream()
        .map(input.state()::member)
        .filter(member -> version.isPresent() && member.pvc().isEmpty())
        .filter(member -> ScaledDownPvcs.hasLeft(input, member))
        .flatMap(member -> markLogPvc(input, member.id(), version).stream());
  }

  private static Optional<Action> markLogPvc(
      PlanInput input, MemberId member, Optional<String> left) {
    var annotations = left.map(version -> Map.of(Labels.LEFT, version)).orElse(Map.of());
    var name = input.names().pvc(MemberMount.DATALOG.volume(), member);
    return input
        .state()
        .findObject("PersistentVolumeClaim", name)
        .filter(log -> log.managed() && !log.terminating())
        .filter(log -> log.has(LiveObject.Flag.LEFT) != left.isPresent())
        .map(log -> new Action.AnnotatePvc(log.name(), log.uid(), annotations));
  }
}
