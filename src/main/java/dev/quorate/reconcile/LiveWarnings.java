package dev.quorate.reconcile;

import dev.quorate.facts.OfferedCertificate;
import dev.quorate.model.ClientService;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Mount;
import dev.quorate.model.Reason;
import dev.quorate.model.Tls;
import dev.quorate.observe.Observation;
import dev.quorate.validation.Validated;
import dev.quorate.validation.subject.Absent;
import dev.quorate.validation.subject.Warning;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warnings that follow from the spec together with the ensemble's pods, PVCs and certificate.
 *
 * @param objects by kind and name, as cached
 */
record LiveWarnings(
    Ensemble ensemble,
    OfferedCertificate offered,
    BiFunction<String, String, Optional<HasMetadata>> objects) {

  private static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";
  private static final String AWS_GATE = "target-health.elbv2.k8s.aws/";

  /** They come first, because a long condition message is cut off at its end. */
  static Validated.Accepted addedTo(Validated.Accepted accepted, Observation seen) {
    var ensemble = accepted.ensemble();
    var live = new LiveWarnings(ensemble, seen.state().tls().offered(), seen.objects()::get);
    return new Validated.Accepted(ensemble, live.all(), accepted.advisories())
        .and(accepted.warnings());
  }

  List<Warning> all() {
    var volumes = new LocalVolumes(ensemble, claims());
    return Stream.of(
            ensemble.stopped() ? volumes.whileStopped() : volumes.whileRunning(pods()),
            uncertifiedHosts(),
            missingReadinessGate())
        .flatMap(Optional::stream)
        .toList();
  }

  private List<Pod> pods() {
    return ensemble.voterIds().stream()
        .flatMap(id -> objects.apply("Pod", ensemble.names().pod(id)).stream())
        .map(Pod.class::cast)
        .toList();
  }

  private List<PersistentVolumeClaim> claims() {
    return ensemble.voterIds().stream()
        .flatMap(id ->
            Stream.of(Mount.DATA, Mount.DATALOG)
                .map(mount -> ensemble.names().claim(mount.volume(), id)))
        .flatMap(name -> objects.apply("PersistentVolumeClaim", name).stream())
        .map(PersistentVolumeClaim.class::cast)
        .toList();
  }

  /** The certificate is used all the same: clients inside the Kubernetes cluster accept it. */
  private Optional<Warning> uncertifiedHosts() {
    var source = ensemble.tls().flatMap(Tls::certificate);
    if (source.isEmpty() || !(offered instanceof OfferedCertificate.Usable usable)) {
      return Optional.empty();
    }
    String missing =
        Stream.concat(
                ensemble.clientService().outsideHosts(),
                ensemble.tls().orElseThrow().names().stream())
            .filter(host -> !usable.certificate().isFor(host))
            .distinct()
            .collect(Collectors.joining(", "));
    String secret = source.get().secret();
    return warning(
        missing,
        "spec.tls.certificate",
        "the certificate in Secret %s is not valid for %s, so TLS clients that verify these hosts cannot connect. %s"
            .formatted(
                secret,
                missing,
                source.get().issuer().isPresent()
                    ? "If cert-manager does not reissue it, see kubectl describe certificate "
                        + secret
                    : "Reissue it with these subject alternative names"));
  }

  /** An NLB takes minutes to register a new pod IP, and a rolling restart takes seconds. */
  private Optional<Warning> missingReadinessGate() {
    var services = ensemble.clientService();
    boolean shared = hasIpTargets(services.shared());
    if (!shared
        && services.outside().values().stream()
            .map(ClientService.Outside::service)
            .noneMatch(LiveWarnings::hasIpTargets)) {
      return Optional.empty();
    }
    String ungated =
        pods().stream()
            .filter(pod ->
                pod.getSpec().getReadinessGates().stream()
                    .noneMatch(gate -> gate.getConditionType().startsWith(AWS_GATE)))
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.joining(", "));
    return warning(
        ungated,
        shared ? "spec.clientService.annotations" : "spec.clientService.perMember.annotations",
        "the AWS load balancer uses IP targets, and no readiness gate is set on %s, so a rolling restart can leave it without a healthy target. Run kubectl label namespace %s elbv2.k8s.aws/pod-readiness-gate-inject=enabled; pods get the gate at their next restart"
            .formatted(ungated, ensemble.names().namespace()));
  }

  private static boolean hasIpTargets(Service service) {
    var annotations = Absent.map(service.getMetadata().getAnnotations());
    return !"ClusterIP".equals(service.getSpec().getType())
        && ("ip".equals(annotations.get(AWS + "nlb-target-type"))
            || "nlb-ip".equals(annotations.get(AWS + "type")));
  }

  private static Optional<Warning> warning(String affected, String field, String message) {
    return affected.isEmpty()
        ? Optional.empty()
        : Optional.of(new Warning(Reason.SPEC_WARNING, field, message));
  }
}
