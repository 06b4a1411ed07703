package dev.quorate.mistakes;

import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes an object that the operator maintains. The object must return, or the status must name
 * it.
 *
 * @param object the kind and the name, without the hash of a revision or the suffix of a
 *     replacement pod
 * @param isUnwatched see the table's header
 * @param waits see the table's header
 */
record DeletionCheck(Situation situation, String object, boolean isUnwatched, List<String> waits) {

  private static final String HASH = "(?<=-config)-\\w{10}";

  /** Returns the kind and the name of an object, as the table has them. */
  static String nameOf(HasMetadata object) {
    String kind = object instanceof PersistentVolumeClaim ? "PVC" : object.getKind();
    return kind
        + " "
        + object.getMetadata().getName().replaceFirst("(%s|-r\\d+)$".formatted(HASH), "");
  }

  void run() {
    Eventually.holds(object + " exists", () -> !find().isEmpty() || saysThatItWaits());
    var deleted = find();
    if (deleted.isEmpty()) {
      return;
    }
    var uids = deleted.stream().map(copy -> copy.getMetadata().getUid()).toList();
    deleted.forEach(copy -> situation.sandbox().client().resource(copy).delete());

    if (isUnwatched) {
      situation.subject().triggerReconciliation();
    }

    boolean isPvc = deleted.getFirst() instanceof PersistentVolumeClaim;
    var name =
        Pattern.compile(
            "%s(%s)?(?![-\\w])".formatted(object, HASH)
                + (isUnwatched ? "|" + State.PAUSED.report() : "")
                + (isPvc ? "|VolumeTerminating" : ""));
    Eventually.holds(
        object + " has returned, or the status names it",
        () ->
            find().stream().anyMatch(current -> !uids.contains(current.getMetadata().getUid()))
                || name.matcher(situation.subject().status()).find()
                || saysThatItWaits(),
        situation.subject()::status);
    if (isPvc) {
      // The member gets a new PVC only with a new pod.
      situation.sandbox().client().pods().withName(object.replace("PVC data-", "")).delete();
    } else if (!(deleted.getFirst() instanceof Pod)) {
      Eventually.passes(() -> restoreIfMissing(deleted));
    }
  }

  private boolean saysThatItWaits() {
    return waits.stream().anyMatch(situation.subject().status()::contains);
  }

  /** Acts as a user with a backup, so that the next check has only one missing object. */
  private void restoreIfMissing(List<HasMetadata> copies) {
    if (find().isEmpty()) {
      for (var copy : copies) {
        copy.getMetadata().setUid(null);
        copy.getMetadata().setResourceVersion(null);
        situation.sandbox().client().resource(copy).create();
      }
    }
  }

  private List<HasMetadata> find() {
    return Stream.concat(situation.sandbox().managedObjects(), situation.sandbox().jobPods())
        .filter(o -> nameOf(o).equals(object))
        .toList();
  }
}
