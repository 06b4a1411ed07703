package dev.quorate.ensemble.planner.adoption;

import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether the members of a previous operator can be adopted ({@code spec.adopt}), which
 * means taken over with their running pods and their volumes. Each check returns a {@link Blocker}
 * that tells the user what to change.
 */
final class AdoptionChecks {
  /** Older versions have not been tested in an ensemble with the supported ones. */
  private static final ZooKeeperVersion MIN_VERSION = new ZooKeeperVersion(3, 6, 0);

  private static final String MIGRATION_ADVICE =
      "migrate to new members instead (spec.migrateFrom); kubectl zk adopt check shows how";

  private AdoptionChecks() {}

  /**
   * Adding or removing {@code spec.adopt} changes the host names, so all configured members would
   * be treated as unmanaged.
   */
  static Optional<Blocker> checkAdoptUnchanged(Ensemble ensemble, ObservedState state) {
    ResourceNames resourceNames = ensemble.names();
    var recorded = state.recordedServers();
    boolean usesOtherNames =
        recorded.stream().anyMatch(resourceNames.withAdoptionToggled()::isManagedInAnyDomain);
    return usesOtherNames
        ? blocked(
            resourceNames.isAdopted()
                ? "spec.adopt was added to an ensemble that the operator created; remove spec.adopt"
                : ("spec.adopt was removed, but the host names of the members still"
                        + " use Service %s; restore the previous spec.adopt")
                    .formatted(resourceNames.withAdoptionToggled().membersService()))
        : checkServerIds(resourceNames, recorded);
  }

  /**
   * With a wrong first ID, a pod would start with another member's ID, on a volume that belongs to
   * a different ID.
   */
  private static Optional<Blocker> checkServerIds(
      ResourceNames resourceNames, List<ServerLine> servers) {
    var host =
        Pattern.compile(
            Pattern.quote(resourceNames.votersStatefulSet())
                + "-(\\d{1,3})\\.%s(\\.%s(\\..*)?)?"
                    .formatted(
                        Pattern.quote(resourceNames.membersService()),
                        Pattern.quote(resourceNames.namespace())));
    var firstIds = new TreeSet<Integer>();
    for (var server : servers) {
      var ordinal = host.matcher(server.host());
      if (ordinal.matches()) {
        firstIds.add(server.id().value() - Integer.parseInt(ordinal.group(1)));
      }
    }
    return firstIds.isEmpty() || firstIds.contains(resourceNames.serverIdMapping().firstVoter())
        ? Optional.empty()
        : blocked(
            ("the server IDs of the existing members start at %d and cannot be"
                    + " changed; set spec.firstServerId to %d")
                .formatted(firstIds.first(), firstIds.first()));
  }

  /**
   * Otherwise the operator would create an empty ensemble under the name of one that runs
   * elsewhere.
   */
  static Optional<Blocker> checkEnsembleExists(Ensemble ensemble, ObservedState state) {
    boolean exists =
        state.statefulSet(Role.VOTER).isPresent()
            || !state.membership().ifKnown().equals(Optional.of(Optional.empty()))
            || state.members().values().stream()
                .anyMatch(member -> member.pvc().isPresent() || member.pod().isPresent());
    return exists
            || ensemble.names().origin().adoption().filter(Adoption::createsIfMissing).isPresent()
        ? Optional.empty()
        : blocked(
            ("spec.adopt: found no StatefulSet %s and none of its PVCs in namespace %s; give this"
                    + " ZookeeperCluster the name of the existing ensemble, or remove spec.adopt")
                .formatted(ensemble.names().votersStatefulSet(), ensemble.names().namespace()));
  }

  static Optional<Blocker> findBlocker(Ensemble ensemble, ObservedState state) {
    return checkOrdinals(ensemble, state)
        .or(() -> checkNoPvcTerminating(state))
        .or(() -> checkStorageMatches(ensemble, state))
        .or(() -> checkNoExtraVolumes(state))
        .or(() -> checkDirectories(ensemble, state))
        .or(() -> checkNotStandalone(state))
        .or(() -> checkServerIds(ensemble.names(), reportedServers(state)))
        .or(() -> checkAllVotersSynced(state))
        .or(() -> checkLogDirectory(state))
        .or(() -> checkMinVersion(state))
        .or(() -> checkNotStaticAndEphemeral(ensemble, state))
        .or(() -> checkNotStaticForPravega(ensemble, state))
        .or(() -> checkMembersMatchSpec(ensemble, state));
  }

