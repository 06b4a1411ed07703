package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ConfigurationChangeStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.VolumeStateBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the configuration history with the objects that are really rendered for a series of specs.
 */
class ConfigurationHistoryTest {
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();
  private static final Instant NOON = Instant.parse("2026-07-01T12:00:00Z");

  /** The StatefulSet's current template, or empty while there is no StatefulSet. */
  private Optional<ObservedPodTemplate> live = Optional.empty();

  private ZookeeperClusterStatus status;
  private Instant now = NOON;

  private static DesiredResources desired(Ensemble ensemble) {
    return Renderings.of(ensemble, Topologies.formed(ensemble), SCRIPTS);
  }

  private static ObservedPodTemplate template(Ensemble ensemble) {
    var desired = desired(ensemble);
    return new ObservedPodTemplate(
        withServerDefaults(desired.voters().getSpec().getTemplate()),
        desired.configuration().getData());
  }

  /** Adds defaults and annotations, as a template that is read from the API server has them. */
  private static PodTemplateSpec withServerDefaults(PodTemplateSpec pod) {
    return new PodTemplateSpecBuilder(pod)
        .editMetadata()
        .addToAnnotations("kubectl.kubernetes.io/restartedAt", "2026-07-01T11:00:00Z")
        .endMetadata()
        .editSpec()
        .withDnsPolicy("ClusterFirst")
        .withSchedulerName("default-scheduler")
        .editFirstContainer()
        .withTerminationMessagePath("/dev/termination-log")
        .withImagePullPolicy("IfNotPresent")
        .endContainer()
        .endSpec()
        .build();
  }

  private ObservedState state() {
    var state = healthy(3).build();
    Map<Role, StatefulSetFacts> sets = new EnumMap<>(Role.class);
    var set = state.statefulSets().get(Role.VOTER);
    live.ifPresent(template ->
        sets.put(
            Role.VOTER,
            new StatefulSetFacts(
                set.version(),
                set.replicas(),
                set.claimTemplates(),
                set.volumes(),
                Optional.of(template),
                List.of(),
                List.of())));
    return VolumeStateBuilder.withStatefulSets(state, sets);
  }

  /**
   * Simulates a reconciliation that applies the desired objects. It writes nothing if the
   * StatefulSet already has the revision.
   */
  private ReconcileSummary.Planned reconcile(Ensemble ensemble) {
    var desired = desired(ensemble);
    List<Action> actions =
        desired.inApplyOrder().stream().map(o -> (Action) new Action.Apply(o)).toList();
    List<Action> done =
        live.flatMap(ObservedPodTemplate::revision)
                .equals(Optional.of(desired.revisions().voters()))
            ? List.of()
            : actions.stream().filter(a -> isStatefulSet((Action.Apply) a)).toList();
    return reconcile(ensemble, actions, done);
  }

  private ReconcileSummary.Planned reconcile(
      Ensemble ensemble, List<Action> actions, List<Action> done) {
    var plan =
        new Plan(
            Plan.Outcome.RULES_EVALUATED,
            new Stage(Reason.ENSEMBLE_READY, ""),
            actions,
            List.of(),
            new TreeMap<>(),
            Optional.of(desired(ensemble).revisions()),
            Optional.empty(),
            Probed.known(Optional.empty()),
            Duration.ofSeconds(10),
            Plan.RejectionPolicy.STOP);
    return new ReconcileSummary.Planned(
        new ValidationResult.Valid(ensemble, List.of(), List.of()),
        state(),
        plan,
        new ExecutionResult(done, Optional.empty()));
  }

  private static boolean isStatefulSet(Action.Apply apply) {
    return apply.desired() instanceof StatefulSet;
  }

  private List<ConfigurationChangeStatus> updateStatus(ReconcileSummary reconcileSummary) {
    now = now.plusSeconds(60);
    status = new StatusComputer().compute(status, 1, reconcileSummary, now);
    return status.configurationHistory();
  }

