package dev.quorate.ensemble.validation;

import dev.quorate.api.ApprovalMode;
import dev.quorate.api.LoggingSpec;
import dev.quorate.api.NetworkPolicySpec;
import dev.quorate.api.ObserversSpec;
import dev.quorate.api.PerformanceProbeSpec;
import dev.quorate.api.PodSettingsSpec;
import dev.quorate.api.RestoreSpec;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.VolumeSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.validation.context.ConfigIntegers;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.ensemble.validation.rule.ConfigKeyRules;
import dev.quorate.ensemble.validation.rule.MaintenanceWindowRules;
import dev.quorate.ensemble.validation.rule.MemorySizing;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.ensemble.validation.rule.VersionRules;
import dev.quorate.model.Timestamps;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.ApprovalSettings;
import dev.quorate.model.spec.CommonMetadata;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.JvmSettings;
import dev.quorate.model.spec.LoggingSettings;
import dev.quorate.model.spec.NetworkAccess;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.model.spec.PodSettings;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts a spec that has passed all validation rules to an {@link Ensemble}. */
final class EnsembleMapper {
  private EnsembleMapper() {}

  static Ensemble toEnsemble(ValidationInput input, ValidationContext context) {
    ZookeeperClusterSpec spec = input.spec();
    ZooKeeperVersion version = VersionRules.desiredVersion(input).orElseThrow();
    OperatorDefaults defaults = input.defaults();
    var memory = new MemorySizing(input);
    boolean userAssigned = defaults.assignedUsers().orElse(false);
    var common = CommonMetadata.of(spec.commonMetadata());
    var resourceNames =
        new ResourceNames(
            SpecValues.orDefault(input.metadata().getNamespace(), "default"),
            input.metadata().getName(),
            defaults.clusterDomain(),
            OriginMapper.toOrigin(spec));
    return new Ensemble(
        resourceNames,
        owner(input.metadata()),
        new Ensemble.Server(
            version,
            SpecValues.orDefault(spec.image(), defaults.image(version)),
            config(input),
            new JvmSettings(memory.heapMebibytes(), spec.jvm().options()),
            loggingSettings(spec.logging())),
        spec.replicas(),
        observers(spec.observers(), memory, userAssigned, common),
        storageSettings(spec.storage(), common),
        new Ensemble.Access(
            new ClientServiceMapper(spec.clientService(), resourceNames, context.services())
                .toClientService(spec.replicas()),
            networkAccess(spec.networkPolicy(), defaults),
            new TreeSet<>(spec.applications().namespaces())),
        spec.memberTls(),
        Optional.ofNullable(spec.tls())
            .map(tls -> TlsMapper.toTls(tls, input.metadata(), resourceNames)),
        new Ensemble.Requests(
            spec.stopped(),
            annotation(input, Labels.RESTART_AT).or(context::lastRestartAt),
            Optional.ofNullable(spec.restoreFrom())
                .filter(restore -> restore.storage() != null)
                .map(restore -> restoreSource(restore, defaults, resourceNames)),
            newHistoryRequest(input, resourceNames),
            annotation(input, Labels.CONFIRM_LAYOUT).filter("true"::equals).isPresent(),
            Timestamps.parse(input.annotation(Labels.RENEW_AUTHORITIES))),
        podSettings(spec.pod(), memory, userAssigned),
        new Ensemble.ChangeControl(
            new Ensemble.Rollout(
                spec.rollout().paused(),
                spec.rollout().canarySoakSeconds(),
                spec.rollout().progressDeadlineSeconds(),
                MaintenanceWindowRules.toMaintenanceWindows(spec.rollout().windows()),
                spec.rollout().spreadVoters()),
            spec.paused(),
            new ApprovalSettings(
                spec.rollout().approval() == ApprovalMode.MANUAL
                    || annotation(input, Labels.PLAN).filter("true"::equals).isPresent(),
                annotation(input, Labels.APPROVE))),
        new Ensemble.Diagnosis(
            new TreeMap<>(spec.diagnosis().thresholds()),
            probeInterval(spec.diagnosis().performanceProbe())),
        AuthMapper.toAuth(spec, input.metadata()),
        common);
  }

  private static Optional<NewHistoryRequest> newHistoryRequest(
      ValidationInput input, ResourceNames resourceNames) {
    var restore = annotation(input, Labels.RESTORE);
    if (restore.isPresent()) {
      var from = input.spec().restoreFrom();
      var spec =
          new RestoreSpec(
              RecoveryRules.parseBackupName(restore.get()), from.until(), from.storage());
      return Optional.of(
          new NewHistoryRequest(
              resourceNames.serverIdMapping().idOf(Role.VOTER, 0),
              NewHistoryRequest.restoreMarker(restore.get()),
              Optional.of(restoreSource(spec, input.defaults(), resourceNames))));
    }
    return annotation(input, Labels.RECOVER_FROM)
        .flatMap(marker ->
            RecoveryRules.parseVoter(marker, resourceNames)
                .map(member -> new NewHistoryRequest(member, marker, Optional.empty())));
  }