  /** A member expects the dynamic configuration of pravega's operator on its volume. */
  private static Optional<Blocker> checkNotStaticForPravega(
      Ensemble ensemble, ObservedState state) {
    return !ensemble.names().origin().isAdoptedStatefulSet()
            && state.quorum().config().ifKnown().orElseThrow().version() == 0
        ? blocked(
            "the servers have a static configuration, which pravega's operator never uses, so they"
                + " could not restart as members; set spec.adopt.from to StatefulSet")
        : Optional.empty();
  }

  /** The operator's StatefulSet would have other pods, and with them other volumes. */
  private static Optional<Blocker> checkOrdinals(Ensemble ensemble, ObservedState state) {
    return AdoptionPlanner.findPreviousStatefulSet(ensemble, state)
        .filter(set -> set.has(LiveObject.Flag.SKIPS_ORDINALS))
        .flatMap(set ->
            blocked(
                ("StatefulSet %s sets spec.ordinals.start, but the operator numbers its pods from"
                        + " 0; kubectl zk adopt check shows the alternatives")
                    .formatted(set.name())));
  }

  /** A terminating PVC is deleted together with its pod, so that pod must not be restarted. */
  private static Optional<Blocker> checkNoPvcTerminating(ObservedState state) {
    return state
        .expectedMembers()
        .flatMap(member -> member.pvc().stream())
        .filter(DataPvcFacts::beingDeleted)
        .findFirst()
        .flatMap(pvc ->
            blocked(
                ("PVC %s is being deleted and would be lost with its pod, so the operator restarts no"
                        + " member; take a backup and restore it into a new ZookeeperCluster")
                    .formatted(pvc.name())));
  }

  private static Optional<Blocker> checkStorageMatches(Ensemble ensemble, ObservedState state) {
    var set = state.statefulSet(Role.VOTER).orElseThrow();
    var templates =
        new PvcTemplates(
            Role.VOTER, MemberVolumes.pvcTemplates(ensemble, Role.VOTER), set.claimTemplates());
    boolean isSingleEphemeral = set.replicas() == 1 && ensemble.hasEphemeralStorage();
    return templates.findLayoutViolations().stream()
        .findFirst()
        .or(() ->
            isSingleEphemeral
                ? Optional.of(
                    "the only member has no persistent volume and would lose its data in the"
                        + " restart; take a backup and restore it into a new ZookeeperCluster")
                : Optional.empty())
        .flatMap(AdoptionChecks::blocked);
  }

  /** The data on a volume from any other template would be missing after the restart. */
  private static Optional<Blocker> checkNoExtraVolumes(ObservedState state) {
    return state.statefulSet(Role.VOTER).orElseThrow().claimTemplates().stream()
        .map(template -> template.getMetadata().getName())
        .filter(name ->
            !name.equals(MemberMount.DATA.volume()) && !name.equals(MemberMount.DATALOG.volume()))
        .findFirst()
        .flatMap(name ->
            blocked(
                ("the members have PVCs from the volumeClaimTemplate %s, which"
                        + " they would lose in an in-place adoption; %s")
                    .formatted(name, MIGRATION_ADVICE)));
  }

  /** Members with ephemeral storage start empty, wherever the previous servers had their files. */
  private static Optional<Blocker> checkDirectories(Ensemble ensemble, ObservedState state) {
    if (ensemble.hasEphemeralStorage()) {
      return Optional.empty();
    }
    return state.objects().stream()
        .flatMap(pod ->
            pod
                .sourceDirectories()
                .map(actual -> new DirectoryCheck(pod.name(), actual, DataLayout.of(ensemble)))
                .flatMap(DirectoryCheck::findDifference)
                .stream())
        .findFirst()
        .flatMap(AdoptionChecks::blocked);
  }

