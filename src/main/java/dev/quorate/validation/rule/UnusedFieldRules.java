package dev.quorate.validation.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.PerformanceProbeSpec;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.StorageType;
import dev.quorate.api.VolumeSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.diagnosis.rule.ProbeRules;
import dev.quorate.validation.subject.Amount;
import dev.quorate.validation.subject.Quoted;
import dev.quorate.validation.subject.Subject;
import dev.quorate.validation.subject.ValidationReport;
import java.util.Map;

/**
 * Warns about fields that have no effect because of another field. A field that has its default
 * value is not reported: charts and overlays often spell defaults out.
 */
public final class UnusedFieldRules {
  private static final int DEFAULT_PROBE_INTERVAL = 10;

  private final ValidationReport report;

  private UnusedFieldRules(ValidationReport report) {
    this.report = report;
  }

  public static void check(Subject subject, ValidationReport report) {
    var rules = new UnusedFieldRules(report);
    var spec = subject.spec();
    rules.lifecycle(spec);
    rules.observers(spec);
    rules.certificate(spec);
    rules.probe(spec.diagnosis().performanceProbe(), spec.diagnosis().thresholds());
    rules.retention(spec);
    rules.storage("spec.storage", spec.storage());
    rules.storage("spec.observers.storage", spec.observers().storage());
    subject.eachPod((field, pod) -> {
      if (pod.template() != null) {
        rules.overridden(field, "labels", pod.labels(), pod.template());
        rules.overridden(field, "annotations", pod.annotations(), pod.template());
      }
    });
  }

  private void warnIf(boolean unused, String field, String why) {
    if (unused) {
      report.warn(field, "has no effect " + why);
    }
  }

  private void lifecycle(ZookeeperClusterSpec spec) {
    warnIf(
        spec.stopped() && spec.paused(),
        "spec.stopped",
        "while spec.paused is true: members that run are not stopped");
    warnIf(
        spec.rollout().canarySoakSeconds() > 0 && spec.replicas() == 1,
        "spec.rollout.canarySoakSeconds",
        "with a single voter, because only other voters wait for the canary");
  }

  private void observers(ZookeeperClusterSpec spec) {
    var observers = spec.observers();
    if (observers.replicas() == 0) {
      String why = "on any member while spec.observers.replicas is 0";
      warnIf(observers.pod() != null, "spec.observers.pod", why);
      warnIf(observers.storage() != null, "spec.observers.storage", why);
    }
  }

  private void certificate(ZookeeperClusterSpec spec) {
    var certificate = spec.tls() == null ? null : spec.tls().certificate();
    warnIf(
        certificate != null && certificate.request() != null && certificate.issuerRef() == null,
        "spec.tls.certificate.request",
        "without spec.tls.certificate.issuerRef, because only cert-manager reads it");
  }

  private void probe(PerformanceProbeSpec probe, Map<String, Double> thresholds) {
    if (probe.enabled()) {
      return;
    }
    String why = "unless spec.diagnosis.performanceProbe.enabled is true";
    warnIf(
        probe.intervalSeconds() != DEFAULT_PROBE_INTERVAL,
        "spec.diagnosis.performanceProbe.intervalSeconds",
        why);
    ProbeRules.ALL.forEach(rule ->
        warnIf(
            thresholds.containsKey(rule.name()), "spec.diagnosis.thresholds." + rule.name(), why));
  }

  /** Observers with volumes inherit the voters' retention, even when the voters have none. */
  private void retention(ZookeeperClusterSpec spec) {
    var voters = spec.storage();
    var observers = spec.observers().storage();
    String why = "with type Ephemeral, which has no PVCs";
    if (voters == null) {
      return;
    }
    warnIf(observers == null && deletesNothing(voters), "spec.storage.retention", why);
    warnIf(
        observers != null
            && deletesNothing(observers)
            && !observers.retention().equals(voters.retention()),
        "spec.observers.storage.retention",
        why);
  }

  private static boolean deletesNothing(StorageSpec storage) {
    return storage.type() == StorageType.EPHEMERAL
        && (storage.retention().whenDeleted() == RetentionPolicy.DELETE
            || storage.retention().whenScaled() == RetentionPolicy.DELETE);
  }

  private void storage(String field, StorageSpec storage) {
    if (storage != null && storage.type() == StorageType.PERSISTENT) {
      warnIf(
          storage.acknowledgeDataLoss(),
          field + ".acknowledgeDataLoss",
          "unless type is Ephemeral");
      volume(field + ".data", storage.data());
      volume(field + ".log", storage.log());
    }
  }

  private void volume(String field, VolumeSpec volume) {
    if (volume != null && volume.maxSize() != null) {
      warnIf(
          Amount.of(volume.maxSize())
              .flatMap(most -> Amount.of(volume.size()).filter(size -> size.compareTo(most) == 0))
              .isPresent(),
          field + ".maxSize",
          "while it equals size. Raise it to allow automatic volume expansion");
    }
  }

  private void overridden(String pod, String kind, Map<String, String> entries, JsonNode template) {
    entries.forEach((key, value) -> {
      var overlay = template.path("metadata").path(kind).path(key);
      warnIf(
          overlay.isTextual() && !overlay.asText().equals(value),
          "%s.%s.%s".formatted(pod, kind, Quoted.step(key)),
          "because %s.template.metadata.%s sets a different value".formatted(pod, kind));
    });
  }
}
