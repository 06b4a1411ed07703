package dev.quorate.scenario;

import dev.quorate.ensemble.observe.ClusterObjectReader;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A comparable description of all objects in a namespace, regardless of their owner. It omits what
 * differs between runs: fields that the API server and controllers fill in, secret values, and
 * configuration versions.
 */
public final class EndState {
  private static final List<String> CONTENT_FIELDS = List.of("spec", "data", "immutable", "type");
  private static final List<String> GENERATED_FIELDS =
      List.of("volumeName", "clusterIP", "clusterIPs", "nodeName", RecordKeys.CLUSTER_UID);

  /** The paths at which an ensemble records what has happened to it. */
  private static final Pattern PAST =
      Pattern.compile(
          ".*/(history|restore|repair|restart-at|revision|bootstrap|hostAliases|spread-[a-z-]+)");

  /** The objects that the operator keeps after TLS, SASL or observers are disabled. */
  private static final Pattern KEPT_OBJECTS =
      Pattern.compile("/Secret/[^/]+|/StatefulSet/zk-observer|/Service/zk-observer-client");

  private EndState() {}

  /** Returns the descriptions by kind and name. */
  public static SortedMap<String, Object> of(KubernetesClient client, String namespace) {
    SortedMap<String, Object> objects = new TreeMap<>();
    for (var type : ClusterObjectReader.TYPES) {
      for (var object : client.resources(type).inNamespace(namespace).list().getItems()) {
        objects.put(
            object.getKind() + "/" + object.getMetadata().getName(), describe(client, object));
      }
    }
    return objects;
  }

  /**
   * Like {@link #of} for the ensemble {@code zk}, without what records its past: the requests that
   * have run, the history of its data, and the PVCs and Services of members that have left.
   */
  public static SortedMap<String, Object> ofEnsemble(KubernetesClient client, List<String> pods) {
    var objects = of(client, client.getNamespace());
    objects.remove("ConfigMap/zk-requests");
    objects.remove("ConfigMap/zk-accepted-spec");
    objects
        .keySet()
        .removeIf(key ->
            key.matches("(PersistentVolumeClaim/|Service/zk-member-).*")
                && pods.stream().noneMatch(key.replace("member-", "")::endsWith));
    return objects;
  }

  /** Lists the paths at which two descriptions differ, each with both values. */
  public static List<String> differences(Object expected, Object actual) {
    return differences("", expected, actual).toList();
  }

  private static Stream<String> differences(String path, Object expected, Object actual) {
    if (expected instanceof Map<?, ?> one && actual instanceof Map<?, ?> other) {
      return Stream.concat(one.keySet().stream(), other.keySet().stream())
          .distinct()
          .flatMap(key -> differences(path + "/" + key, one.get(key), other.get(key)));
    }
    if (expected instanceof Set<?> one && actual instanceof Set<?> other) {
      return Stream.concat(one.stream(), other.stream())
          .filter(key -> one.contains(key) != other.contains(key))
          .flatMap(key -> differences(path + "/" + key, one.contains(key), other.contains(key)));
    }
    boolean isKept = expected == null && KEPT_OBJECTS.matcher(path).matches();
    return Objects.equals(expected, actual) || isKept || PAST.matcher(path).matches()
        ? Stream.empty()
        : Stream.of("%s: expected %s, but was %s".formatted(path, expected, actual));
  }

  private static Object describe(KubernetesClient client, HasMetadata object) {
    var meta = object.getMetadata();
    SortedMap<String, Object> description = new TreeMap<>();
    description.put("labels", sorted(meta.getLabels()));
    var annotations = sorted(meta.getAnnotations());
    // These depend only on how quickly a member starts and is observed.
    annotations.keySet().removeAll(Set.of(Labels.JOINED_POD, Labels.START_AWAITED));
    description.put("annotations", annotations.keySet());
    description.put(
        "owners", meta.getOwnerReferences().stream().map(OwnerReference::getName).toList());
    description.put("content", content(client, object));
    return description;
  }

  private static SortedMap<String, String> sorted(Map<String, String> map) {
    SortedMap<String, String> sorted = new TreeMap<>(map == null ? Map.of() : map);
    // Drop labels such as the pod revision, which the StatefulSet controller sets.
    sorted.keySet().removeIf(key -> !key.startsWith("app.") && !key.startsWith(Labels.GROUP));
    return sorted;
  }

  private static Object content(KubernetesClient client, HasMetadata object) {
    return switch (object) {
      case Pod _ -> "as its StatefulSet's template has it";
      case Secret secret -> new TreeMap<>(secret.getData()).keySet();
      default -> withoutGeneratedFields(client, object);
    };
  }

  private static Object withoutGeneratedFields(KubernetesClient client, HasMetadata object) {
    var generic =
        client
            .getKubernetesSerialization()
            .convertValue(withoutPvcOrigin(object), GenericKubernetesResource.class);
    SortedMap<String, Object> content = new TreeMap<>();
    for (var key : CONTENT_FIELDS) {
      var value = generic.getAdditionalProperties().get(key);
      if (value instanceof Map<?, ?> map) {
        var kept = new TreeMap<String, Object>();
        map.forEach((name, part) -> kept.put(Objects.toString(name), part));
        kept.keySet().removeAll(GENERATED_FIELDS);
        content.put(key, kept);
      } else if (value != null) {
        content.put(key, value);
      }
    }
    return content;
  }

  /** The origin names the UID of the resource, and the size with which a template was created. */
  private static HasMetadata withoutPvcOrigin(HasMetadata object) {
    if (!(object instanceof StatefulSet set)) {
      return object;
    }
    var copy = new StatefulSetBuilder(set).build();
    copy.getSpec()
        .getVolumeClaimTemplates()
        .forEach(template -> template.getMetadata().getAnnotations().remove(Labels.CREATED_FOR));
    return copy;
  }
}
