package dev.quorate.ensemble.validation;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.ensemble.validation.rule.ConfigChangeRules;
import dev.quorate.ensemble.validation.rule.ConfigDurationRules;
import dev.quorate.ensemble.validation.rule.ConfigEffectRules;
import dev.quorate.ensemble.validation.rule.ConfigKeyRules;
import dev.quorate.ensemble.validation.rule.ConfigValueRules;
import dev.quorate.ensemble.validation.rule.ExposureRules;
import dev.quorate.ensemble.validation.rule.FieldTypeRule;
import dev.quorate.ensemble.validation.rule.ImageRules;
import dev.quorate.ensemble.validation.rule.JvmOptionRules;
import dev.quorate.ensemble.validation.rule.LoggerRules;
import dev.quorate.ensemble.validation.rule.MaintenanceWindowRules;
import dev.quorate.ensemble.validation.rule.MemoryRules;
import dev.quorate.ensemble.validation.rule.MetadataRules;
import dev.quorate.ensemble.validation.rule.NameRules;
import dev.quorate.ensemble.validation.rule.NumberRangeRule;
import dev.quorate.ensemble.validation.rule.OfficialImageRules;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.ensemble.validation.rule.PerMemberServiceRules;
import dev.quorate.ensemble.validation.rule.PlacementRules;
import dev.quorate.ensemble.validation.rule.PodRules;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.ensemble.validation.rule.ReplicaRules;
import dev.quorate.ensemble.validation.rule.RolloutRules;
import dev.quorate.ensemble.validation.rule.SaslRules;
import dev.quorate.ensemble.validation.rule.SpecRule;
import dev.quorate.ensemble.validation.rule.StorageRules;
import dev.quorate.ensemble.validation.rule.ThresholdRules;
import dev.quorate.ensemble.validation.rule.TlsRules;
import dev.quorate.ensemble.validation.rule.UnusedFieldRules;
import dev.quorate.ensemble.validation.rule.VersionRules;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;

/**
 * Validates a {@link ZookeeperCluster} and returns either an {@link Ensemble} or all violations. It
 * has no side effects and never throws, even for values that an older CRD accepted.
 */
