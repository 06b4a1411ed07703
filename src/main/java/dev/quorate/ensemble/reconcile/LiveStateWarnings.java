package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.health.MemberTlsWait;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.StatefulSetEdit;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.ClientServiceSettings;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.TlsSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the spec warnings that depend on the live pods, PVCs and certificate of an ensemble,
 * which validation of the spec alone cannot produce. They cover a mutated PDB, ignored requests on
 * pods, additions to the StatefulSets, PVCs without their VolumeAttributesClass, local volumes that
 * a node autoscaler could delete, external host names that the certificate lacks, and a missing
 * load balancer readiness gate.
 *
 * @param objects looks up a cached object by kind and name
 */
record LiveStateWarnings(
    Ensemble ensemble,
    ExternalCertificate externalCertificate,
    BiFunction<String, String, Optional<HasMetadata>> objects) {

  private static final String AWS_ANNOTATION_PREFIX =
      "service.beta.kubernetes.io/aws-load-balancer-";
  private static final String AWS_READINESS_GATE_PREFIX = "target-health.elbv2.k8s.aws/";

  /** Puts these warnings first, because a long condition message is truncated at its end. */
  static ValidationResult.Valid prependTo(ValidationResult.Valid valid, Observation observation) {
    var ensemble = valid.ensemble();
    var live =
        new LiveStateWarnings(
            ensemble, observation.state().tls().externalCertificate(), observation.objects()::get);
    return new ValidationResult.Valid(ensemble, live.all(), valid.advisories())
        .withWarnings(AccessRulesWarnings.of(ensemble, observation.state()))
        .withWarnings(
            new MemberTlsWait(ensemble, observation.state())
                .findUnexpectedCause().stream()
                    .map(cause -> new SpecWarning(Reason.SPEC_WARNING, "spec.memberTls", cause))
                    .toList())
        .withWarnings(valid.warnings());
  }

  List<SpecWarning> all() {
    var volumes = new LocalVolumeWarnings(ensemble, pvcs());
    return Stream.of(
            objects
                .apply("PodDisruptionBudget", ensemble.names().pdb())
                .filter(PodDisruptionBudget.class::isInstance)
                .map(PodDisruptionBudget.class::cast)
                .flatMap(MutatedPdbWarning::find),
            ignoredRequest(Labels.RESTART, "true"),
            ignoredRequest(Labels.REPLACE, "true"),
            ignoredRequest(Labels.CANARY, Labels.ACCEPTED),
            additionsByControllers(Role.VOTER),
            additionsByControllers(Role.OBSERVER),
            ignoredAttributesClass(),
            ensemble.requests().stopped()
                ? volumes.forStoppedEnsemble()
                : volumes.forRunningEnsemble(pods()),
            hostsMissingFromCertificate(),
            missingReadinessGate())
        .flatMap(Optional::stream)
        .toList();
  }

  /** The value {@code false} cancels a request, so it is no mistake. */
  private Optional<SpecWarning> ignoredRequest(String annotation, String expected) {
    String affected =
        Stream.concat(ensemble.voterIds().stream(), ensemble.observerIds().stream())
            .flatMap(id -> objects.apply("Pod", ensemble.names().pod(id)).stream())
            .map(HasMetadata::getMetadata)
            .filter(pod -> {
              var value =
                  SpecValues.sortedMapOrEmpty(pod.getAnnotations())
                      .getOrDefault(annotation, expected);
              return !value.equals(expected) && !value.equals("false");
            })
            .map(ObjectMeta::getName)
            .collect(Collectors.joining(", "));
    return specWarning(
        affected,
        "metadata.annotations." + annotation,
        "the operator ignores this annotation on pod %s, because its value is not \"%s\". Correct or remove it"
            .formatted(affected, expected));
  }

  /** The operator removes a person's additions, but a controller would add them again. */
  private Optional<SpecWarning> additionsByControllers(Role role) {
    String name = ensemble.names().statefulSet(role);
    String additions =
        objects.apply("StatefulSet", name).stream()
            .flatMap(set -> StatefulSetEdit.findAll((StatefulSet) set).stream())
            .filter(edit -> !edit.isManual() && !edit.additions().isEmpty())
            .map(edit -> "%s has added %s".formatted(edit.manager(), edit.describeAdditions()))
            .collect(Collectors.joining(", and "));
    return specWarning(
        additions,
        role == Role.VOTER ? "spec.pod" : "spec.observers.pod",
        ("StatefulSet %s differs from the spec, and members get the difference at their next"
                + " restart: %s. Set it in the spec instead, or stop that program and remove it with %s"
                + "; if it was meant to restart the members, run %s")
            .formatted(
                name,
                additions,
                ShellLine.format(
                    "kubectl edit statefulset %s -n %s", name, ensemble.names().namespace()),
                ShellLine.format(
                    "kubectl zk restart %s -n %s",
                    ensemble.names().cluster(), ensemble.names().namespace())));
  }

  private Optional<SpecWarning> ignoredAttributesClass() {
    String differing =
        pvcs().stream()
            .filter(pvc ->
                PvcSettings.of(pvc)
                    .attributesClass()
                    .filter(name -> !name.equals(pvc.getSpec().getVolumeAttributesClassName()))
                    .isPresent())
            .map(pvc -> pvc.getMetadata().getName())
            .collect(Collectors.joining(", "));
    return specWarning(
        differing,
        "spec.storage",
        ("the volumeAttributesClassName in the spec is not set on PVC %s. Kubernetes before 1.34 drops the"
                + " field unless its feature gate is enabled; remove it from the spec, or set it on the PVC")
            .formatted(differing));
  }

  private List<Pod> pods() {
    return ensemble.voterIds().stream()
        .flatMap(id -> objects.apply("Pod", ensemble.names().pod(id)).stream())
        .map(Pod.class::cast)
        .toList();
  }

  private List<PersistentVolumeClaim> pvcs() {
    return ensemble.voterIds().stream()
        .flatMap(id ->
            Stream.of(MemberMount.DATA, MemberMount.DATALOG)
                .map(memberMount -> ensemble.names().pvc(memberMount.volume(), id)))
        .flatMap(name -> objects.apply("PersistentVolumeClaim", name).stream())
        .map(PersistentVolumeClaim.class::cast)
        .toList();
  }

  /**
   * This is only a warning. The certificate is still used, because clients inside the Kubernetes
   * cluster accept it.
   */
  private Optional<SpecWarning> hostsMissingFromCertificate() {
    var source = ensemble.tls().flatMap(TlsSettings::certificate);
    if (source.isEmpty() || !(externalCertificate instanceof ExternalCertificate.Usable usable)) {
      return Optional.empty();
    }
    String missing =
        Stream.concat(
                ensemble.access().clientService().externalHosts(),
                ensemble.tls().orElseThrow().externalNames().stream())
            .filter(host -> !usable.certificate().matchesHost(host))
            .distinct()
            .collect(Collectors.joining(", "));
    String secret = source.get().secret();
    return specWarning(
        missing,
        "spec.tls.certificate",
        "the certificate in Secret %s is not valid for %s, so TLS clients that verify these hosts cannot connect. %s"
            .formatted(
                secret,
                missing,
                source.get().issuer().isPresent()
                    ? "If cert-manager does not reissue it, see "
                        + ShellLine.format(
                            "kubectl describe certificate %s -n %s",
                            secret, ensemble.names().namespace())
                    : "Reissue it with these subject alternative names"));
  }

  /** An NLB takes minutes to register a new pod IP, and a rolling restart takes seconds. */
  private Optional<SpecWarning> missingReadinessGate() {
    var services = ensemble.access().clientService();
    boolean shared = hasIpTargets(services.shared());
    if (!shared
        && services.external().values().stream()
            .map(ClientServiceSettings.ExternalService::service)
            .noneMatch(LiveStateWarnings::hasIpTargets)) {
      return Optional.empty();
    }
    String ungated =
        pods().stream()
            .filter(pod ->
                pod.getSpec().getReadinessGates().stream()
                    .noneMatch(
                        gate -> gate.getConditionType().startsWith(AWS_READINESS_GATE_PREFIX)))
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.joining(", "));
    return specWarning(
        ungated,
        shared ? "spec.clientService.annotations" : "spec.clientService.perMember.annotations",
        ("the AWS load balancer uses IP targets, and no readiness gate is set on %s, so a"
                + " rolling restart can leave it without a healthy target. Run %s; pods get the gate at"
                + " their next restart")
            .formatted(
                ungated,
                ShellLine.format(
                    "kubectl label namespace %s elbv2.k8s.aws/pod-readiness-gate-inject=enabled",
                    ensemble.names().namespace())));
  }

  private static boolean hasIpTargets(Service service) {
    var annotations = SpecValues.sortedMapOrEmpty(service.getMetadata().getAnnotations());
    return !"ClusterIP".equals(service.getSpec().getType())
        && ("ip".equals(annotations.get(AWS_ANNOTATION_PREFIX + "nlb-target-type"))
            || "nlb-ip".equals(annotations.get(AWS_ANNOTATION_PREFIX + "type")));
  }

  private static Optional<SpecWarning> specWarning(String affected, String field, String message) {
    return affected.isEmpty()
        ? Optional.empty()
        : Optional.of(new SpecWarning(Reason.SPEC_WARNING, field, message));
  }
}
