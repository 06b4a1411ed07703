package dev.quorate.model.spec;

import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings of a PVC that can change while its pod runs. Others also add labels and annotations
 * to a PVC, so the annotation {@link Labels#SETTINGS} records which ones come from the spec.
 *
 * @param attributesClass the name of the VolumeAttributesClass
 */
public record PvcSettings(
    Map<String, String> labels, Map<String, String> annotations, Optional<String> attributesClass) {
  public static final PvcSettings NONE = new PvcSettings(Map.of(), Map.of(), Optional.empty());

  private static final String LABEL = "label:";
  private static final String ANNOTATION = "annotation:";
  private static final String CLASS = "class:";

  public PvcSettings {
    labels = Map.copyOf(labels);
    annotations = Map.copyOf(annotations);
  }

  /**
   * Reads the recorded settings of a PVC or a PVC template. The class comes from the record,
   * because an API server without VolumeAttributesClasses drops the field. The records of earlier
   * releases also list the origin, which is no setting.
   */
  public static PvcSettings of(PersistentVolumeClaim pvc) {
    var metadata = pvc.getMetadata();
    String record = metadata.getAnnotations().getOrDefault(Labels.SETTINGS, "");
    return new PvcSettings(
        select(metadata.getLabels(), entries(record, LABEL)),
        select(
            metadata.getAnnotations(),
            entries(record, ANNOTATION).stream()
                .filter(key -> !key.equals(Labels.CREATED_FOR))
                .toList()),
        entries(record, CLASS).stream().findFirst());
  }

  /** Returns the annotations together with the record of these settings. */
  public Map<String, String> annotationsWithRecord() {
    var all = new TreeMap<>(annotations);
    var record = new TreeSet<String>();
    labels.keySet().forEach(key -> record.add(LABEL + key));
    annotations.keySet().forEach(key -> record.add(ANNOTATION + key));
    attributesClass.ifPresent(name -> record.add(CLASS + name));
    if (!record.isEmpty()) {
      all.put(Labels.SETTINGS, String.join(",", record));
    }
    return all;
  }

  private static Collection<String> entries(String record, String prefix) {
    return Stream.of(record.split(","))
        .filter(entry -> entry.startsWith(prefix))
        .map(entry -> entry.substring(prefix.length()))
        .toList();
  }

  private static Map<String, String> select(Map<String, String> all, Collection<String> keys) {
    var selected = new TreeMap<>(all);
    selected.keySet().retainAll(keys);
    return selected;
  }
}