public record EnsembleValidator(ValidationTables validationTables) {
  private static final List<SpecRule> RULES =
      List.of(
          FieldTypeRule::check,
          ExposureRules::check,
          NameRules::checkName,
          NameRules::checkAdmittedNamespaces,
          VersionRules::check,
          ImageRules::check,
          NumberRangeRule::check,
          ReplicaRules::checkVoterCount,
          OriginRules::checkAdoption,
          OriginRules::checkSourceServers,
          OriginRules::checkMigrationConflicts,
          ConfigKeyRules::checkKeyCount,
          ConfigKeyRules::checkSyntax,
          ConfigKeyRules::checkForbiddenKeys,
          ConfigKeyRules::checkUnknownKeys,
          ConfigValueRules::checkTypes,
          ConfigDurationRules::checkUnitSupported,
          ConfigDurationRules::checkNoOverflow,
          ConfigValueRules::checkWordLists,
          ConfigValueRules::checkChoices,
          ConfigValueRules::checkForbiddenValues,
          ConfigValueRules::checkConditionalMinimums,
          ConfigValueRules::checkTickLimitsDoNotOverflow,
          ConfigValueRules::checkFlushDelay,
          ConfigValueRules::checkInitLimit,
          ConfigValueRules::checkSessionTimeouts,
          ConfigValueRules::checkAutopurge,
          ConfigValueRules::checkMaxBuffer,
          ConfigValueRules::checkCommitLogCount,
          ConfigValueRules::checkConnectionLimits,
          ConfigValueRules::checkConnectionThrottle,
          ConfigValueRules::checkObserverMasterPort,
          ConfigChangeRules::checkSnapshotsStayReadable,
          ConfigChangeRules::checkTransactionsStayReadable,
          ConfigChangeRules::checkRecordsStayReadable,
          ConfigChangeRules::checkLocalSessionsChange,
          ConfigChangeRules::checkTickTimeChange,
          ConfigChangeRules::checkTtlZnodesKeepExpiring,
          ConfigEffectRules::checkValuesAreKnown,
          ConfigEffectRules::checkWatchManager,
          ConfigEffectRules::checkNotOverridden,
          ConfigEffectRules::checkPrerequisites,
          ConfigEffectRules::checkSupportedByVersion,
          ConfigEffectRules::checkRecordLimitIsNumeric,
          JvmOptionRules::check,
          MemoryRules::checkHeapSize,
          MemoryRules::checkResourceQuantities,
          MemoryRules::checkMinimumLimits,
          MemoryRules::checkHeapFitsLimit,
          MemoryRules::checkRequestsFitLimits,
          LoggerRules::checkNames,
          LoggerRules::checkAuditLogLevel,
          StorageRules::checkPresent,
          StorageRules::checkDataVolumePresent,
          StorageRules::checkDataLossAcknowledged,
          StorageRules::checkEphemeralHasNoVolumes,
          StorageRules::checkEphemeralNotStopped,
          StorageRules::checkVolumeSizes,
          StorageRules::checkMaxSizes,
          StorageRules::checkStorageClassNames,
          StorageRules::checkPvcSettings,
          TlsRules::checkCertificateSource,
          TlsRules::checkCaRenewalAnnotation,
          TlsRules::checkClientsModePresent,
          TlsRules::checkMemberTlsEnabled,
          TlsRules::checkHostNames,
          TlsRules::checkMetricsTlsSupported,
          TlsRules::checkUsersNotLockedOut,
          SaslRules::checkSasl,
          SaslRules::checkUsersNotLockedOut,
          SaslRules::checkTrustedCas,
          SaslRules::checkPreviousServers,
          SaslRules::checkPreviousClients,
          BackupStorageRules::checkRestoreOfNewCluster,
          MetadataRules::checkServiceMetadata,
          MetadataRules::checkCommonMetadata,
          PerMemberServiceRules::check,
          MetadataRules::checkPodMetadata,
          PodRules::checkTolerationEffects,
          PodRules::checkListSizes,
          PodRules::checkObjectNames,
          PodRules::checkNodeSelector,
          PodRules::checkSecurityContext,
          PodRules::checkTemplateOverlay,
          PlacementRules::checkSelectorsMatchMembers,
          OfficialImageRules::checkConfigFileMounts,
          ThresholdRules::check,
          RolloutRules::checkRestartAnnotation,
          RolloutRules::checkPlanAnnotation,
          RecoveryRules::checkRecoverFromAnnotation,
          RecoveryRules::checkRestoreAnnotation,
          UnusedFieldRules::check,
          MaintenanceWindowRules::check);

  public ValidationResult validate(ZookeeperCluster cluster, ValidationContext validationContext) {
    var given =
        new ValidationInput(
            SpecValues.orDefault(cluster.getMetadata(), new ObjectMeta()),
            SpecDefaulter.applyDefaults(
                cluster.getSpec(),
                validationContext
                    .recordedVersion()
                    .orElse(validationTables.versions().fallback())
                    .toString()),
            validationContext.defaults(),
            validationTables,
            validationContext.runningVersion(),
            validationContext.lastRunningVersion(),
            validationContext.requestLimit(),
            validationContext.users(),
            validationContext.appliedConfig());
    var report = new ValidationReport();
    var input = new RedundantSettings(given, report).remove();
    RULES.forEach(rule -> rule.check(input, report));
    ExposureRules.checkEmptyNetworkPolicy(cluster.getSpec(), report);
    validationContext.restoreViolation().ifPresent(report::reject);
    return report.hasViolations()
        ? new ValidationResult.Invalid(report.violations(), TlsRules.isTlsRequiredForClients(input))
        : toValidResult(EnsembleMapper.toEnsemble(input, validationContext), input, report);
  }

  /** Looks up advisories for the running version, which may differ from the desired version. */
  private ValidationResult toValidResult(
      Ensemble ensemble, ValidationInput input, ValidationReport report) {
    var running = input.runningVersion().orElse(ensemble.version());
    return new ValidationResult.Valid(
            ensemble,
            report.warnings(),
            validationTables.versions().openAdvisories(running, ensemble.config()))
        .withWarnings(ClientServiceMapper.pendingAddressWarnings(ensemble));
  }
}
