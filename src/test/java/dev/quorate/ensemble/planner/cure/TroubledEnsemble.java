package dev.quorate.ensemble.planner.cure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.local.api.patch.JsonMergePatch;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.TlsSecrets;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.VolumeStateBuilder;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An ensemble in an incident, whose spec passes the real validator and the real planner. Most
 * problems of a member end when it gets a pod with the changed spec.
 */
final class TroubledEnsemble {
  private static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();

  private final PlannerFixture planner = new PlannerFixture();
  private final Incident incident;
  private final Ensemble original;
  private final Set<Integer> restarted = new HashSet<>();
  private final Map<Ensemble, String> revisions = new HashMap<>();
  private JsonNode spec;
  private Ensemble desired;
  private ObservedPodTemplate template;
  private boolean hasHigherLimits;

  /**
   * @param settings what the spec has in addition to the voters and their volumes
   */
  TroubledEnsemble(Incident incident, String settings) {
    this.incident = incident;
    spec =
        JsonMergePatch.apply(
            parse("{replicas: %d, storage: {data: {size: 10Gi}}}".formatted(incident.voters())),
            parse(settings));
    original = validate(new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
    desired = original;
    template = render(original);
  }

  static JsonNode parse(String yaml) {
    return Yaml.parse(JsonNode.class, "%s", yaml);
  }

  /** Merges the patch into the spec, which must stay valid for the running members. */
  void edit(String patch) {
    spec = JsonMergePatch.apply(spec, parse(patch));
    var version = Optional.of(original.version());
    var settings = new AppliedConfig.Settings(original.config(), original.version());
    desired =
        validate(
            new ValidationContext(
                OperatorDefaults.builtIn(),
                version,
                version,
                version,
                OptionalLong.empty(),
                UsersByAuthMethod.NONE,
                Optional.empty(),
                _ -> Optional.empty(),
                new AppliedConfig(List.of(settings), incident.voters()),
                Optional.empty()));
  }

  private Ensemble validate(ValidationContext context) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class,
            "{metadata: {name: zk, namespace: ns, uid: %s}, spec: %s}",
            Ensembles.UID,
            spec);
    var result = VALIDATOR.validate(cluster, context);
    assertThat(result).isInstanceOf(ValidationResult.Valid.class);
    return ((ValidationResult.Valid) result).ensemble();
  }

  /** Replaces the pods that the planner deletes or evicts, until it wants something else. */
  void rollOut() {
    hasHigherLimits = publishesHigherLimits();
    for (var next = podToReplace(); next.isPresent(); next = podToReplace()) {
      assertThat(restarted.add(next.get())).as("member %s restarts once", next.get()).isTrue();
    }
  }

  private Optional<Integer> podToReplace() {
    applyTemplate();
    return plan().actions().stream()
        .flatMap(action ->
            switch (action) {
              case Action.EvictPod evict -> Stream.of(evict.member().value());
              case Action.DeletePod delete -> Stream.of(delete.member().value());
              default -> Stream.empty();
            })
        .findFirst();
  }

  /** The planner decides when a change reaches the StatefulSet. */
  private void applyTemplate() {
    if (applied(StatefulSet.class).anyMatch(this::hasDesiredTemplate)) {
      template = render(desired);
    }
  }

  private static ObservedPodTemplate render(Ensemble ensemble) {
    var objects = Renderings.of(ensemble, Topologies.formed(ensemble), SCRIPTS);
    return new ObservedPodTemplate(
        objects.voters().getSpec().getTemplate(), objects.configuration().getData());
  }

  /** A full member reads the limits from this ConfigMap, as {@code ConnectionLimitIT} shows. */
  private boolean publishesHigherLimits() {
    return applied(ConfigMap.class)
        .flatMap(map -> Stream.ofNullable(map.getData().get(RecordKeys.CONNECTION_LIMITS)))
        .flatMap(String::lines)
        .map(line -> line.split("=", 2))
        .anyMatch(limit -> isHigher(limit[0], Integer.parseInt(limit[1])));
  }

  private boolean isHigher(String key, int limit) {
    int before = Integer.parseInt(original.config().getOrDefault(key, "0"));
    return before > 0 && (limit == 0 || limit > before);
  }

  /** Lets the StatefulSet create new pods for the affected members. */
  void recreateAffectedPods() {
    assertThat(applied(StatefulSet.class))
        .as("the StatefulSet creates pods with the change")
        .anyMatch(this::hasDesiredTemplate);
    applyTemplate();
    restarted.addAll(incident.affected());
  }

  /** Stops the ensemble and starts it again, as a user would. */
  void stopAndStart() {
    edit("{stopped: true}");
    assertThat(nextSteps()).containsExactly("stop zk");
    edit("{stopped: false}");
    var stopped =
        TlsSecrets.addTo(ObservedStates.healthy(incident.voters()), desired)
            .template(Role.VOTER, template)
            .replicas(0);
    ids().forEach(stopped::podMissing);
    assertThat(applied(planner.plan(desired, stopped.build()), StatefulSet.class))
        .as("the StatefulSet creates all pods with the change")
        .anyMatch(
            set -> hasDesiredTemplate(set) && set.getSpec().getReplicas() == incident.voters());
    template = render(desired);
    ids().forEach(restarted::add);
  }

  private boolean hasDesiredTemplate(StatefulSet set) {
    var annotations = set.getSpec().getTemplate().getMetadata().getAnnotations();
    return revision(desired).equals(annotations.get(Labels.REVISION));
  }

  void assertAllMembersHaveTheChange() {
    assertThat(nextSteps()).isEmpty();
    assertThat(restarted).hasSize(incident.voters());
    assertThat(plan().isSteadyState()).isTrue();
  }

  /** Describes the disruptive actions and the blockers. */
  List<String> nextSteps() {
    return planner.nextSteps(desired, state());
  }

  Plan plan() {
    return planner.plan(desired, state());
  }

  <T extends HasMetadata> Stream<T> applied(Class<T> kind) {
    return applied(plan(), kind);
  }

  private static <T extends HasMetadata> Stream<T> applied(Plan plan, Class<T> kind) {
    return plan.actions().stream()
        .flatMap(a -> a instanceof Action.Apply(var object) ? Stream.of(object) : Stream.empty())
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  private ObservedState state() {
    var states =
        TlsSecrets.addTo(ObservedStates.healthy(incident.voters()), desired)
            .tls(TlsStage.REQUIRED, template.clientTls())
            .template(Role.VOTER, template);
    ids()
        .forEach(id -> {
          var ensemble = restarted.contains(id) ? desired : original;
          states
              .revision(id, revision(ensemble))
              .version(id, ensemble.version().toString())
              .change(id, m -> m.setHealthySince(ObservedStates.NOW.minusSeconds(600)));
        });
    incident.affected().stream()
        .filter(id -> !isCured(id))
        .forEach(id -> incident.problem().affect(states, id));
    elect(states);
    return VolumeStateBuilder.of(Role.VOTER, states.pvcObjects(incident.voters()).build()).build();
  }

  private boolean isCured(int id) {
    return switch (incident.problem()) {
      case FULL -> hasHigherLimits || restarted.contains(id);
      case CANNOT_SYNC -> restarted.size() == incident.voters();
      default -> restarted.contains(id);
    };
  }

  /** The members that work have a leader if they are a majority, and are electing otherwise. */
  private void elect(ObservedStates states) {
    var state = states.build();
    var working =
        state.members().values().stream()
            .filter(member -> member.serving().isPresent())
            .map(member -> member.id().value())
            .toList();
    if (2 * working.size() <= incident.voters()) {
      working.forEach(id -> Problem.ELECTING.affect(states, id));
    } else if (!state.quorum().isAvailable()) {
      states.leader(working.getLast());
    }
  }

  private IntStream ids() {
    return IntStream.rangeClosed(1, incident.voters());
  }

  private String revision(Ensemble ensemble) {
    return revisions.computeIfAbsent(ensemble, _ -> PlannerFixture.revisions(ensemble).voters());
  }
}
