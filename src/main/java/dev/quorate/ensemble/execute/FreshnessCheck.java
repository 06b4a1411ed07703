package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks that the state on which a plan is based is still current (invariant I8). It reads the
 * resource and the pods without a cache. An instance serves one reconciliation.
 */
public final class FreshnessCheck {
  /**
   * How long the observed state of the members is valid. A follower that hears nothing stays with
   * its leader for this long (syncLimit x tickTime with the defaults), so within this time no
   * member can follow a different leader without a change in pod readiness.
   */
  public static final Duration OBSERVATION_VALIDITY = Duration.ofSeconds(10);

  static final String DELETED = "the ZookeeperCluster was deleted";

  private final Ensemble ensemble;
  private final ObservedState state;
  private final InstantSource clock;
  private final KubernetesClient client;

  /** The membership ConfigMap and the StatefulSets that this reconciliation has applied. */
  private final List<HasMetadata> applied = new ArrayList<>();

  FreshnessCheck(
      Ensemble ensemble, ObservedState state, InstantSource clock, KubernetesClient client) {
    this.ensemble = ensemble;
    this.state = state;
    this.clock = clock;
    this.client = client;
  }

  /**
   * Notes an applied object, so that {@link #findChange} can confirm it if it defines the
   * membership.
   */
  void recordApplied(HasMetadata object) {
    if (definesMembership(object)) {
      applied.add(object);
    }
  }

  private boolean definesMembership(HasMetadata object) {
    String name = object.getMetadata().getName();
    return (object instanceof ConfigMap && name.equals(ensemble.names().membershipConfigMap()))
        || object instanceof StatefulSet;
  }

  /** Returns what has changed since the observation; empty if nothing has. */
  Optional<String> findChange(Predicate<PodComparison> podsAreAsPlanned) {
    var resource = readResource().orElse(null);
    if (resource == null) {
      return Optional.of(DELETED);
    }
    if (!Objects.equals(resource.getMetadata().getGeneration(), ensemble.owner().generation())) {
      return Optional.of("the spec has changed");
    }
    // A changed annotation does not change the generation. It cancels no history that has begun.
    var annotations = resource.getMetadata().getAnnotations();
    if (ensemble
        .requests()
        .newHistory()
        .filter(request -> !state.history().equals(Optional.of(request.marker())))
        .filter(request -> !request.isMadeBy(annotations))
        .isPresent()) {
      return Optional.of("the restore or recovery was canceled");
    }
    return podsAreAsPlanned.test(comparePods())
        ? findChangedObject().or(this::findExpiredObservation)
        : Optional.of("the member pods have changed");
  }

  /**
   * Detects that the members' responses are too old, for example after a long pause of this process
   * or of the API server.
   */
  private Optional<String> findExpiredObservation() {
    return observationAge().compareTo(OBSERVATION_VALIDITY) >= 0
        ? Optional.of(observationAgeMessage())
        : Optional.empty();
  }

  Duration remainingValidity() {
    return OBSERVATION_VALIDITY.minus(observationAge());
  }

  private Duration observationAge() {
    return Duration.between(state.now(), clock.instant());
  }

  String observationAgeMessage() {
    return "the observed state of the members is %d s old".formatted(observationAge().toSeconds());
  }

  /**
   * Detects an apply that was skipped because a stale cache showed the desired members or replica
   * count, although an earlier reconciliation had already changed them.
   */
  private Optional<String> findChangedObject() {
    return applied.stream()
        .filter(object -> !matchesLiveObject(object))
        .map(o -> "%s %s has changed".formatted(o.getKind(), o.getMetadata().getName()))
        .findFirst();
  }

  private boolean matchesLiveObject(HasMetadata object) {
    return switch (object) {
      case ConfigMap expected -> {
        ConfigMap current = client.resource(expected).get();
        yield current != null && Objects.equals(expected.getData(), current.getData());
      }
      case StatefulSet expected -> {
        StatefulSet current = client.resource(expected).get();
        yield current != null
            && Objects.equals(expected.getSpec().getReplicas(), current.getSpec().getReplicas());
      }
      default -> true;
    };
  }

  private static ResourceDefinitionContext resourceDefinition(Ensemble.Owner owner) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(ApiVersionUtil.trimGroup(owner.apiVersion()))
        .withVersion(ApiVersionUtil.trimVersion(owner.apiVersion()))
        .withKind(owner.kind())
        .withPlural(Pluralize.toPlural(owner.kind().toLowerCase(Locale.ROOT)))
        .withNamespaced(true)
        .build();
  }

  PodComparison comparePods() {
    return PodComparison.of(
        state,
        client
            .pods()
            .inNamespace(ensemble.names().namespace())
            .withLabels(Labels.clusterSelector(ensemble.names().cluster()))
            .withLabel(Labels.ROLE)
            .list()
            .getItems());
  }

  boolean isResourceDeleted() {
    return readResource().isEmpty();
  }

  /** Reads the ZookeeperCluster from the API server; empty if it is deleted or being deleted. */
  private Optional<GenericKubernetesResource> readResource() {
    var owner = ensemble.owner();
    return Optional.ofNullable(
            client
                .genericKubernetesResources(resourceDefinition(owner))
                .inNamespace(ensemble.names().namespace())
                .withName(owner.name())
                .get())
        .filter(resource -> owner.uid().equals(resource.getMetadata().getUid()))
        .filter(resource -> !resource.isMarkedForDeletion());
  }
}
