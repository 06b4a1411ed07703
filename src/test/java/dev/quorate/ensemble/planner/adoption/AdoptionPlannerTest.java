package dev.quorate.ensemble.planner.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.LogDirectory;
import dev.quorate.ensemble.state.SourceDirectories;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.VolumePath;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.VolumeStateBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an adoption does not harm a serving ensemble. */
class AdoptionPlannerTest {
  private static final Ensemble ADOPTED = Ensembles.of(3).adopted().build();
  private static final Optional<String> PREVIOUS_OWNER = Optional.of("uid-of-former-resource");
  private static final Optional<String> NO_OWNER = Optional.empty();

  private final PlannerFixture steps = new PlannerFixture();

  /**
   * The progress of an adoption: which objects have the operator's labels, and the owner of the
   * others.
   */
  private record Progress(boolean pvcs, boolean pods, Optional<String> owner) {
    ObservedStates of(ObservedStates states) {
      states.object(object("StatefulSet", "zk", false, owner));
      states.object(object("Service", "zk-client", false, owner));
      for (int n = 0; n < 3; n++) {
        states.object(object("PersistentVolumeClaim", "data-zk-" + n, pvcs, NO_OWNER));
        states.object(object("Pod", "zk-" + n, pods, Optional.of("uid-of-set-of-voters")));
      }
      return states;
    }
  }

  private static final Progress NOT_STARTED = new Progress(false, false, PREVIOUS_OWNER);
  private static final Progress PVCS_RELABELLED = new Progress(true, false, PREVIOUS_OWNER);
  private static final Progress RELEASED = new Progress(true, false, NO_OWNER);
  private static final Progress PODS_RELABELLED = new Progress(true, true, NO_OWNER);

  private static LiveObject object(
      String kind, String name, boolean managed, Optional<String> owner) {
    return new LiveObjectBuilder(kind, name)
        .uid(kind.equals("StatefulSet") ? "uid-of-set-of-voters" : "uid-of-" + name)
        .resourceVersion("200")
        .managed(managed)
        .controllerUid(owner)
        .controllerName(owner.map(_ -> "zk"))
        .build();
  }

  private Plan plan(Progress progress, ObservedStates states) {
    return steps.planWithActualRevisions(ADOPTED, progress.of(states));
  }

  private static List<String> relabelledNames(Plan plan) {
    return plan.actions().stream()
        .flatMap(action -> action instanceof Action.AdoptObject o ? Stream.of(o.name()) : null)
        .toList();
  }

