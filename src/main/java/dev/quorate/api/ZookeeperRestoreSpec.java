package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/**
 * The spec of a {@link ZookeeperRestore}: which subtree to restore, and to which time.
 *
 * @param unreadable the values of the wrong type; not part of the CRD
 */
@ResourcePart
@JsonDeserialize(using = ZookeeperRestoreSpec.Reader.class)
@ValidationRule(
    value = "self == oldSelf",
    message = "spec: cannot change after creation; create a new ZookeeperRestore instead")
public record ZookeeperRestoreSpec(
    @JsonPropertyDescription(
            "The ZookeeperCluster to restore into. It must be in the same namespace as this resource. With mode: Check, it need not exist, and only gives the default of storage.path.")
        @Required
        ClusterReferenceSpec clusterRef,
    @JsonPropertyDescription(
            "Path of the top znode of the subtree, for example /shop/orders. The paths / and /zookeeper cannot be restored. Required unless mode is Check.")
        @Size(min = 1, max = 1024)
        String path,
    @JsonPropertyDescription(
            "Target time, with a time zone, for example 2026-12-20T09:14:00Z. The transaction log archive must cover the period from this time to the present. Required unless mode is Check.")
        @Size(min = 1, max = 40)
        String until,
    @JsonPropertyDescription(
            "Missing creates the znodes that are missing. Replace takes a backup, and then also resets changed znodes and deletes newer ones. Report only writes the changes since the target time to the log of the pod. Check regularly tests that the newest data in the storage can be restored, and needs no ensemble. Default: Missing.")
        RestoreMode mode,
    @JsonPropertyDescription(
            "If true, the status shows what the restore would do, and no znode is changed. Default: false.")
        Boolean dryRun,
    @JsonPropertyDescription(
            "Location of the transaction log archive. Copy spec.storage from the ZookeeperBackupSchedule that has continuous: true.")
        @Required
        BackupStorageSpec storage,
    @JsonPropertyDescription("Settings for mode: Check. If unset, their defaults apply.")
        RestoreCheckSpec check,
    List<String> unreadable) {

  /** Omits and reports values of the wrong type. */
  static final class Reader extends SpecReader<ZookeeperRestoreSpec> {
    Reader() {
      super(ZookeeperRestoreSpec.class, ZookeeperRestoreSpec::withUnreadable);
    }
  }

  private ZookeeperRestoreSpec withUnreadable(List<String> values) {
    return new ZookeeperRestoreSpec(
        clusterRef, path, until, mode, dryRun, storage, check, List.copyOf(values));
  }
}
