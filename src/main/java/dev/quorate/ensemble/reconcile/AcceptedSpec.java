package dev.quorate.ensemble.reconcile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.Dispensable;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.RevisionInputs;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the last spec that passed validation and the preconditions, and finds it again while an
 * edit is rejected. The record is a ConfigMap, because the status is output only (invariant I11).
 * It also has the inputs of the revisions in use, which explain restarts. It changes only with the
 * spec or the desired revision (invariant I12).
 *
 * @param cluster the resource with its current spec
 * @param stored the live ConfigMap with the name of the record
 */
record AcceptedSpec(ZookeeperCluster cluster, Optional<ConfigMap> stored) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The parts of a resource that decide neither who can connect nor which members exist. */
  private static final Pattern DISPENSABLE =
      Pattern.compile(
          Stream.concat(
                  Stream.of("metadata.annotations"),
                  dispensableFields("spec", ZookeeperClusterSpec.class))
              .map(Pattern::quote)
              .collect(Collectors.joining("|", "(", ")\\b")));

  /** The resource with the accepted spec, and the result of its validation. */
  record Found(ZookeeperCluster resource, ValidationResult.Valid valid) {}

  static AcceptedSpec of(ZookeeperCluster cluster, ResourceNames names, Observation observation) {
    return new AcceptedSpec(
        cluster,
        observation
            .objects()
            .get("ConfigMap", names.acceptedSpecConfigMap())
            .map(ConfigMap.class::cast));
  }

  /**
   * Lets a plan that applies the spec record it first, so that no object is newer than the record.
   */
  Plan recordIn(Plan plan, Ensemble ensemble) {
    if (plan.revisions().isEmpty() || !stored.stream().allMatch(this::isOwn)) {
      return plan;
    }
    var configMap =
        new ConfigMapBuilder()
            .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().acceptedSpecConfigMap()))
            .addToData(RecordKeys.SPEC_JSON, JSON.valueToTree(cluster.getSpec()).toString())
            .addToData(
                RecordKeys.REVISIONS_JSON,
                JSON.valueToTree(plan.revisions().get().inputs()).toString());
    return plan.withFirstActions(List.of(new Action.Apply(configMap.build())));
  }

  /** Returns the recorded inputs by revision. A damaged entry counts as missing. */
  Map<String, RevisionInputs> revisionInputs() {
    return read(RecordKeys.REVISIONS_JSON).stream()
        .flatMap(ObjectNode::propertyStream)
        .filter(entry ->
            entry.getValue().isObject()
                && entry.getValue().valueStream().allMatch(JsonNode::isTextual))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                entry -> JSON.convertValue(entry.getValue(), RevisionInputs.class)));
  }

  static boolean isRecordedBy(Action action) {
    return action instanceof Action.Apply(ConfigMap configMap)
        && configMap.getData().containsKey(RecordKeys.SPEC_JSON);
  }

  private boolean isOwn(ConfigMap configMap) {
    return cluster
        .getMetadata()
        .getName()
        .equals(configMap.getMetadata().getLabels().get(Labels.CLUSTER));
  }

  /**
   * Returns the recorded spec with the current annotations and {@code spec.paused}. After an
   * operator upgrade, there may be no record, and the current spec takes its place. A new release
   * may also reject the record. In both cases the rejected fields are left out, if they are
   * dispensable.
   *
   * @param violations those of the current spec
   * @return empty if there is no usable spec
   */
  Optional<Found> find(
      List<Violation> violations, Function<ZookeeperCluster, ValidationResult> validator) {
    if (cluster.getSpec() == null) {
      return Optional.empty();
    }
    var recorded = read(RecordKeys.SPEC_JSON);
    ObjectNode spec = recorded.orElseGet(() -> JSON.valueToTree(cluster.getSpec()));
    spec.remove("unreadable");
    spec.put(
        "paused",
        Boolean.TRUE.equals(cluster.getSpec().paused())
            || violations.stream().anyMatch(violation -> violation.field().equals("spec.paused")));
    var tree = JSON.createObjectNode();
    tree.set("metadata", JSON.valueToTree(cluster.getMetadata()));
    tree.set("spec", spec);
    return validateWithout(recorded.isPresent() ? List.of() : violations, tree, validator);
  }

  private Optional<ObjectNode> read(String key) {
    var json = stored.filter(this::isOwn).map(configMap -> configMap.getData().get(key)).orElse("");
    try {
      return JSON.readTree(json) instanceof ObjectNode spec ? Optional.of(spec) : Optional.empty();
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  private static Optional<Found> validateWithout(
      List<Violation> violations,
      ObjectNode tree,
      Function<ZookeeperCluster, ValidationResult> validator) {
    if (!violations.stream().allMatch(each -> DISPENSABLE.matcher(each.field()).lookingAt())) {
      return Optional.empty();
    }
    violations.forEach(violation -> remove(tree, violation.field()));
    var resource = JSON.convertValue(tree, ZookeeperCluster.class);
    return switch (validator.apply(resource)) {
      case ValidationResult.Valid valid -> Optional.of(new Found(resource, valid));
      case ValidationResult.Invalid invalid when invalid.violations().equals(violations) ->
          Optional.empty();
      case ValidationResult.Invalid invalid ->
          validateWithout(invalid.violations(), tree, validator);
    };
  }

  private static Stream<String> dispensableFields(String path, Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> type.isRecord() && !Modifier.isStatic(field.getModifiers()))
        .flatMap(field ->
            field.isAnnotationPresent(Dispensable.class)
                ? Stream.of(path + "." + field.getName())
                : dispensableFields(path + "." + field.getName(), field.getType()));
  }

  /** Removes a field, or the list that contains it. The keys in its path can contain dots. */
  private static void remove(ObjectNode parent, String path) {
    for (var key : parent.propertyStream().map(Map.Entry::getKey).toList()) {
      if (path.startsWith(key + ".") && parent.get(key) instanceof ObjectNode child) {
        remove(child, path.substring(key.length() + 1));
      } else if (path.equals(key)
          || path.startsWith(key + "[")
          || (path.startsWith(key + ".") && parent.get(key).isArray())) {
        parent.remove(key);
      }
    }
  }
}
