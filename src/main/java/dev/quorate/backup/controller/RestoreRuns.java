package dev.quorate.backup.controller;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the ZookeeperRestores of a namespace that write znodes, so that none runs a second time
 * when Git or a backup tool recreates it (invariant I14). The record is a ConfigMap without an
 * owner, because it must outlive the resources. An annotation would not be in a manifest from Git.
 */
record RestoreRuns(ObjectWriter writer, BackupEnsembleLookup ensembles) {
  private static final int MAX_RUNS = 100;

  /**
   * One restore, stored as JSON.
   *
   * @param uid the UID of the resource that may run it
   * @param activeAt when the resource was created, or when its pod was last seen running
   * @param outcome null until the restore has ended
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Run(String name, String uid, Instant activeAt, Outcome outcome) {
    static Run of(ZookeeperRestore restore) {
      return new Run(
          OwnedPods.name(restore),
          restore.getMetadata().getUid(),
          OwnedPods.creationTime(restore),
          null);
    }

    boolean isOf(ZookeeperRestore restore) {
      return restore.getMetadata().getUid().equals(uid);
    }

    /** Returns empty if the resource may still run. A recreated resource never may. */
    Optional<Outcome> findOutcomeFor(ZookeeperRestore restore) {
      if (isOf(restore)) {
        return Optional.ofNullable(outcome);
      }
      var remedy = "this copy has written nothing. To run the restore again, give it a new name";
      return Optional.of(
          outcome == null
              ? Outcome.failure(
                  "a ZookeeperRestore with this name and spec was deleted before it finished; "
                      + remedy)
              : outcome.withNote(
                  "that was an earlier ZookeeperRestore with this name and spec, and " + remedy));
    }

    Run withActivity(Instant time) {
      return new Run(name, uid, time, outcome);
    }

    Run withOutcome(Outcome end) {
      return new Run(name, uid, activeAt, end);
    }
  }

  /**
   * How a restore has ended.
   *
   * @param pod the pod that has reported the result; null if there is none
   * @param backup the backup of the previous data; null if there is none
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Outcome(SubtreeResult result, String pod, String backup) {
    static Outcome failure(String message) {
      return new Outcome(SubtreeResult.of(false, message), null, null);
    }

    Outcome withNote(String note) {
      return new Outcome(result.withMessage(result.message() + "; " + note), null, backup);
    }
  }

  /** Returns the run of a resource with the same name and spec. Reads without a cache. */
  Optional<Run> find(ZookeeperRestore restore) {
    return Optional.ofNullable(read(restore).get(key(restore))).flatMap(RestoreRuns::parse);
  }

  /** Patches single keys, because restores are reconciled in parallel. */
  void save(ZookeeperRestore restore, Run run) {
    var existing = read(restore);
    if (existing.isEmpty()) {
      create(emptyConfigMap(restore), restore);
    }
    var data = new HashMap<String, String>();
    existing.entrySet().stream()
        .flatMap(entry ->
            parse(entry.getValue()).map(old -> Map.entry(entry.getKey(), old.activeAt())).stream())
        .sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
        .skip(MAX_RUNS - 1)
        .forEach(oldest -> data.put(oldest.getKey(), null));
    data.put(key(restore), TaskJson.write(run));
    writer.mergePatch(emptyConfigMap(restore), MergePatch.of("data", data));
  }

  /** Creates an object that a restore needs, with the common metadata of its ensemble. */
  void create(HasMetadata object, ZookeeperRestore restore) {
    var common = ensembles.commonMetadata(restore, restore.getSpec().clusterRef());
    object.setMetadata(common.addTo(object.getMetadata()));
    writer.createIfAbsent(object);
  }

  private Map<String, String> read(ZookeeperRestore restore) {
    var configMap = writer.client().resource(emptyConfigMap(restore)).get();
    return configMap == null || configMap.getData() == null ? Map.of() : configMap.getData();
  }

  private static Optional<Run> parse(String json) {
    try {
      return Optional.of(TaskJson.read(json, Run.class)).filter(run -> run.activeAt() != null);
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  private static ConfigMap emptyConfigMap(ZookeeperRestore restore) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace(restore.getMetadata().getNamespace())
        .withName(RecordKeys.QUORATE_SUBTREE_RESTORES)
        .addToLabels(Labels.MANAGED_BY, Labels.MANAGER)
        .endMetadata()
        .build();
  }

  /** The storage is left out, so that a restored copy with other credentials is recognized too. */
  private static String key(ZookeeperRestore restore) {
    var spec = restore.getSpec();
    return Fingerprint.of(
        List.of(
            OwnedPods.name(restore),
            spec.clusterRef().name(),
            String.valueOf(spec.path()),
            String.valueOf(spec.until()),
            spec.mode() == RestoreMode.REPLACE));
  }
}
