package dev.quorate.ensemble.validation.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.PerformanceProbeSpec;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.StorageType;
import dev.quorate.api.VolumeSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.diagnosis.rule.PerformanceProbeRules;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import java.util.Map;

/**
 * Warns about fields that have no effect because of another field. A field that has its default
 * value is not reported: charts and overlays often spell defaults out.
 */
public record UnusedFieldRules(ValidationReport report) {
  private static final int DEFAULT_PROBE_INTERVAL = 10;

  public static void check(ValidationInput input, ValidationReport report) {
    var rules = new UnusedFieldRules(report);
    var spec = input.spec();
    rules.checkLifecycle(spec);
    rules.checkObservers(spec);
    rules.checkCertificate(spec);
    rules.checkProbe(spec.diagnosis().performanceProbe(), spec.diagnosis().thresholds());
    rules.checkRetention(spec);
    input.forEachStorage(rules::checkStorage);
    input.forEachPod((field, pod) -> {
      if (pod.template() != null) {
        rules.checkOverriddenByTemplate(field, "labels", pod.labels(), pod.template());
        rules.checkOverriddenByTemplate(field, "annotations", pod.annotations(), pod.template());
      }
    });
  }

  private void warnIf(boolean unused, String field, String condition) {
    if (unused) {
      report.warn(field, "has no effect " + condition);
    }
  }

  private void checkLifecycle(ZookeeperClusterSpec spec) {
    warnIf(
        spec.stopped() && spec.paused(),
        "spec.stopped",
        "while spec.paused is true, so running members are not stopped. Set spec.paused"
            + " to false to stop them");
    warnIf(
        spec.rollout().canarySoakSeconds() > 0 && spec.replicas() == 1,
        "spec.rollout.canarySoakSeconds",
        "with a single voter, because only other voters wait for the canary");
  }

  private void checkObservers(ZookeeperClusterSpec spec) {
    var observers = spec.observers();
    if (observers.replicas() == 0) {
      String condition = "on any member while spec.observers.replicas is 0";
      warnIf(observers.pod() != null, "spec.observers.pod", condition);
      warnIf(observers.storage() != null, "spec.observers.storage", condition);
    }
  }

  private void checkCertificate(ZookeeperClusterSpec spec) {
    var certificate = spec.tls() == null ? null : spec.tls().certificate();
    warnIf(
        certificate != null && certificate.request() != null && certificate.issuerRef() == null,
        "spec.tls.certificate.request",
        "without spec.tls.certificate.issuerRef, because only cert-manager reads it");
  }

  private void checkProbe(PerformanceProbeSpec probe, Map<String, Double> thresholds) {
    if (probe.enabled()) {
      return;
    }
    String condition = "unless spec.diagnosis.performanceProbe.enabled is true";
    warnIf(
        probe.intervalSeconds() != DEFAULT_PROBE_INTERVAL,
        "spec.diagnosis.performanceProbe.intervalSeconds",
        condition);
    PerformanceProbeRules.ALL.forEach(rule ->
        warnIf(
            thresholds.containsKey(rule.name()),
            "spec.diagnosis.thresholds." + rule.name(),
            condition));
  }

  /** Observers with volumes inherit the voters' retention, even when the voters have none. */
  private void checkRetention(ZookeeperClusterSpec spec) {
    var voters = spec.storage();
    var observers = spec.observers().storage();
    String condition = "with type Ephemeral, which has no PVCs";
    if (voters == null) {
      return;
    }
    warnIf(
        observers == null && hasIneffectiveDeletePolicy(voters),
        "spec.storage.retention",
        condition);
    warnIf(
        observers != null
            && hasIneffectiveDeletePolicy(observers)
            && !observers.retention().equals(voters.retention()),
        "spec.observers.storage.retention",
        condition);
  }

  private static boolean hasIneffectiveDeletePolicy(StorageSpec storage) {
    return storage.type() == StorageType.EPHEMERAL
        && (storage.retention().whenDeleted() == RetentionPolicy.DELETE
            || storage.retention().whenScaled() == RetentionPolicy.DELETE);
  }

  private void checkStorage(String field, StorageSpec storage) {
    if (storage.type() == StorageType.PERSISTENT) {
      warnIf(
          storage.acknowledgeDataLoss(),
          field + ".acknowledgeDataLoss",
          "unless type is Ephemeral");
      checkVolume(field + ".data", storage.data());
      checkVolume(field + ".log", storage.log());
    }
  }

  private void checkVolume(String field, VolumeSpec volume) {
    if (volume != null && volume.maxSize() != null) {
      warnIf(
          QuantityParser.parse(volume.maxSize())
              .flatMap(maxSize ->
                  QuantityParser.parse(volume.size()).filter(size -> size.compareTo(maxSize) == 0))
              .isPresent(),
          field + ".maxSize",
          "while it equals size. Raise it to allow automatic volume expansion");
    }
  }

  private void checkOverriddenByTemplate(
      String pod, String kind, Map<String, String> entries, JsonNode template) {
    entries.forEach((key, value) -> {
      var overlay = template.path("metadata").path(kind).path(key);
      warnIf(
          overlay.isTextual() && !overlay.asText().equals(value),
          "%s.%s.%s".formatted(pod, kind, MessageValues.pathSegment(key)),
          "because %s.template.metadata.%s sets a different value".formatted(pod, kind));
    });
  }
}
