package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.model.Ensemble;
import dev.quorate.model.JobImage;
import dev.quorate.model.Role;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;

/**
 * Builds the pod spec for a backup or restore pod, which inherits the members' identity and
 * scheduling settings.
 */
final class JobPodSpec {
  private JobPodSpec() {}

  static PodSpec of(Ensemble ensemble, JobImage image) {
    // The overlay's containers and volumes are meant only for members, so only a few fields are
    // copied.
    var overlay =
        ensemble
            .pod()
            .template()
            .map(template -> CanonicalJson.fromTree(template, PodTemplateSpec.class).getSpec())
            .orElseGet(PodSpec::new);
    return new PodSpecBuilder(MemberTemplate.spec(ensemble, Role.VOTER, "", false))
        .withHostUsers(overlay.getHostUsers())
        .withRuntimeClassName(overlay.getRuntimeClassName())
        .withSchedulerName(overlay.getSchedulerName())
        .withImagePullSecrets(image.mergePullSecrets(ensemble.pod().spec().imagePullSecrets()))
        .build();
  }
}