  private static RestoreSource restoreSource(
      RestoreSpec spec, OperatorDefaults defaults, ResourceNames resourceNames) {
    return new RestoreSource(
        defaults.backupImage(),
        Optional.ofNullable(spec.backup()).map(String::strip),
        Optional.ofNullable(spec.until()).flatMap(BackupStorageRules::parseTargetTime),
        BackupStorageRules.toBackupStorage(spec.storage(), resourceNames.qualifiedName()));
  }

  private static Optional<NetworkAccess> networkAccess(
      NetworkPolicySpec spec, OperatorDefaults defaults) {
    if (spec.clients().isEmpty() && spec.monitoring().isEmpty() && spec.members().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new NetworkAccess(spec.clients(), spec.monitoring(), spec.members(), defaults.namespace()));
  }

  private static Optional<Duration> probeInterval(PerformanceProbeSpec spec) {
    return spec.enabled()
        ? Optional.of(Duration.ofSeconds(spec.intervalSeconds()))
        : Optional.empty();
  }

  private static Optional<String> annotation(ValidationInput input, String key) {
    return Optional.ofNullable(input.annotation(key));
  }

  private static Ensemble.Owner owner(ObjectMeta metadata) {
    return new Ensemble.Owner(
        HasMetadata.getApiVersion(ZookeeperCluster.class),
        HasMetadata.getKind(ZookeeperCluster.class),
        metadata.getName(),
        SpecValues.orDefault(metadata.getUid(), ""),
        SpecValues.orDefault(metadata.getGeneration(), 0L));
  }

  private static Ensemble.Observers observers(
      ObserversSpec spec, MemorySizing memory, boolean userAssigned, CommonMetadata common) {
    return new Ensemble.Observers(
        spec.replicas(),
        Optional.ofNullable(spec.storage()).map(storage -> storageSettings(storage, common)),
        Optional.ofNullable(spec.pod()).map(pod -> podSettings(pod, memory, userAssigned)));
  }

  private static SortedMap<String, String> config(ValidationInput input) {
    var config = new TreeMap<>(input.spec().config());
    var keys = input.configKeys();
    config.keySet().removeIf(key -> ConfigKeyRules.isUnknown(key, keys));
    config.replaceAll(
        (key, value) -> keys.integers().containsKey(key) ? ConfigIntegers.toDecimal(value) : value);
    return config;
  }

  private static LoggingSettings loggingSettings(LoggingSpec spec) {
    return new LoggingSettings(spec.level(), spec.format(), new TreeMap<>(spec.loggers()));
  }

  private static StorageSettings storageSettings(StorageSpec spec, CommonMetadata common) {
    return switch (spec.type()) {
      case EPHEMERAL -> new StorageSettings.Ephemeral();
      case PERSISTENT ->
          new StorageSettings.Persistent(
              volume(spec.data(), common),
              Optional.ofNullable(spec.log()).map(log -> volume(log, common)),
              new StorageSettings.Retention(
                  spec.retention().whenDeleted(), spec.retention().whenScaled()));
    };
  }

  private static StorageSettings.Volume volume(VolumeSpec spec, CommonMetadata common) {
    return new StorageSettings.Volume(
        spec.size(),
        Optional.ofNullable(spec.storageClassName()),
        Optional.ofNullable(spec.maxSize()),
        new PvcSettings(
            common.labelsWith(spec.labels()),
            common.annotationsWith(spec.annotations()),
            Optional.ofNullable(spec.volumeAttributesClassName()).filter(name -> !name.isEmpty())));
  }

  /**
   * Converts the pod section of the spec.
   *
   * @param userAssigned whether the Kubernetes cluster assigns the user ID of pods whose spec has
   *     no security context
   */
  private static PodSettings podSettings(
      PodSettingsSpec spec, MemorySizing memory, boolean userAssigned) {
    var securityContext = spec.securityContext();
    var annotations = SpecValues.sortedMapOrEmpty(spec.annotations());
    if (userAssigned && securityContext == null) {
      securityContext = PodSecurityDefaults.restrictedContext(true);
      annotations.putIfAbsent(
          PodSecurityDefaults.REQUIRED_SCC_ANNOTATION, PodSecurityDefaults.RESTRICTED_SCC);
    }
    return new PodSettings(
        spec, memory.resources(spec), Optional.ofNullable(securityContext), annotations);
  }
}
