package dev.quorate.ensemble.execute.apply;

import dev.quorate.model.kubernetes.FieldSets;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.StatefulSetEdit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes over field ownership, once, of an object that a different client such as a backup tool
 * created. That client owns all fields permanently, and server-side apply removes only fields that
 * no other manager owns, so the operator makes itself the only owner of its fields. Labels,
 * annotations and Service fields that the operator never set stay with the creator, because others
 * may have added them before the backup.
 */
public record FieldOwnershipTakeover(KubernetesClient client, String fieldManager) {

  /**
   * Takes over the fields if a different client created the object.
   *
   * @param before the managed fields before the apply; empty if the object did not exist
   * @param applied the response to the apply
   * @return the updated object, which must be applied again; empty if nothing was changed
   */
  public Optional<HasMetadata> takeOver(List<ManagedFieldsEntry> before, HasMetadata applied) {
    var entries = applied.getMetadata().getManagedFields();
    var creators = entries.stream().filter(FieldOwnershipTakeover::isCreator).toList();
    var ownEntry = entries.stream().filter(FieldSets::isOperatorApply).findFirst();
    if (creators.isEmpty() || ownEntry.isEmpty()) {
      return Optional.empty();
    }
    var taken = FieldSets.of(ownEntry.get());
    for (ManagedFieldsEntry entry : before) {
      taken =
          FieldSets.isOperatorApply(entry) ? FieldSets.union(taken, FieldSets.of(entry)) : taken;
    }
    for (ManagedFieldsEntry creator : creators) {
      taken = FieldSets.union(taken, fullyManagedFields(FieldSets.of(creator)));
    }
    List<ManagedFieldsEntry> owners = new ArrayList<>();
    for (ManagedFieldsEntry entry : entries) {
      if (FieldSets.isOperatorApply(entry)) {
        owners.add(FieldSets.with(entry, taken));
      } else if (creators.contains(entry)) {
        var remaining = FieldSets.difference(FieldSets.of(entry), taken);
        if (!remaining.isEmpty()) {
          owners.add(FieldSets.with(entry, remaining));
        }
      } else {
        owners.add(entry);
      }
    }
    return Optional.of(
        new VersionedMergePatch(client, fieldManager)
            .send(applied, Map.of("managedFields", owners), Map.of()));
  }

  /** Returns the fields that are derived entirely from the spec: the pod template and the data. */
  private static Map<String, Object> fullyManagedFields(Map<String, Object> fields) {
    return FieldSets.union(StatefulSetEdit.podFields(fields), FieldSets.subtree(fields, "f:data"));
  }

  /**
   * A manager that only edited the object owns just the fields that it changed. Only the creator
   * owns the cluster label, because that label never changes.
   */
  private static boolean isCreator(ManagedFieldsEntry entry) {
    return !FieldSets.isOperatorApply(entry)
        && entry.getSubresource() == null
        && !FieldSets.subtree(FieldSets.of(entry), "f:metadata", "f:labels", "f:" + Labels.CLUSTER)
            .isEmpty();
  }
}
