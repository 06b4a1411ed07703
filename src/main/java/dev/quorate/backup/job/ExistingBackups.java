package dev.quorate.backup.job;

import dev.quorate.backup.storage.ArchivedFileException;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DamagedFileException;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.task.BackupTask;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the stored backup of a ZookeeperBackup, and chooses the name of a new one. A resource never
 * reports or overwrites the files of an earlier resource with its name, unless it imports them.
 */
record ExistingBackups(BackupRepository repository, BackupTask task) {
  /** The order in which a restore chooses among backups with the same name. */
  private static final Comparator<StoredBackup> OLDEST_FIRST =
      Comparator.comparing(StoredBackup::zxid, Long::compareUnsigned)
          .thenComparing(StoredBackup::takenAt);

  /**
   * Returns empty if the pod must take a backup.
   *
   * @throws IOException also if there is no backup to import
   */
  Optional<StoredBackup> findOwn() throws IOException {
    if (task.resource() == null) {
      return repository.find(task.name(), task.uid());
    }
    return switch (task.resource().mode()) {
      case TAKE -> findFromEarlierPod();
      case IMPORT -> Optional.of(findImported());
      case REATTACH -> Optional.of(findReattached());
    };
  }

  /** Returns the name under which a new backup overwrites no other. */
  String freeName() throws IOException {
    try {
      return repository.find(task.name(), task.uid()).isPresent() ? distinctName() : task.name();
    } catch (DamagedFileException | ArchivedFileException _) {
      return distinctName();
    }
  }

  private String distinctName() {
    return task.name() + StoredBackup.resourceSuffix(task.resource().uid());
  }

  private Optional<StoredBackup> findFromEarlierPod() throws IOException {
    var distinct = repository.find(distinctName(), task.uid());
    if (distinct.isPresent()) {
      return distinct;
    }
    try {
      return repository.find(task.name(), task.uid()).filter(this::wasTakenForResource);
    } catch (DamagedFileException | ArchivedFileException _) {
      return Optional.empty();
    }
  }

  /** A manifest of an earlier release names no resource, so its time decides. */
  private boolean wasTakenForResource(StoredBackup backup) {
    var resourceUid = backup.backupManifest().resourceUid();
    if (resourceUid != null) {
      return resourceUid.equals(task.resource().uid());
    }
    return backup.takenAt().isAfter(task.resource().created())
        && backup.takenAt().isBefore(task.ordered());
  }

  private StoredBackup findImported() throws IOException {
    return newestOfEnsemble(listNamed())
        .orElseThrow(() ->
            new IOException(
                "spec.importExisting: the storage has no backup named %s of this ZookeeperCluster; create a new ZookeeperBackup with the name and the storage of an existing backup, or without that field to take one"
                    .formatted(task.name())));
  }

  private StoredBackup findReattached() throws IOException {
    var named = listNamed();
    var own = newestOfEnsemble(named);
    if (own.isPresent()) {
      return own.get();
    }
    if (named.stream().map(StoredBackup::uid).distinct().count() > 1) {
      throw new IOException(
          "Velero has restored this resource, and several ensembles have a backup with its name; to restore one of %s, set spec.restoreFrom.backup in a new ZookeeperCluster"
              .formatted(named.stream().map(StoredBackup::file).toList()));
    }
    return named.stream()
        .max(OLDEST_FIRST)
        .orElseThrow(() ->
            new IOException(
                "Velero has restored this resource, but the storage has no backup with its name, which may have expired; to take a backup, create a new ZookeeperBackup without Velero's labels"));
  }

  private List<StoredBackup> listNamed() throws IOException {
    var named = repository.scan(task.name() + ".").named(task.name());
    // Unlike the scan, a direct read reports a manifest that is corrupt or in a cold tier.
    return named.isEmpty() ? repository.find(task.name(), task.uid()).stream().toList() : named;
  }

  private Optional<StoredBackup> newestOfEnsemble(List<StoredBackup> backups) {
    return backups.stream().filter(backup -> backup.uid().equals(task.uid())).max(OLDEST_FIRST);
  }
}
