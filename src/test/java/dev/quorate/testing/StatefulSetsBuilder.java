package dev.quorate.testing;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Builds the observed StatefulSets for {@link ObservedStates}. The voters' StatefulSet exists if
 * any member has a pod.
 */
public final class StatefulSetsBuilder {
  /** The PVC templates of an ensemble with default settings. */
  private static final List<PersistentVolumeClaim> DEFAULT_PVC_TEMPLATES =
      templates(Ensembles.three());

  OptionalInt voters = OptionalInt.empty();
  OptionalInt observers = OptionalInt.empty();
  boolean observed = true;
  Optional<List<PersistentVolumeClaim>> templates = Optional.empty();

  /** The pod template. It is empty unless a test depends on it. */
  Optional<ObservedPodTemplate> pods = Optional.empty();

  /** The observers' pod template, if it differs from that of the voters. */
  Optional<ObservedPodTemplate> observerPods = Optional.empty();

  /** Returns a pod template that has only the TLS stage annotation. */
  public static ObservedPodTemplate templateWithTlsStage(TlsStage stage) {
    return new ObservedPodTemplate(
        new PodTemplateSpecBuilder()
            .withNewMetadata()
            .addToAnnotations(Labels.TLS, stage.text())
            .endMetadata()
            .build(),
        Map.of());
  }

  static List<PersistentVolumeClaim> templates(Ensemble ensemble) {
    return Renderings.of(ensemble, Topologies.forming(ensemble), MemberScripts.fromClasspath())
        .voters()
        .getSpec()
        .getVolumeClaimTemplates();
  }

  Map<Role, StatefulSetFacts> build(Collection<ObservedMemberBuilder> members) {
    Map<Role, StatefulSetFacts> sets = new EnumMap<>(Role.class);
    boolean anyPod = members.stream().anyMatch(m -> m.hasPod);
    if (voters.isPresent() || anyPod || templates.isPresent()) {
      int pods = voters.orElseGet(() -> highestVoter(members));
      sets.put(Role.VOTER, buildSet(Role.VOTER, pods, templates.orElse(DEFAULT_PVC_TEMPLATES)));
    }
    observers.ifPresent(
        pods -> sets.put(Role.OBSERVER, buildSet(Role.OBSERVER, pods, DEFAULT_PVC_TEMPLATES)));
    return sets;
  }

  private StatefulSetFacts buildSet(
      Role role, int replicas, List<PersistentVolumeClaim> templates) {
    var identity =
        new StatefulSetFacts.ObjectVersion(
            "uid-of-set-of-" + role.label() + "s", "200", false, observed);
    var template = observerPods.filter(_ -> role == Role.OBSERVER).or(() -> pods);
    return new StatefulSetFacts(
        identity, replicas, templates, List.of(), template, List.of(), List.of());
  }

  private static int highestVoter(Collection<ObservedMemberBuilder> members) {
    return members.stream()
        .map(m -> m.id)
        .filter(id -> id.role() == Role.VOTER)
        .mapToInt(id -> id.ordinal() + 1)
        .max()
        .orElse(0);
  }
}
