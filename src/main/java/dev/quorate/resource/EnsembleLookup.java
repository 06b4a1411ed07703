package dev.quorate.resource;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.OperatorStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Reason;
import dev.quorate.validation.NamespaceReference;
import dev.quorate.validation.NamespaceReference.Target;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Resolves the {@code clusterRef} of every kind, and applies the namespace rule to it.
 *
 * @param installation what other installations of the operator call this one
 */
public record EnsembleLookup(
    KnownEnsembles ensembles, KubernetesClient client, String installation) {

  /** What came of it. */
  public sealed interface Answer {
    /** It serves. */
    record Here(KnownEnsemble ensemble) implements Answer {}

    /** Nothing is to be changed in it: who can use it goes on. */
    record Paused(Finding why) implements Answer {}

    /** There is none yet. */
    record NotHere(Finding why) implements Answer {}

    /** The resource's namespace has no access to the ensemble, and learns nothing about it. */
    record Denied(Finding why) implements Answer {}

    /** There is none any more, or never was. */
    record Gone(Finding why) implements Answer {}

    /** Another installation looks after it, and after its users and znodes. */
    record Elsewhere() implements Answer {}
  }

  public static ResourceID id(HasMetadata resource, ClusterReferenceSpec reference) {
    return new ResourceID(reference.name().strip(), reference.namespaceFor(resource));
  }

  /** Whether a resource with this reference, or with none, is of an ensemble. */
  public static boolean isOf(
      ResourceID cluster, HasMetadata resource, ClusterReferenceSpec reference) {
    return reference != null && reference.name() != null && id(resource, reference).equals(cluster);
  }

  /** The only way from a reference to an ensemble. */
  public Answer find(HasMetadata resource, ClusterReferenceSpec reference) {
    if (reference == null || reference.name() == null) {
      return new Answer.NotHere(
          Finding.invalid(
              "spec.clusterRef.name: is missing; write the name of a ZookeeperCluster"));
    }
    var id = id(resource, reference);
    var known = ensembles.find(id);
    if (known.isEmpty() && NamespaceReference.clusterRefOf(resource).canBeAdmitted()) {
      return unknown(id);
    }
    return denial(resource, id, known)
        .<Answer>map(Answer.Denied::new)
        .orElseGet(() -> known.map(one -> of(id, one)).orElseGet(() -> unknown(id)));
  }

  /** Why the resource has no access, as far as the ensemble is known. Sends no request. */
  public Optional<Finding> denial(HasMetadata resource, ClusterReferenceSpec reference) {
    if (reference == null || reference.name() == null) {
      return Optional.empty();
    }
    var id = id(resource, reference);
    return denial(resource, id, ensembles.find(id));
  }

  private static Optional<Finding> denial(
      HasMetadata resource, ResourceID id, Optional<KnownEnsemble> known) {
    var target =
        known
            .map(one -> Target.of(one.ensemble()))
            .orElseGet(() -> Target.unknown(id.getNamespace().orElseThrow(), id.getName()));
    return denial(
        NamespaceReference.clusterRefOf(resource), resource.getMetadata().getNamespace(), target);
  }

  /**
   * The result of the namespace rule for a reference.
   *
   * @param namespace that would get access to the ensemble
   */
  public static Optional<Finding> denial(
      NamespaceReference reference, String namespace, Target ensemble) {
    var reason = reference.canBeAdmitted() ? Reason.NAMESPACE_NOT_ADMITTED : Reason.INVALID_SPEC;
    return reference
        .objection(namespace, ensemble)
        .map(refusal -> Finding.bad(reason, refusal.message()));
  }

  /** The ensemble in whatever state it is; empty if it is unknown or the resource has no access. */
  public Optional<KnownEnsemble> known(HasMetadata resource, ClusterReferenceSpec reference) {
    return isKnown(resource, reference) && denial(resource, reference).isEmpty()
        ? ensembles.find(id(resource, reference))
        : Optional.empty();
  }

  /**
   * Whether a pass over the ensemble has come to its end since the operator began. None does while
   * the specification of the ensemble is refused.
   */
  public boolean isKnown(HasMetadata resource, ClusterReferenceSpec reference) {
    return reference != null
        && reference.name() != null
        && ensembles.find(id(resource, reference)).isPresent();
  }

  private static Answer of(ResourceID id, KnownEnsemble known) {
    if (known.ensemble().paused() || known.ensemble().stopped()) {
      var how = known.ensemble().paused() ? "paused" : "stopped";
      return new Answer.Paused(
          Finding.bad(
              Reason.WAITING_FOR_CLUSTER, "ZookeeperCluster %s is %s".formatted(text(id), how)));
    }
    return known.topology().formed()
        ? new Answer.Here(known)
        : waits("ZookeeperCluster %s has not formed yet".formatted(text(id)));
  }

  private Answer unknown(ResourceID id) {
    try {
      return read(id);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return waits(
          "spec.clusterRef.namespace: the operator has no permission to read ZookeeperCluster %s; name a namespace that the operator watches"
              .formatted(text(id)));
    }
  }

  private Answer read(ResourceID id) {
    var cluster =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace(id.getNamespace().orElseThrow())
            .withName(id.getName())
            .get();
    if (cluster == null) {
      return new Answer.Gone(
          Finding.bad(
              Reason.CLUSTER_MISSING, "there is no ZookeeperCluster %s".formatted(text(id))));
    }
    return Optional.ofNullable(cluster.getStatus())
            .map(status -> status.operator())
            .map(OperatorStatus::name)
            .filter(name -> !name.equals(installation))
            .isPresent()
        ? new Answer.Elsewhere()
        : waits(
            "nothing is known of ZookeeperCluster %s yet; see its conditions".formatted(text(id)));
  }

  private static Answer waits(String message) {
    return new Answer.NotHere(Finding.bad(Reason.WAITING_FOR_CLUSTER, message));
  }

  public static String text(ResourceID id) {
    return id.getNamespace().orElse("") + "/" + id.getName();
  }
}
