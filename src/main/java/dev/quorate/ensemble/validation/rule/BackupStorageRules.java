package dev.quorate.ensemble.validation.rule;

import static dev.quorate.ensemble.validation.rule.StorageFieldRules.checkObjectName;
import static dev.quorate.ensemble.validation.rule.StorageFieldRules.stripped;

import dev.quorate.api.BackupPodSpec;
import dev.quorate.api.BackupStorageSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.Timestamps;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.RestoreSource;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the storage section that backups, backup schedules and {@code spec.restoreFrom} share,
 * and converts it to {@link BackupStorage}.
 */
public final class BackupStorageRules {
  static final String RESTORE_STORAGE = "spec.restoreFrom.storage";

  private static final Pattern PATH = Pattern.compile("[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*");

  /** Azure's webhook gives a token only to pods with this label. */
  private static final String AZURE_IDENTITY_LABEL = "azure.workload.identity/use";

  private BackupStorageRules() {}

  /**
   * Checks {@code spec.restoreFrom} only before the first quorum. Afterwards the backup and its
   * Secrets may have been deleted.
   */
  public static void checkRestoreOfNewCluster(ValidationInput input, ValidationReport report) {
    var restore = input.spec().restoreFrom();
    if (restore == null || input.runningVersion().isPresent()) {
      return;
    }
    checkRestoreStorage(restore.storage(), report);
    checkTokenRecipient(
        RESTORE_STORAGE, restore.storage(), input.defaults().storageTokenHosts(), report);
    checkTargetTime(restore.until(), report);
    checkObjectName("spec.restoreFrom.backup", restore.backup(), report);
    if (!input.defaults().backupImage().isKnown()) {
      report.reject(
          "spec.restoreFrom",
          "requires the operator's image, which the operator cannot detect when it runs"
              + " outside a pod",
          "set the operator's environment variable QUORATE_BACKUP_IMAGE");
    }
  }

  /** The member that loads the backup would keep the permissions of a different ServiceAccount. */
  static void checkRestoreStorage(BackupStorageSpec spec, ValidationReport report) {
    check(RESTORE_STORAGE, spec, report);
    if (spec != null && spec.pod() != null && spec.pod().serviceAccountName() != null) {
      report.warn(
          "spec.restoreFrom.storage.pod.serviceAccountName",
          "is ignored, because a member loads the backup; give the members' ServiceAccount read access to the storage, or set secretName in s3, azure or gcs");
    }
    if (spec != null
        && !toIdentity(spec.pod()).placement().equals(BackupStorage.Placement.INHERITED)) {
      report.warn(
          "spec.restoreFrom.storage.pod",
          "its nodeSelector, nodeAffinity and tolerations are ignored, because a member loads the backup; the members' nodes need access to the storage");
    }
  }

  static void checkTargetTime(String until, ValidationReport report) {
    if (until != null && parseTargetTime(until).isEmpty()) {
      report.reject(
          "spec.restoreFrom.until",
          MessageValues.quote(until) + " is not a timestamp with a time zone",
          "use a value such as 2026-12-20T09:14:00Z or 2026-12-20T10:14:00+01:00");
    }
  }

  /** Parses {@code restoreFrom.until}, which is a time or the word Latest. */
  public static Optional<Instant> parseTargetTime(String text) {
    return text.strip().equalsIgnoreCase("latest")
        ? Optional.of(RestoreSource.LATEST)
        : Timestamps.parse(text);
  }