  /** With one volume, a member would start from its last snapshot, without the later writes. */
  private static Optional<Blocker> checkLogDirectory(ObservedState state) {
    return state.statefulSet(Role.VOTER).orElseThrow().claimTemplates().size() == 1
            && servingMembers(state).anyMatch(Serving::hasSeparateLogDir)
        ? blocked("the servers have a dataLogDir that members would not read; " + MIGRATION_ADVICE)
        : Optional.empty();
  }

  private static Stream<Serving> servingMembers(ObservedState state) {
    return state.expectedMembers().flatMap(member -> member.serving().stream());
  }

  /** A standalone server that is the only pod is observed as the leader of one voter. */
  private static Optional<Blocker> checkNotStandalone(ObservedState state) {
    return servingMembers(state).anyMatch(serving -> serving.mode() == ServerMode.STANDALONE)
        ? blocked(
            "a server runs in standalone mode, so the pods do not share their data; scale the"
                + " StatefulSet to 1, or import the data of one pod with kubectl zk adopt import")
        : Optional.empty();
  }

  private static List<ServerLine> reportedServers(ObservedState state) {
    return servingMembers(state)
        .flatMap(serving -> serving.config().ifKnown().stream())
        .flatMap(config -> config.servers().stream())
        .toList();
  }

  /**
   * A member that starts empty has no vote until a leader adds it again, which a leader with a
   * static configuration never does.
   */
  private static Optional<Blocker> checkNotStaticAndEphemeral(
      Ensemble ensemble, ObservedState state) {
    return ensemble.hasEphemeralStorage()
            && state.quorum().config().ifKnown().orElseThrow().version() == 0
        ? blocked(
            "the members have a static configuration and no persistent volumes,"
                + " so they could not vote again after a restart; "
                + MIGRATION_ADVICE)
        : Optional.empty();
  }

  private static Optional<Blocker> checkAllVotersSynced(ObservedState state) {
    return AdoptionPlanner.areAllVotersSynced(state)
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.VOTER_NOT_SYNCED,
                "adoption waits until all members are serving: %s%s"
                    .formatted(QuorumSummary.format(state.quorum()), describeNotServing(state))));
  }

  private static String describeNotServing(ObservedState state) {
    String notServing =
        state
            .expectedMembers()
            .filter(member -> member.serving().isEmpty())
            .map(ObservedMember::id)
            .map(id -> "server." + id)
            .collect(Collectors.joining(", "));
    return notServing.isEmpty() ? "" : "; not serving: " + notServing;
  }

  private static Optional<Blocker> checkMinVersion(ObservedState state) {
    return state
        .oldestVersion()
        .filter(version -> version.compareTo(MIN_VERSION) < 0)
        .flatMap(version ->
            blocked(
                "the members run ZooKeeper %s, but adoption requires %s or later; upgrade them first"
                    .formatted(version, MIN_VERSION)));
  }

  private static Optional<Blocker> checkMembersMatchSpec(Ensemble ensemble, ObservedState state) {
    QuorumConfig config = state.quorum().config().ifKnown().orElseThrow();
    String unmanaged =
        config.servers().stream()
            .filter(server -> !ensemble.names().isManaged(server))
            .map(ServerLine::render)
            .collect(Collectors.joining(", "));
    if (!unmanaged.isEmpty()) {
      return blocked(
          "cannot adopt in place, because these members do not use host names of the form %s-N.%s: %s"
              .formatted(
                  ensemble.names().votersStatefulSet(),
                  ensemble.names().membersDomain(),
                  unmanaged));
    }
    return config.voters().equals(ensemble.voterIds()) && config.observers().isEmpty()
        ? Optional.empty()
        : blocked(
            ("the ensemble has voters %s%s, but spec.replicas is %d; set spec.replicas to the"
                    + " current number of voters, and scale after the adoption. If that number is"
                    + " even, first scale the existing ensemble to an odd number")
                .formatted(
                    config.voters(),
                    config.observers().isEmpty() ? "" : " and observers " + config.observers(),
                    ensemble.voters()));
  }

  private static Optional<Blocker> blocked(String message) {
    return Optional.of(Blocker.of(Reason.ADOPTION_HELD, message));
  }
}
