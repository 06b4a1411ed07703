package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.context.SpecValues.listOrEmpty;
import static dev.quorate.ensemble.validation.context.SpecValues.orDefault;
import static dev.quorate.ensemble.validation.context.SpecValues.sortedMapOrEmpty;

import dev.quorate.api.ApplicationsSpec;
import dev.quorate.api.ApprovalMode;
import dev.quorate.api.ClientServiceSpec;
import dev.quorate.api.CommonMetadataSpec;
import dev.quorate.api.DiagnosisSpec;
import dev.quorate.api.JvmSpec;
import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.api.LoggingSpec;
import dev.quorate.api.MaintenanceWindowSpec;
import dev.quorate.api.NetworkPolicySpec;
import dev.quorate.api.ObserversSpec;
import dev.quorate.api.PerformanceProbeSpec;
import dev.quorate.api.PodSettingsSpec;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.RetentionSpec;
import dev.quorate.api.RolloutSpec;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.StorageType;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.model.EmptyRecord;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Applies defaults to a spec before validation. It replaces absent objects, lists and maps with
 * empty ones and sets every default that does not depend on other values, so that the rules need
 * few null checks.
 */
final class SpecDefaulter {
  private SpecDefaulter() {}

  /**
   * Returns a copy of the spec with defaults.
   *
   * @param version the version to use if the spec has none
   */
  static ZookeeperClusterSpec applyDefaults(ZookeeperClusterSpec given, String version) {
    var spec = orEmpty(given, ZookeeperClusterSpec.class);
    return copyWithDefaults(spec, version, spec.config(), spec.jvm());
  }

  /** Replaces the zoo.cfg keys and the JVM options of a spec that already has its defaults. */
  static ZookeeperClusterSpec withSettings(
      ZookeeperClusterSpec spec, Map<String, String> config, List<String> jvmOptions) {
    return copyWithDefaults(
        spec, spec.version(), config, new JvmSpec(spec.jvm().heap(), jvmOptions));
  }

  private static ZookeeperClusterSpec copyWithDefaults(
      ZookeeperClusterSpec spec, String version, Map<String, String> config, JvmSpec jvm) {
    return new ZookeeperClusterSpec(
        orDefault(spec.version(), version),
        spec.image(),
        orDefault(spec.replicas(), 3),
        observers(orEmpty(spec.observers(), ObserversSpec.class), spec.storage()),
        config(config),
        jvm(orEmpty(jvm, JvmSpec.class)),
        logging(orEmpty(spec.logging(), LoggingSpec.class)),
        storage(spec.storage(), RETAIN_ALL),
        orEmpty(spec.clientService(), ClientServiceSpec.class),
        orDefault(spec.memberTls(), true),
        spec.tls(),
        spec.sasl(),
        networkPolicy(orEmpty(spec.networkPolicy(), NetworkPolicySpec.class)),
        new ApplicationsSpec(
            spec.applications() == null
                ? List.of()
                : listOrEmpty(spec.applications().namespaces())),
        spec.restoreFrom(),
        spec.adopt(),
        spec.migrateFrom(),
        spec.firstServerId(),
        pod(orEmpty(spec.pod(), PodSettingsSpec.class)),
        orEmpty(spec.commonMetadata(), CommonMetadataSpec.class),
        rollout(orEmpty(spec.rollout(), RolloutSpec.class)),
        diagnosis(orEmpty(spec.diagnosis(), DiagnosisSpec.class)),
        orDefault(spec.paused(), false),
        orDefault(spec.stopped(), false),
        listOrEmpty(spec.unreadable()));
  }

  private static <R extends Record> R orEmpty(R given, Class<R> type) {
    return given == null ? EmptyRecord.of(type) : given;
  }

  private static final RetentionSpec RETAIN_ALL =
      new RetentionSpec(RetentionPolicy.RETAIN, RetentionPolicy.RETAIN);

  /** Observers inherit the voters' PVC retention policy unless they specify their own. */
  private static ObserversSpec observers(ObserversSpec spec, StorageSpec voterStorage) {
    var voters = storage(voterStorage, RETAIN_ALL);
    return new ObserversSpec(
        orDefault(spec.replicas(), 0),
        storage(spec.storage(), voters == null ? RETAIN_ALL : voters.retention()),
        spec.pod() == null ? null : pod(spec.pod()));
  }

