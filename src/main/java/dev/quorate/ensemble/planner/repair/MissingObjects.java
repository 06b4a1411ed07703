package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.TlsStage;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the objects that an ensemble needs and lacks while the spec is not applied. Nothing else in
 * the status would show, for example, that clients have lost their Service.
 */
public record MissingObjects(PlanInput input) {

  private record Name(String kind, String name) {

    static Name of(HasMetadata object) {
      return new Name(object.getKind(), object.getMetadata().getName());
    }

    @Override
    public String toString() {
      return kind + " " + name;
    }
  }

  /** Recreates the objects that decide neither the members' settings nor the membership. */
  public List<Action> recreateAccessObjects() {
    return input.desired().inApplyOrder().stream()
        .filter(object ->
            object instanceof Service
                || object instanceof ServiceAccount
                || (object instanceof NetworkPolicy && input.quorum().external().isEmpty()))
        .filter(object -> !input.desired().previousServices().contains(object))
        .filter(object -> isMissing(Name.of(object)))
        .<Action>map(Action.Apply::new)
        .toList();
  }

  /** Reports what the operator does not recreate for the last accepted spec. */
  public List<Blocker> findWhileRejected() {
    var desired = input.desired();
    var objects =
        Stream.concat(
            Stream.of(desired.membership(), desired.voters()),
            desired.observers().stream().map(observers -> observers.statefulSet()));
    return report(objects.map(Name::of), "when it can apply the spec");
  }

  /** Reports every missing object, because a paused ensemble gets no repairs. */
  public List<Blocker> findWhilePaused() {
    var desired = input.desired();
    var objects =
        Stream.of(
                desired.inApplyOrder(),
                input.state().tlsStages().stream().anyMatch(TlsStage::usesTls)
                    ? CertificateSecrets.emptySecrets(input.ensemble())
                    : List.<HasMetadata>of(),
                AuthSecrets.mounted(input.ensemble(), input.topology()))
            .<HasMetadata>flatMap(List::stream)
            // The spec may have changed, so only the pod templates name the ConfigMap in use.
            .filter(object -> !object.equals(desired.configuration()));
    return report(objects.map(Name::of), "when spec.paused is false");
  }

  private List<Blocker> report(Stream<Name> objects, String condition) {
    var missing =
        Stream.concat(objects, unrenderedObjects())
            .distinct()
            .filter(this::isMissing)
            .map(Name::toString)
            .toList();
    if (missing.isEmpty()) {
      return List.of();
    }
    String message =
        "these objects do not exist: %s; the operator maintains them again %s"
            .formatted(String.join(", ", missing), condition);
    return List.of(Blocker.of(Reason.OBJECT_MISSING, message));
  }

  private Stream<Name> unrenderedObjects() {
    var configurations =
        input.state().statefulSets().values().stream()
            .flatMap(set -> set.template().stream())
            .flatMap(template -> ObservedPodTemplate.configMapName(template.pod()).stream())
            .sorted()
            .map(name -> new Name("ConfigMap", name));
    return Stream.concat(
        Stream.of(
            new Name("Secret", input.names().superuserSecret()),
            new Name("ConfigMap", input.names().acceptedSpecConfigMap())),
        configurations);
  }

  private boolean isMissing(Name object) {
    return input.state().findObject(object.kind(), object.name()).isEmpty();
  }
}
