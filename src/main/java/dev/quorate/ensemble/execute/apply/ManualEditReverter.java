package dev.quorate.ensemble.execute.apply;

import dev.quorate.model.kubernetes.FieldSets;
import dev.quorate.model.kubernetes.StatefulSetEdit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Makes the operator the owner of what a person has added to a StatefulSet, so that the next
 * server-side apply removes it.
 */
public record ManualEditReverter(KubernetesClient client, String fieldManager) {

  /** Whether the StatefulSet has additions to remove. */
  public static boolean isNeeded(StatefulSet set) {
    return StatefulSetEdit.findAll(set).stream().anyMatch(ManualEditReverter::isToBeRemoved);
  }

  private static boolean isToBeRemoved(StatefulSetEdit edit) {
    return edit.isManual() && !edit.additions().isEmpty();
  }

  /**
   * Takes over the additions, and returns the updated StatefulSet.
   *
   * @param beforeTakeover receives the time of each edit
   */
  public HasMetadata takeOver(StatefulSet cached, Consumer<Instant> beforeTakeover) {
    // The cache has only some of the managed fields.
    var entries = client.resource(cached).require().getMetadata().getManagedFields();
    var own = entries.stream().filter(FieldSets::isOperatorApply).findFirst().orElseThrow();
    var owned = FieldSets.of(own);
    List<ManagedFieldsEntry> owners = new ArrayList<>();
    for (var entry : entries) {
      var edit = StatefulSetEdit.of(entry, own);
      if (isToBeRemoved(edit)) {
        beforeTakeover.accept(Instant.parse(entry.getTime()));
        owned = FieldSets.union(owned, edit.additions());
        owners.add(
            FieldSets.with(entry, FieldSets.difference(FieldSets.of(entry), edit.additions())));
      } else if (!entry.equals(own)) {
        owners.add(entry);
      }
    }
    owners.add(FieldSets.with(own, owned));
    return new VersionedMergePatch(client, fieldManager)
        .send(cached, Map.of("managedFields", owners), Map.of());
  }
}
