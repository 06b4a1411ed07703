package dev.quorate.ensemble.desired.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Optional;

/**
 * Builds the part of a job pod's spec that it inherits from the voters, so that it can run wherever
 * they can, and resolves the same names.
 */
public final class JobPodSpec {
  /** Of the affinity, only the node affinity is inherited. The rest keeps members apart. */
  private static final List<String> INHERITED_FIELDS =
      List.of(
          "affinity",
          "dnsConfig",
          "dnsPolicy",
          "hostAliases",
          "hostUsers",
          "imagePullSecrets",
          "nodeSelector",
          "os",
          "priorityClassName",
          "runtimeClassName",
          "schedulerName",
          "securityContext",
          "serviceAccountName",
          "tolerations");

  private JobPodSpec() {}

  /** Returns the spec of a pod that connects to no member. */
  public static PodSpec of(Ensemble ensemble, JobImage image) {
    return inherit(MemberTemplate.of(ensemble, Role.VOTER, "", false), ensemble, image);
  }

  /** Returns the spec of a pod that resolves the names of the members as they do. */
  public static PodSpec of(Ensemble ensemble, Topology topology, JobImage image) {
    var member = MemberTemplate.of(ensemble, Role.VOTER, "", false);
    return inherit(
        HostAliasesTemplate.applyTo(member, ensemble.names(), topology.addresses()),
        ensemble,
        image);
  }

  /**
   * Returns the spec of a pod that has no ensemble.
   *
   * @param hasAssignedUid whether the Kubernetes cluster assigns the user ID
   */
  public static PodSpec withoutEnsemble(JobImage image, boolean hasAssignedUid) {
    return new PodSpecBuilder()
        .withSecurityContext(PodSecurityDefaults.restrictedContext(hasAssignedUid))
        .withImagePullSecrets(image.mergePullSecrets(List.of()))
        .build();
  }

  private static PodSpec inherit(PodTemplateSpec member, Ensemble ensemble, JobImage image) {
    var template = TemplateOverlay.apply(CanonicalJson.toTree(member), ensemble.pod().template());
    var fields = JsonNodeFactory.instance.objectNode();
    template.path("spec").forEachEntry(fields::set);
    var spec = CanonicalJson.fromTree(fields.retain(INHERITED_FIELDS), PodSpec.class);
    return spec.edit()
        .withAffinity(
            Optional.ofNullable(spec.getAffinity())
                .map(Affinity::getNodeAffinity)
                .map(JobPodSpec::toAffinity)
                .orElse(null))
        .withImagePullSecrets(image.mergePullSecrets(spec.getImagePullSecrets()))
        .build();
  }

  /** Replaces each inherited field that {@code storage.pod} sets. */
  public static PodSpec withSettingsOf(BackupStorage.PodIdentity identity, PodSpec inherited) {
    var spec = inherited.edit();
    var placement = identity.placement();
    identity.serviceAccount().ifPresent(spec::withServiceAccountName);
    placement.nodeSelector().ifPresent(spec::withNodeSelector);
    placement.tolerations().ifPresent(spec::withTolerations);
    placement.nodeAffinity().map(JobPodSpec::toAffinity).ifPresent(spec::withAffinity);
    return spec.build();
  }

  private static Affinity toAffinity(NodeAffinity nodes) {
    return new AffinityBuilder().withNodeAffinity(nodes).build();
  }
}
