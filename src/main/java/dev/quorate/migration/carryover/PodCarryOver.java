package dev.quorate.migration.carryover;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the metadata and the scheduling fields of a source's pod template to {@code spec.pod}.
 * The CLI and the pravega controller both use it, and add what depends on their kind of source.
 *
 * @param notes receives what is not carried over
 */
public record PodCarryOver(PodTemplateSpec source, List<String> notes) {
  /** The fields of a pod spec that {@link #convert} carries over. */
  public static final List<String> FIELDS =
      List.of(
          "nodeSelector",
          "tolerations",
          "priorityClassName",
          "imagePullSecrets",
          "affinity",
          "topologySpreadConstraints");

  private static final Predicate<String> RESERVED_KEY =
      Pattern.compile(
              "(zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|app\\.kubernetes\\.io/(name|managed-by|component)")
          .asMatchPredicate();

  /** Keys that describe the chart or the old pods' configuration, and would be wrong on members. */
  private static final Predicate<String> OUTDATED_KEY =
      Pattern.compile(
              "(helm\\.sh/)?chart|heritage|app\\.kubernetes\\.io/version|checksum/.*|prometheus\\.io/.*")
          .asMatchPredicate();

  /** Matches the keys of labels and annotations that members never get. */
  static final Predicate<String> OMITTED_KEY = RESERVED_KEY.or(OUTDATED_KEY);

  /**
   * Returns the fields for {@code spec.pod}.
   *
   * @param identifiesSource matches further labels that members must not have
   * @param needsNoNote matches the keys that are omitted without a note
   * @param toMemberLabels adds the operator's labels to those that are carried over
   */
  public Map<String, Object> convert(
      Predicate<String> identifiesSource,
      Predicate<String> needsNoNote,
      UnaryOperator<Map<String, String>> toMemberLabels) {
    var spec = source.getSpec();
    var metadata = source.getMetadata();
    Map<String, Object> pod = new LinkedHashMap<>();
    SpecMaps.putIfNotEmpty(pod, "nodeSelector", spec.getNodeSelector());
    SpecMaps.putIfNotEmpty(pod, "tolerations", spec.getTolerations());
    Optional.ofNullable(spec.getPriorityClassName())
        .ifPresent(name -> pod.put("priorityClassName", name));
    SpecMaps.putIfNotEmpty(pod, "imagePullSecrets", spec.getImagePullSecrets());
    var labels =
        without("pod labels", metadata.getLabels(), OMITTED_KEY.or(identifiesSource), needsNoNote);
    SpecMaps.putIfNotEmpty(pod, "labels", labels);
    SpecMaps.putIfNotEmpty(
        pod,
        "annotations",
        without("pod annotations", metadata.getAnnotations(), OMITTED_KEY, needsNoNote));
    new PlacementCarryOver(metadata.getLabels(), toMemberLabels.apply(labels), spec).addTo(pod);
    return pod;
  }

  private Map<String, String> without(
      String subject,
      Map<String, String> all,
      Predicate<String> isOmitted,
      Predicate<String> needsNoNote) {
    var kept = new TreeMap<>(all);
    note(
        subject,
        kept.keySet().stream().filter(isOmitted.and(needsNoNote.negate())),
        "they describe the old pods; members have their own");
    kept.keySet().removeIf(isOmitted);
    return kept;
  }

  /** Notes that the named things are not carried over, unless there are none. */
  public void note(String subject, Stream<String> names, String reason) {
    String all = names.collect(Collectors.joining(", "));
    if (!all.isEmpty()) {
      notes.add("%s %s: %s".formatted(subject, all, reason));
    }
  }
}