  private static void assertBlocked(Plan plan, Reason reason, String message) {
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.blockers())
        .singleElement()
        .satisfies(blocker -> {
          assertThat(blocker.reason()).isEqualTo(reason);
          assertThat(blocker.message()).contains(message);
        });
  }

  /**
   * This happens even without a quorum, because the previous operator may delete the PVCs at any
   * time.
   */
  @Test
  void pvcsAreRelabelledFirst() {
    for (var states :
        List.of(
            ObservedStates.formedByOtherOperator(3),
            ObservedStates.formedByOtherOperator(3).electing())) {
      var plan = plan(NOT_STARTED, states);
      assertThat(relabelledNames(plan)).containsExactly("data-zk-0", "data-zk-1", "data-zk-2");
      assertThat(plan.actions())
          .allMatch(action -> ((Action.AdoptObject) action).obsoleteLabels().contains("uid"));
    }
  }

  @Test
  void adoptionWaitsWhileThePreviousOperatorOwnsTheObjects() {
    assertBlocked(
        plan(PVCS_RELABELLED, ObservedStates.formedByOtherOperator(3)),
        Reason.ADOPTION_HELD,
        "kubectl -n ns delete zookeeperclusters.zookeeper.pravega.io zk --cascade=orphan");
  }

  /** A pod is briefly down, or the leader is unknown. */
  @Test
  void adoptionWaitsUntilEveryMemberServes() {
    for (var progress : List.of(PVCS_RELABELLED, RELEASED, PODS_RELABELLED)) {
      assertBlocked(
          plan(progress, ObservedStates.formedByOtherOperator(3).electing(1)),
          Reason.VOTER_NOT_SYNCED,
          "2 of 3 voters synced");
      assertBlocked(
          plan(progress, ObservedStates.formedByOtherOperator(3).podMissing(3)),
          Reason.VOTER_NOT_SYNCED,
          "server.3");
      assertBlocked(
          plan(progress, ObservedStates.formedByOtherOperator(3).electing()),
          Reason.VOTER_NOT_SYNCED,
          "no member reports that it is the leader");
    }
  }

  @Test
  void terminatingPvcBlocksTheAdoption() {
    assertBlocked(
        plan(PODS_RELABELLED, ObservedStates.formedByOtherOperator(3).pvcTerminating(2)),
        Reason.ADOPTION_HELD,
        "data-zk-1 is being deleted");
  }

  @Test
  void ordinalsThatDoNotStartAtZeroBlockTheAdoption() {
    var flags = Set.of(LiveObject.Flag.SKIPS_ORDINALS);
    var set =
        new LiveObjectBuilder("StatefulSet", "zk")
            .uid("uid")
            .resourceVersion("1")
            .managed(false)
            .flags(flags)
            .build();
    var states = ObservedStates.formedByOtherOperator(3).object(set);

    assertBlocked(
        steps.planWithActualRevisions(ADOPTED, states), Reason.ADOPTION_HELD, "ordinals.start");
  }

  @Test
  void separateLogDirectoryWithoutALogVolumeBlocksTheAdoption() {
    assertBlocked(
        plan(PVCS_RELABELLED, servers(LogDirectory.SEPARATE)), Reason.ADOPTION_HELD, "dataLogDir");
  }

  private static ObservedStates servers(LogDirectory logDirectory) {
    return ObservedStates.formedByOtherOperator(3).logDirectories(logDirectory);
  }

  @Test
  void unknownLogDirectoryBlocksTheAdoptionUntilTheUserConfirmsTheLayout() {
    var confirmed = Ensembles.of(3).adopted().layoutConfirmed().build();

    assertBlocked(
        plan(RELEASED, servers(LogDirectory.NOT_REPORTED)),
        Reason.ADOPTION_HELD,
        "zookeeper.quorate.dev/confirm-layout=true");
    assertThat(
            relabelledNames(
                steps.planWithActualRevisions(
                    confirmed, RELEASED.of(servers(LogDirectory.NOT_REPORTED)))))
        .containsExactly("zk-0", "zk-1", "zk-2");
    assertBlocked(
        steps.planWithActualRevisions(confirmed, RELEASED.of(servers(LogDirectory.SEPARATE))),
        Reason.ADOPTION_HELD,
        "a dataLogDir that members would not read");
  }

  @Test
  void podsThatShowTheirDirectoriesNeedNoConfirmation() {
    var states = servers(LogDirectory.NOT_REPORTED);
    states.object(object("StatefulSet", "zk", false, NO_OWNER));
    var directories = new SourceDirectories("", directory("data:"), directory("data:"));
    for (var pod : List.of("zk-0", "zk-1", "zk-2")) {
      states.object(
          new LiveObjectBuilder("Pod", pod)
              .managed(false)
              .sourceDirectories(Optional.of(directories))
              .build());
    }

    assertThat(relabelledNames(steps.planWithActualRevisions(ADOPTED, states))).hasSize(3);
  }

  @Test
  void adoptionThatIsUnderWayNeedsNoConfirmation() {
    assertThat(plan(PODS_RELABELLED, servers(LogDirectory.NOT_REPORTED)).actions())
        .anyMatch(Action.OrphanPods.class::isInstance);
  }

  /** A place is VOLUME:PATH, "none" for a directory on no volume, or "unknown". */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          '', '',   data:zk,   data:zk,  set spec.adopt.subPath to zk
          zk, '',   data:,     data:,    remove spec.adopt.subPath
          '', '',   data:,     data:log, 'dataLogDir /dir, which members would not read'
          '', '',   data:,     none,     'dataLogDir /dir, which is on no volume'
          '', '',   none,      none,     'dataDir /dir, which is on no volume'
          '', zk,   unknown,   unknown,  mounts only the directory zk
          """)
  void directoriesThatDifferBlockTheAdoption(
      String subPath, String mounted, String data, String log, String message) {
    assertBlocked(planWithDirectories(subPath, mounted, data, log), Reason.ADOPTION_HELD, message);
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', data:, data:",
    "zk, zk, data:zk, data:zk",
    "zk/data, zk, unknown, unknown",
    "zk, '', unknown, unknown"
  })
  void directoriesThatMayMatchDoNotBlockTheAdoption(
      String subPath, String mounted, String data, String log) {
    assertThat(planWithDirectories(subPath, mounted, data, log).actions())
        .anyMatch(Action.OrphanPods.class::isInstance);
  }

  private Plan planWithDirectories(String subPath, String mounted, String data, String log) {
    var adoption =
        new Adoption(false, Optional.of(subPath).filter(path -> !path.isEmpty()), List.of(), false);
    var origin =
        new EnsembleOrigin(ServerIdMapping.DEFAULT, Optional.of(adoption), Optional.empty());
    var pod =
        new LiveObjectBuilder("Pod", "zk-0")
            .sourceDirectories(
                Optional.of(new SourceDirectories(mounted, directory(data), directory(log))))
            .build();
    return steps.planWithActualRevisions(
        Ensembles.of(3).withOrigin(origin).build(),
        PODS_RELABELLED.of(ObservedStates.formedByOtherOperator(3)).object(pod));
  }

  private static Optional<SourceDirectories.Directory> directory(String place) {
    var location =
        Optional.of(place.split(":", -1))
            .filter(parts -> parts.length == 2)
            .map(parts -> new VolumePath(parts[0], parts[1]));
    return Optional.of(new SourceDirectories.Directory("/dir", location))
        .filter(_ -> !place.equals("unknown"));
  }

  @Test
  void differentReplicaCountBlocksTheAdoption() {
    assertBlocked(
        plan(PVCS_RELABELLED, ObservedStates.formedByOtherOperator(5)),
        Reason.ADOPTION_HELD,
        "spec.replicas");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 9, 10, 100})
  void differentFirstServerIdBlocksTheAdoption(int ordinal) {
    var host = "zk-%d.zk-headless.ns.svc.cluster.local".formatted(ordinal);
    var server = ServerLine.of(new MemberId(ordinal + 5), host, Role.VOTER);
    var membership =
        Probed.known(
            Optional.of(RecordedMemberships.of(List.of(server), true, Optional.empty(), false)));
    var state = ObservedStates.formedByOtherOperator(3).membership(membership).build();

    assertThat(AdoptionChecks.checkAdoptUnchanged(ADOPTED, state).orElseThrow().message())
        .endsWith("set spec.firstServerId to 5");
  }

  @Test
  void podsAreRelabelledBeforeTheStatefulSetIsDeleted() {
    var plan = plan(RELEASED, ObservedStates.formedByOtherOperator(3));
    assertThat(plan.actions()).startsWith(new Action.SaveForRollback("uid-of-set-of-voters"));
    assertThat(relabelledNames(plan)).containsExactly("zk-0", "zk-1", "zk-2");
  }

  /** Any member that starts afterwards finds a record that forbids an empty bootstrap. */
  @Test
  void recordsAreWrittenBeforeTheStatefulSetIsDeleted() {
    var plan = plan(PODS_RELABELLED, ObservedStates.formedByOtherOperator(3));
    assertThat(plan.actions().stream().filter(Action::isDisruptive))
        .singleElement()
        .isInstanceOf(Action.OrphanPods.class);
    assertThat(plan.actions())
        .noneMatch(a -> a instanceof Action.Apply(StatefulSet _))
        .filteredOn(a -> a instanceof Action.AnnotatePvc)
        .hasSize(3);
    int record = indexOf(plan, a -> a instanceof Action.Apply(ConfigMap map) && isFormed(map));
    assertThat(record).isBetween(0, indexOf(plan, a -> a instanceof Action.OrphanPods));
  }

  /** The members' host aliases and certificates cover only the full names. */
  @Test
  void shortHostNamesAreAdoptedAndRecordedInFull() {
    var states = ObservedStates.formedByOtherOperator(3);
    var servers =
        states.build().quorum().config().ifKnown().orElseThrow().servers().stream()
            .map(server -> server.withHost(server.host().replaceFirst("\\.svc.*", "")))
            .toList();

    var plan = plan(PODS_RELABELLED, states.committed(new QuorumConfig(1L << 32, servers)));

    assertThat(plan.actions())
        .anyMatch(a -> a instanceof Action.Apply(ConfigMap map) && isFormed(map))
        .anyMatch(Action.OrphanPods.class::isInstance);
  }

  private static boolean isFormed(ConfigMap map) {
    return "true".equals(map.getData().get(RecordKeys.FORMED))
        && map.getData().get(RecordKeys.SERVERS).contains("server.1=zk-0.zk-headless.ns.svc");
  }

  private static int indexOf(Plan plan, java.util.function.Predicate<Action> condition) {
    return plan.actions()
        .indexOf(plan.actions().stream().filter(condition).findFirst().orElseThrow());
  }

  /** The operator crashed after deleting the previous StatefulSet. */
  @Test
  void managedStatefulSetAdoptsAllPods() {
    var states = recorded(ObservedStates.formedByOtherOperator(3));
    var plan = steps.plan(ADOPTED, VolumeStateBuilder.withStatefulSets(states.build(), Map.of()));
    assertThat(
            plan.actions().stream()
                .flatMap(a -> a instanceof Action.Apply(StatefulSet s) ? Stream.of(s) : null))
        .singleElement()
        .satisfies(set -> {
          assertThat(set.getSpec().getReplicas()).isEqualTo(3);
          assertThat(set.getSpec().getServiceName()).isEqualTo("zk-headless");
        });
  }

  private static ObservedStates recorded(ObservedStates states) {
    var servers = states.build().quorum().config().ifKnown().orElseThrow().servers();
    return states.membership(
        Probed.known(Optional.of(RecordedMemberships.of(servers, true, Optional.empty(), false))));
  }

  /** The previous operator's resource and its StatefulSet were recreated during the adoption. */
  @Test
  void returningPreviousOperatorBlocksTheAdoption() {
    assertBlocked(
        plan(
            new Progress(true, true, PREVIOUS_OWNER),
            recorded(ObservedStates.formedByOtherOperator(3))),
        Reason.ADOPTION_HELD,
        "is still owned by the previous operator");
  }

  @Test
  void nothingIsCreatedIfThereIsNoEnsembleToAdopt() {
    var none = ObservedStates.justCreated(3);
    assertBlocked(
        steps.planWithActualRevisions(ADOPTED, none),
        Reason.ADOPTION_HELD,
        "found no StatefulSet zk");
  }

  @Test
  void specAdoptCannotBeAddedOrRemovedLater() {
    assertBlocked(
        steps.planWithActualRevisions(
            Ensembles.three(), recorded(ObservedStates.formedByOtherOperator(3))),
        Reason.ADOPTION_HELD,
        "restore the previous spec.adopt");
    assertBlocked(
        steps.planWithActualRevisions(ADOPTED, ObservedStates.healthy(3)),
        Reason.ADOPTION_HELD,
        "remove spec.adopt");
  }

  @Test
  void staticConfigurationIsNotAdoptedAsThatOfPravega() {
    var servers =
        ADOPTED.voterIds().stream().map(id -> ADOPTED.names().serverLine(id, Role.VOTER)).toList();
    var states = ObservedStates.formedByOtherOperator(3).committed(new QuorumConfig(0, servers));

    assertBlocked(plan(RELEASED, states), Reason.ADOPTION_HELD, "spec.adopt.from to StatefulSet");
  }
}