  /** Changes the spec and reconciles twice: once to apply it, and once more afterwards. */
  private List<ConfigurationChangeStatus> applySpec(Ensembles specification) {
    var ensemble = specification.build();
    updateStatus(reconcile(ensemble));
    live = Optional.of(template(ensemble));
    return updateStatus(reconcile(ensemble));
  }

  private List<String> changedKeys(Ensembles before, Ensembles after) {
    applySpec(before);
    return applySpec(after).getFirst().changed();
  }

  private static Ensembles defaultSpec() {
    return Ensembles.of(3);
  }

  @Test
  void heldChangeIsNotRecordedWhenTheStatefulSetIsScaled() {
    var before = applySpec(defaultSpec());
    List<Action> scaled = List.of(new Action.Apply(desired(defaultSpec().build()).voters()));
    var changed = defaultSpec().config("tickTime", "1900").build();

    assertThat(updateStatus(reconcile(changed, scaled, scaled))).isEqualTo(before);
  }

  @Test
  void firstRevisionIsRecordedWithoutKeys() {
    assertThat(applySpec(defaultSpec()))
        .containsExactly(
            new ConfigurationChangeStatus(
                "2026-07-01T12:01:00Z",
                desired(defaultSpec().build()).revisions().voters(),
                null,
                null));
  }

  @Test
  void entryHasTheChangedKeysAndTheTime() {
    applySpec(defaultSpec());
    var history =
        applySpec(defaultSpec().config("tickTime", "3000").image("mirror/zookeeper:3.9.5"));

    assertThat(history).hasSize(2);
    assertThat(history.getFirst().time()).isEqualTo("2026-07-01T12:03:00Z");
    assertThat(history.getFirst().changed())
        .containsExactly("pod.spec.containers[zookeeper].image", "zoo.cfg:tickTime");
    assertThat(history.getFirst().more()).isNull();
    assertThat(history.getLast().changed()).isNull();
  }

  @Test
  void statusNeverContainsSettingValues() {
    var history =
        List.copyOf(
            changedKeys(
                defaultSpec().config("snapshot.trust.empty", "s3cret-a").jvm(512, "-Dold=s3cret-b"),
                defaultSpec()
                    .config("snapshot.trust.empty", "s3cret-c")
                    .jvm(512, "-Dnew=s3cret-d")));

    assertThat(history).isNotEmpty().noneMatch(key -> key.contains("s3cret"));
    assertThat(status.toString()).doesNotContain("s3cret");
  }

  @Test
  void addedAndRemovedZooCfgKeysAreListed() {
    assertThat(
            changedKeys(
                defaultSpec().config("maxCnxns", "7"), defaultSpec().config("4lw.limit", "x")))
        .containsExactly("zoo.cfg:4lw.limit", "zoo.cfg:maxCnxns");
  }

  @Test
  void changedPodFieldsAreListedByPath() {
    var half = new ResourceRequirementsBuilder().addToLimits("cpu", new Quantity("0.5")).build();
    assertThat(
            changedKeys(
                defaultSpec(),
                defaultSpec()
                    .jvm(1024)
                    .pod(pod ->
                        pod.resources(half).terminationGracePeriodSeconds(90).label("tier", "a"))))
        .containsExactly(
            "pod.metadata.labels.tier",
            "pod.spec.containers[zookeeper].env[SERVER_JVMFLAGS].value",
            "pod.spec.containers[zookeeper].env[ZK_SERVER_HEAP].value",
            "pod.spec.containers[zookeeper].resources.limits.cpu",
            "pod.spec.terminationGracePeriodSeconds",
            "zoo.cfg:leaderConnectDelayDuringRetryMs");
  }

  @Test
  void equalQuantityInAnotherNotationIsNoChange() {
    var before = template(defaultSpec().build());
    var after = template(defaultSpec().config("tickTime", "3000").build());
    var container = before.pod().getSpec().getContainers().getFirst();
    container.setResources(
        new ResourceRequirementsBuilder().addToLimits("cpu", new Quantity("500m")).build());
    after
        .pod()
        .getSpec()
        .getContainers()
        .getFirst()
        .setResources(
            new ResourceRequirementsBuilder().addToLimits("cpu", new Quantity("0.5")).build());

    assertThat(ConfigurationDiff.changedKeys(before, after)).containsExactly("zoo.cfg:tickTime");
  }

