package dev.quorate.backup.controller;

import dev.quorate.api.BackupStorageSpec;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.SpecTypeErrors;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Validates what ZookeeperBackup and ZookeeperBackupSchedule specs have in common: the types of
 * their values and {@code spec.storage}.
 *
 * @param tokenHosts the hosts besides the vendors' that may get the token of a workload identity
 */
record BackupSpecValidator(Set<String> tokenHosts) {
  /**
   * Returns an InvalidSpec condition if there is a violation.
   *
   * @param typeErrors the values that have the wrong type; null if there are none
   */
  Optional<ConditionValue> validate(List<String> typeErrors, BackupStorageSpec storage) {
    return SpecTypeErrors.toCondition(typeErrors).or(() -> validateStorage(storage));
  }

  private Optional<ConditionValue> validateStorage(BackupStorageSpec storage) {
    var report = new ValidationReport();
    BackupStorageRules.check("spec.storage", storage, report);
    BackupStorageRules.checkTokenRecipient("spec.storage", storage, tokenHosts, report);
    var messages = report.violations().stream().map(violation -> violation.message()).toList();
    return report.hasViolations()
        ? Optional.of(ConditionValue.invalidSpec(String.join("; ", messages)))
        : Optional.empty();
  }
}
