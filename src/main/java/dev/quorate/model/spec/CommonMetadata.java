package dev.quorate.model.spec;

import dev.quorate.api.CommonMetadataSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels and annotations that every object of an ensemble gets from {@code
 * spec.commonMetadata}. Others also add labels and annotations, so the annotation {@link
 * Labels#COMMON_METADATA} records which ones come from the spec.
 */
public record CommonMetadata(
    SortedMap<String, String> labels, SortedMap<String, String> annotations) {
  public static final CommonMetadata NONE = new CommonMetadata(new TreeMap<>(), new TreeMap<>());

  private static final String LABEL = "label:";
  private static final String ANNOTATION = "annotation:";

  public CommonMetadata {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
  }

  /** Reads the spec of a resource, which may be null and need not be valid. */
  public static CommonMetadata ofResource(ZookeeperCluster cluster) {
    return cluster == null || cluster.getSpec() == null
        ? NONE
        : of(cluster.getSpec().commonMetadata());
  }

  /** Reads the section of a spec, which may be null. */
  public static CommonMetadata of(CommonMetadataSpec spec) {
    return spec == null
        ? NONE
        : new CommonMetadata(copyOf(spec.labels()), copyOf(spec.annotations()));
  }

  /** Returns the labels and annotations that an object has from the spec. */
  public static CommonMetadata recordedOn(ObjectMeta metadata) {
    String record =
        metadata.getAnnotations() == null
            ? null
            : metadata.getAnnotations().get(Labels.COMMON_METADATA);
    if (record == null) {
      return NONE;
    }
    var entries = List.of(record.split(","));
    var labels = copyOf(metadata.getLabels());
    labels.keySet().removeIf(key -> !entries.contains(LABEL + key));
    var annotations = copyOf(metadata.getAnnotations());
    annotations.keySet().removeIf(key -> !entries.contains(ANNOTATION + key));
    return new CommonMetadata(labels, annotations);
  }

  /** Returns a copy of the metadata with these entries and their record. Its own values win. */
  public ObjectMeta addTo(ObjectMeta metadata) {
    return equals(NONE)
        ? metadata
        : metadata
            .edit()
            .withLabels(labelsWith(metadata.getLabels()))
            .withAnnotations(merge(annotationsWithRecord(), metadata.getAnnotations()))
            .build();
  }

  /** Returns these labels together with more specific ones, which win and may be null. */
  public SortedMap<String, String> labelsWith(Map<String, String> specific) {
    return merge(labels, specific);
  }

  /** Returns these annotations together with more specific ones, which win and may be null. */
  public SortedMap<String, String> annotationsWith(Map<String, String> specific) {
    return merge(annotations, specific);
  }

  /** Returns the annotations together with the record of all keys. */
  public SortedMap<String, String> annotationsWithRecord() {
    String record =
        Stream.concat(
                labels.keySet().stream().map(LABEL::concat),
                annotations.keySet().stream().map(ANNOTATION::concat))
            .collect(Collectors.joining(","));
    return annotationsWith(record.isEmpty() ? Map.of() : Map.of(Labels.COMMON_METADATA, record));
  }

  private static SortedMap<String, String> merge(
      Map<String, String> common, Map<String, String> specific) {
    var all = new TreeMap<>(common);
    all.putAll(copyOf(specific));
    return all;
  }

  private static SortedMap<String, String> copyOf(Map<String, String> entries) {
    return entries == null ? new TreeMap<>() : new TreeMap<>(entries);
  }
}
