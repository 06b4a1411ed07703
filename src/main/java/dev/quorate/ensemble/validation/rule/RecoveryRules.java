package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.RestoreSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;

/**
 * Validates the two annotations that start a new history (one lineage of the ensemble's data):
 * {@code recover-from}, which names the voter whose data survives a loss of the majority, and
 * {@code restore}, which names a backup.
 */
public final class RecoveryRules {
  /** The field path of the restore annotation, for messages. */
  public static final String RESTORE_FIELD = "metadata.annotations." + Labels.RESTORE;

  /** The maximum length of the value of both annotations. */
  public static final int MAX_MARKER_LENGTH = 100;

  private RecoveryRules() {}

  public static void checkRecoverFromAnnotation(ValidationInput input, ValidationReport report) {
    String marker = input.annotation(Labels.RECOVER_FROM);
    var resourceNames = new ResourceNames("", input.name(), "");
    if (marker != null
        && (marker.length() > MAX_MARKER_LENGTH
            || !marker.matches("[ -~]*")
            || parseVoter(marker, resourceNames).isEmpty())) {
      report.reject(
          "metadata.annotations." + Labels.RECOVER_FROM,
          MessageValues.quote(marker) + " does not start with the name of a voter's pod",
          ("use a value such as %s-0. To recover from the same pod again, append a space"
                  + " and the current time")
              .formatted(resourceNames.cluster()));
    }
  }

  /**
   * The spec defines where backups are stored. The annotation names the backup and thereby approves
   * the restore.
   */
  public static void checkRestoreAnnotation(ValidationInput input, ValidationReport report) {
    String marker = input.annotation(Labels.RESTORE);
    if (marker != null
        && SpecValues.sortedMapOrEmpty(input.metadata().getAnnotations())
            .containsKey(Labels.RECOVER_FROM)) {
      report.reject(
          RESTORE_FIELD,
          "cannot be combined with the annotation %s".formatted(Labels.RECOVER_FROM),
          "remove the older annotation");
    }
    if (marker != null) {
      var restore = input.spec().restoreFrom();
      checkRestore(marker, restore, report);
      if (restore != null) {
        BackupStorageRules.checkTokenRecipient(
            BackupStorageRules.RESTORE_STORAGE,
            restore.storage(),
            input.defaults().storageTokenHosts(),
            report);
      }
    }
  }

  /**
   * Validates one value of the restore annotation.
   *
   * @param restore the value of {@code spec.restoreFrom}; null if it is not set
   */
  public static void checkRestore(String marker, RestoreSpec restore, ValidationReport report) {
    if (marker.length() > MAX_MARKER_LENGTH
        || !parseBackupName(marker).matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?")) {
      report.reject(
          RESTORE_FIELD,
          MessageValues.quote(marker) + " does not start with a valid backup name",
          "use a value such as nightly-20261220-0100. To restore the same backup again,"
              + " append a space and the current time");
    }
    if (restore == null) {
      report.reject(
          RESTORE_FIELD,
          "requires spec.restoreFrom.storage",
          "set that field to the location of the backup, or remove the annotation if the"
              + " restore has finished");
    } else {
      BackupStorageRules.checkRestoreStorage(restore.storage(), report);
      BackupStorageRules.checkTargetTime(restore.until(), report);
    }
  }

  /** Returns the backup name, which is the first word of the annotation value. */
  public static String parseBackupName(String marker) {
    return firstWord(marker);
  }

  /** Returns the name of the pod or the backup, without the text that makes the value unique. */
  public static String firstWord(String marker) {
    return marker.strip().split(" ", 2)[0];
  }

  /** Returns the voter whose pod name is the first word of the annotation value. */
  public static Optional<MemberId> parseVoter(String marker, ResourceNames resourceNames) {
    var pod = firstWord(marker);
    return resourceNames.firstVoterIds(Ensemble.MAX_VOTERS).stream()
        .filter(id -> resourceNames.pod(id).equals(pod))
        .findFirst();
  }
}
