package dev.quorate.ensemble.planner;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.VolumeStateBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what the planner does for the last accepted spec while an edit is rejected. */
class UpkeepTest {
  private static final Ensemble TLS = Ensembles.of(3).tls(true).build();
  private static final Blocker REJECTION = Blocker.of(Reason.INVALID_SPEC, "spec.config: is wrong");

  private final Planner planner =
      new Planner(
          (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));

  private Optional<Plan> upkeep(Ensemble accepted, ObservedStates states) {
    return planner.planUpkeep(
        accepted, states.build(), List.of(REJECTION), RecentObservations.NONE);
  }

  private static ObservedStates owned(ObservedStates states, String ownerUid) {
    return states.object(
        new LiveObjectBuilder("ConfigMap", "zk-membership")
            .uid("uid")
            .resourceVersion("1")
            .controllerUid(Optional.of(ownerUid))
            .controllerName(Optional.of("zk"))
            .build());
  }

  private static ObservedStates members(TlsFactsBuilder certificates) {
    return TlsSecrets.addTo(
            owned(ObservedStates.healthy(3), Ensembles.UID).tls(TlsStage.REQUIRED), TLS)
        .rejectingPlaintext(true)
        .certificates(certificates.build());
  }

  /** Adds the objects that the states lack by default. */
  private static ObservedStates withObjectsExcept(String missing, ObservedStates states) {
    var desired = Renderings.of(TLS, Topologies.formed(TLS), MemberScripts.fromClasspath());
    var result = states;
    var names =
        Stream.concat(
            desired.inApplyOrder().stream().map(o -> o.getKind() + " " + o.getMetadata().getName()),
            Stream.of("ConfigMap zk-accepted-spec", "Secret zk-superuser"));
    for (String name : names.filter(not(missing::equals)).toList()) {
      var parts = name.split(" ", 2);
      if (states.build().findObject(parts[0], parts[1]).isEmpty()) {
        result = result.object(new LiveObjectBuilder(parts[0], parts[1]).build());
      }
    }
    return result;
  }

  private static ObservedStates dueForRenewal() {
    return members(
        TlsFactsBuilder.of(TLS).member(CertificateHostNames.all(TLS), ObservedStates.NOW));
  }

  @Test
  void certificateIsRenewedButARollingRestartDoesNotContinue() {
    var outdated = dueForRenewal().revision("old");
    assertThat(planner.plan(TLS, outdated.build()).actions()).anyMatch(Action::isDisruptive);
    assertThat(upkeep(TLS, withObjectsExcept("", outdated)).orElseThrow().actions())
        .<Object>map(action ->
            action instanceof Action.Apply(var object)
                ? object.getKind() + " " + object.getMetadata().getName()
                : action)
        .containsExactly(
            "PodDisruptionBudget zk", new Action.CreateCertificates(), "ConfigMap zk-connection");
  }

  @Test
  void caRotationDoesNotAdvance() {
    var due = members(TlsFactsBuilder.of(TLS).caFacts(CaFacts.RotationStep.REPLACED));
    assertThat(planner.plan(TLS, due.build()).actions()).contains(new Action.AdvanceCaRotation());
    assertThat(upkeep(TLS, due).orElseThrow().actions())
        .doesNotContain(new Action.AdvanceCaRotation());
  }

  @Test
  void fillingVolumeIsExpandedUpToMaxSize() {
    var volume =
        new StorageSettings.Volume("10Gi", Optional.empty(), Optional.of("1Ti"), PvcSettings.NONE);
    var retention = Ensembles.persistent("10Gi").retention();
    var accepted =
        Ensembles.of(3)
            .storage(new StorageSettings.Persistent(volume, Optional.empty(), retention));
    var members = owned(ObservedStates.healthy(3), Ensembles.UID).build();
    var state = VolumeStateBuilder.of(Role.VOTER, members).build();
    var filling = new RecentObservations(Map.of("data-zk-1", 10L << 30), Optional.empty());

    var plan = planner.planUpkeep(accepted.build(), state, List.of(REJECTION), filling);

    assertThat(plan.orElseThrow().actions())
        .filteredOn(Action.AutoExpandPvc.class::isInstance)
        .singleElement()
        .asString()
        .contains("data-zk-1", "20Gi");
  }

  @Test
  void pdbFollowsTheQuorum() {
    var healthy = members(TlsFactsBuilder.of(TLS));
    assertThat(upkeep(TLS, healthy).orElseThrow().blocksEvictions()).isFalse();
    assertThat(
            upkeep(TLS, healthy.podMissing(1).podMissing(2).podMissing(3))
                .orElseThrow()
                .blocksEvictions())
        .isTrue();
  }

  @Test
  void pausedEnsembleOnlyReports() {
    var paused = Ensembles.of(3).tls(true).paused().build();
    var plan =
        upkeep(paused, withObjectsExcept("Service zk-client", dueForRenewal())).orElseThrow();
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.blockers())
        .map(Blocker::reason)
        .containsExactly(Reason.INVALID_SPEC, Reason.CERTIFICATE_EXPIRING, Reason.OBJECT_MISSING);
    assertThat(plan.blockers().getLast().message())
        .contains("Service zk-client", "when spec.paused is false")
        .doesNotContain("zk-members");
  }

  @Test
  void deletedServiceIsRecreated() {
    var states = withObjectsExcept("Service zk-client", members(TlsFactsBuilder.of(TLS)));
    var plan = upkeep(TLS, states).orElseThrow();
    assertThat(plan.actions())
        .filteredOn(action -> action instanceof Action.Apply(Service _))
        .singleElement()
        .asString()
        .contains("zk-client");
  }

  @Test
  void deletedRecordIsOnlyReported() {
    var states = withObjectsExcept("ConfigMap zk-accepted-spec", members(TlsFactsBuilder.of(TLS)));
    var notice = upkeep(TLS, states).orElseThrow().blockers().getLast();
    assertThat(notice.reason()).isEqualTo(Reason.OBJECT_MISSING);
    assertThat(notice.message()).contains("zk-accepted-spec", "when it can apply the spec");
  }

  @Test
  void resourceWithoutItsOwnEnsembleGetsNoObjects() {
    assertThat(upkeep(TLS, ObservedStates.justCreated(3))).isEmpty();
    assertThat(upkeep(TLS, owned(ObservedStates.healthy(3), "deleted resource"))).isEmpty();
  }
}