  /** A null value means unset. The API server keeps it, because the CRD declares no keys here. */
  private static Map<String, String> config(Map<String, String> given) {
    var config = new TreeMap<>(sortedMapOrEmpty(given));
    config.values().removeIf(Objects::isNull);
    return config;
  }

  private static JvmSpec jvm(JvmSpec spec) {
    return new JvmSpec(spec.heap(), listOrEmpty(spec.options()));
  }

  private static LoggingSpec logging(LoggingSpec spec) {
    return new LoggingSpec(
        orDefault(spec.level(), LogLevel.INFO),
        orDefault(spec.format(), LogFormat.TEXT),
        sortedMapOrEmpty(spec.loggers()));
  }

  private static StorageSpec storage(StorageSpec spec, RetentionSpec fallback) {
    return spec == null
        ? null
        : new StorageSpec(
            orDefault(spec.type(), StorageType.PERSISTENT),
            orDefault(spec.acknowledgeDataLoss(), false),
            spec.data(),
            spec.log(),
            retention(orDefault(spec.retention(), fallback), fallback));
  }

  private static RetentionSpec retention(RetentionSpec spec, RetentionSpec fallback) {
    return new RetentionSpec(
        orDefault(spec.whenDeleted(), fallback.whenDeleted()),
        orDefault(spec.whenScaled(), fallback.whenScaled()));
  }

  private static RolloutSpec rollout(RolloutSpec spec) {
    return new RolloutSpec(
        orDefault(spec.paused(), false),
        orDefault(spec.canarySoakSeconds(), 0),
        orDefault(spec.progressDeadlineSeconds(), 900),
        windows(listOrEmpty(spec.windows())),
        orDefault(spec.approval(), ApprovalMode.AUTOMATIC),
        orDefault(spec.spreadVoters(), true));
  }

  private static DiagnosisSpec diagnosis(DiagnosisSpec spec) {
    var probe = orEmpty(spec.performanceProbe(), PerformanceProbeSpec.class);
    return new DiagnosisSpec(
        sortedMapOrEmpty(spec.thresholds()),
        new PerformanceProbeSpec(
            orDefault(probe.enabled(), false), orDefault(probe.intervalSeconds(), 10)));
  }

  private static List<MaintenanceWindowSpec> windows(List<MaintenanceWindowSpec> windows) {
    return windows.stream()
        .map(w ->
            new MaintenanceWindowSpec(
                orDefault(w.schedule(), ""),
                orDefault(w.duration(), ""),
                orDefault(w.timeZone(), "UTC")))
        .toList();
  }

  private static NetworkPolicySpec networkPolicy(NetworkPolicySpec spec) {
    return new NetworkPolicySpec(
        listOrEmpty(spec.clients()), listOrEmpty(spec.monitoring()), listOrEmpty(spec.members()));
  }

  /** Kubernetes treats an empty name as unset. */
  private static String emptyToNull(String name) {
    return "".equals(name) ? null : name;
  }

  private static PodSettingsSpec pod(PodSettingsSpec spec) {
    return new PodSettingsSpec(
        orDefault(spec.resources(), new ResourceRequirements()),
        sortedMapOrEmpty(spec.nodeSelector()),
        spec.affinity(),
        listOrEmpty(spec.tolerations()).stream().map(SpecDefaulter::toleration).toList(),
        listOrEmpty(spec.topologySpreadConstraints()),
        emptyToNull(spec.priorityClassName()),
        emptyToNull(spec.serviceAccountName()),
        listOrEmpty(spec.imagePullSecrets()),
        spec.securityContext(),
        orDefault(spec.terminationGracePeriodSeconds(), 60),
        sortedMapOrEmpty(spec.labels()),
        sortedMapOrEmpty(spec.annotations()),
        spec.template());
  }

  /** Kubernetes reads an empty effect as all effects, and stores the toleration without it. */
  private static Toleration toleration(Toleration toleration) {
    return toleration.toBuilder().withEffect(emptyToNull(toleration.getEffect())).build();
  }
}
