package dev.quorate.ensemble.desired.pod;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.Map;
import java.util.Objects;

/**
 * Builds the base pod template of a member, before additions such as TLS, host aliases and the
 * user's overlay ({@code spec.pod.template}) are applied.
 */
final class MemberTemplate {
  private MemberTemplate() {}

  static PodTemplateSpec of(Ensemble ensemble, Role role, String configName, boolean bootstrap) {
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(labels(ensemble, role))
        .withAnnotations(annotations(ensemble))
        .endMetadata()
        .withSpec(spec(ensemble, role, configName, bootstrap))
        .build();
  }

  static PodSpec spec(Ensemble ensemble, Role role, String configName, boolean bootstrap) {
    var pod = ensemble.pod().spec();
    return new PodSpecBuilder()
        .withAffinity(PodPlacement.affinity(ensemble, role))
        .withAutomountServiceAccountToken(false)
        .withContainers(ServerContainer.of(ensemble, role, bootstrap))
        // Service links add variables for every Service in the namespace, which could collide with
        // the operator's variables.
        .withEnableServiceLinks(false)
        .withImagePullSecrets(pod.imagePullSecrets())
        .withNodeSelector(pod.nodeSelector().isEmpty() ? null : pod.nodeSelector())
        .withPriorityClassName(pod.priorityClassName())
        .withSecurityContext(
            ensemble
                .pod()
                .securityContext()
                .orElseGet(() -> PodSecurityDefaults.restrictedContext(false)))
        .withServiceAccountName(
            Objects.requireNonNullElse(pod.serviceAccountName(), ensemble.names().serviceAccount()))
        .withTerminationGracePeriodSeconds((long) pod.terminationGracePeriodSeconds())
        .withTolerations(pod.tolerations())
        .withTopologySpreadConstraints(PodPlacement.topologySpread(ensemble, role))
        .withVolumes(MemberVolumes.podVolumes(ensemble, configName))
        .build();
  }

  private static Map<String, String> labels(Ensemble ensemble, Role role) {
    var labels = ensemble.commonMetadata().labelsWith(ensemble.pod().spec().labels());
    labels.putAll(Labels.memberLabels(ensemble.names().cluster(), role));
    return labels;
  }

  private static Map<String, String> annotations(Ensemble ensemble) {
    var annotations = ensemble.commonMetadata().annotationsWith(ensemble.pod().annotations());
    ensemble.requests().restartAt().ifPresent(time -> annotations.put(Labels.RESTART_AT, time));
    return annotations;
  }
}