  /** A removed field cannot be distinguished from a default that the API server added. */
  @Test
  void removedPodFieldAloneIsListedAsPod() {
    var before = template(defaultSpec().build());
    before.pod().getSpec().setRuntimeClassName("gvisor");

    assertThat(ConfigurationDiff.changedKeys(before, template(defaultSpec().build())))
        .containsExactly("pod");
  }

  @Test
  void historyKeepsTheLastTenRevisions() {
    IntStream.rangeClosed(1, 12)
        .forEach(i -> applySpec(defaultSpec().config("tickTime", "" + 1000 * i)));

    assertThat(status.configurationHistory()).hasSize(BoundedHistory.MAX_ENTRIES);
    assertThat(status.configurationHistory().getFirst().revision())
        .isEqualTo(desired(defaultSpec().config("tickTime", "12000").build()).revisions().voters());
  }

  @Test
  void entryListsTwentyKeysAndCountsTheRest() {
    var many = defaultSpec();
    IntStream.rangeClosed(10, 34).forEach(i -> many.config("key" + i, "x"));
    applySpec(defaultSpec());
    var newest = applySpec(many).getFirst();

    assertThat(newest.changed()).hasSize(ConfigurationHistory.MAX_KEYS).startsWith("zoo.cfg:key10");
    assertThat(newest.more()).isEqualTo(5);
  }

  @Test
  void revertAddsAnEntry() {
    var first = applySpec(defaultSpec()).getFirst().revision();
    applySpec(defaultSpec().config("tickTime", "3000"));
    var history = applySpec(defaultSpec());

    assertThat(history).hasSize(3);
    assertThat(history.getFirst().revision()).isEqualTo(first);
    assertThat(history.getFirst().changed()).containsExactly("zoo.cfg:tickTime");
  }

  @Test
  void historyIsUnchangedWhileNothingIsApplied() {
    var history = applySpec(defaultSpec());
    var other = defaultSpec().config("tickTime", "3000").build();

    assertThat(updateStatus(reconcile(defaultSpec().build()))).isEqualTo(history);
    assertThat(updateStatus(reconcile(other, List.of(), List.of()))).isEqualTo(history);
    assertThat(updateStatus(ReconcileSummaries.invalidSpec(healthy(3)))).isEqualTo(history);
  }

  /** The operator stopped after it applied a change and before it updated the status. */
  @Test
  void unobservedChangeIsRecordedWithoutKeys() {
    applySpec(defaultSpec());
    var other = defaultSpec().config("tickTime", "3000");
    live = Optional.of(template(other.build()));

    assertThat(updateStatus(reconcile(other.build())).getFirst())
        .isEqualTo(
            new ConfigurationChangeStatus(
                "2026-07-01T12:03:00Z", desired(other.build()).revisions().voters(), null, null));
  }

  /** The informer cache may still show the previous template, which must not revert the history. */
  @Test
  void staleCacheAddsNoEntry() {
    applySpec(defaultSpec());
    var other = defaultSpec().config("tickTime", "3000").build();
    var history = updateStatus(reconcile(other));

    assertThat(history).hasSize(2);
    assertThat(updateStatus(reconcile(other, List.of(), List.of()))).isEqualTo(history);
  }

  @Test
  void rolloutEventListsTheChangedKeys() {
    var sequence = new ReconcileSequence().reconcile(reconcile(defaultSpec().build()));
    live = Optional.of(template(defaultSpec().build()));
    sequence.reconcile(reconcile(defaultSpec().build()));
    var other = defaultSpec().config("tickTime", "3000").build();
    sequence.editSpec().reconcile(reconcile(other));

    assertThat(sequence.events())
        .filteredOn(event -> event.contains("ConfigurationChanged"))
        .last()
        .asString()
        .endsWith("; changed: zoo.cfg:tickTime");
  }
}