  /**
   * Validates one storage section.
   *
   * @param field the path of the section in the spec
   */
  public static void check(String field, BackupStorageSpec spec, ValidationReport report) {
    if (spec == null || countLocations(spec) != 1) {
      report.reject(
          field,
          "must specify exactly one backup location",
          "set one of s3, azure, gcs and claimName (a PVC)");
      return;
    }
    checkObjectName(field + ".claimName", spec.claimName(), report);
    checkObjectName(field + ".keySecretName", spec.keySecretName(), report);
    if (spec.path() != null && !isValidPath(trimSlashes(spec.path()))) {
      report.reject(
          field + ".path",
          MessageValues.quote(spec.path()) + " is not a valid path",
          "use letters, digits and . _ = @ + - separated by slashes, such as backups/zk");
    }
    if (spec.s3() != null) {
      S3Rules.check(field + ".s3", spec.s3(), report);
    }
    if (spec.azure() != null) {
      CloudStorageRules.check(field + ".azure", spec.azure(), report);
    }
    if (spec.gcs() != null) {
      CloudStorageRules.check(field + ".gcs", spec.gcs(), report);
    }
    if (spec.pod() != null) {
      stripped(spec.pod().serviceAccountName())
          .ifPresent(name -> checkObjectName(field + ".pod.serviceAccountName", name, report));
      MetadataRules.check(field + ".pod", spec.pod().labels(), spec.pod().annotations(), report);
      MetadataRules.checkNodeSelector(
          field + ".pod.nodeSelector",
          SpecValues.sortedMapOrEmpty(spec.pod().nodeSelector()),
          report);
      PodRules.checkTolerationEffects(
          field + ".pod", SpecValues.orDefault(spec.pod().tolerations(), List.of()), report);
    }
  }

  /**
   * Checks that the token of a workload identity goes only to the cloud's vendor.
   *
   * @param allowedHosts the other hosts that may get it
   */
  public static void checkTokenRecipient(
      String field, BackupStorageSpec spec, Set<String> allowedHosts, ValidationReport report) {
    if (isWellFormed(spec) && toType(spec) instanceof BackupStorageType.Cloud cloud) {
      CloudStorageRules.checkTokenRecipient(field, cloud, allowedHosts, report);
    }
  }

  /** Whether the section can be {@linkplain #toBackupStorage converted}. */
  public static boolean isWellFormed(BackupStorageSpec spec) {
    var report = new ValidationReport();
    check("storage", spec, report);
    return !report.hasViolations();
  }

  private static long countLocations(BackupStorageSpec spec) {
    return Stream.of(spec.s3(), spec.azure(), spec.gcs(), spec.claimName())
        .filter(Objects::nonNull)
        .count();
  }

  private static boolean isValidPath(String path) {
    return PATH.matcher(path).matches() && !path.contains("..");
  }

  /**
   * Converts a section that has passed these rules.
   *
   * @param cluster the cluster that owns the backups, as {@code namespace/name}; the default path
   */
  public static BackupStorage toBackupStorage(BackupStorageSpec spec, String cluster) {
    var identity = toIdentity(spec.pod());
    boolean usesAzureIdentity = spec.azure() != null && spec.azure().secretName() == null;
    return new BackupStorage(
        trimSlashes(SpecValues.orDefault(spec.path(), cluster)),
        toType(spec),
        stripped(spec.keySecretName()),
        usesAzureIdentity ? identity.withLabel(AZURE_IDENTITY_LABEL, "true") : identity);
  }

  private static BackupStorage.PodIdentity toIdentity(BackupPodSpec spec) {
    return spec == null
        ? BackupStorage.PodIdentity.DEFAULT
        : new BackupStorage.PodIdentity(
            stripped(spec.serviceAccountName()),
            SpecValues.sortedMapOrEmpty(spec.labels()),
            SpecValues.sortedMapOrEmpty(spec.annotations()),
            new BackupStorage.Placement(
                Optional.ofNullable(spec.nodeSelector()),
                Optional.ofNullable(spec.nodeAffinity()),
                Optional.ofNullable(spec.tolerations())));
  }

  private static BackupStorageType toType(BackupStorageSpec spec) {
    if (spec.azure() != null) {
      return CloudStorageRules.toCloud(spec.azure());
    }
    if (spec.gcs() != null) {
      return CloudStorageRules.toCloud(spec.gcs());
    }
    return spec.s3() == null
        ? new BackupStorageType.Pvc(stripped(spec.claimName()).orElse(""))
        : S3Rules.toBucket(spec.s3());
  }

  /** Removes leading and trailing slashes, which users often write. */
  private static String trimSlashes(String text) {
    return text.strip().replaceAll("^/+|/+$", "");
  }
}
