package dev.quorate.ensemble.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rendered objects of a cluster in steady state. Tests use it to compare the objects before and
 * after a spec change.
 */
record RenderedCluster(Topology topology, DesiredResources desired) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static RenderedCluster of(ObjectNode cluster) {
    var ensemble = FieldCase.toEnsemble(cluster);
    return of(ensemble, Topologies.formed(ensemble));
  }

  private static RenderedCluster of(Ensemble ensemble, Topology topology) {
    return new RenderedCluster(
        topology, Renderings.of(ensemble, topology, DesiredResourcesCase.SCRIPTS));
  }

  /** Renders a changed resource with the same topology, as before any member was changed. */
  RenderedCluster withChangedSpec(ObjectNode cluster) {
    var changed = FieldCase.toEnsemble(cluster);
    // The SASL settings and memberTls reach the pods only through the stages in the topology.
    var next = Topologies.formed(changed);
    return of(
        changed,
        next.auth().equals(topology.auth()) && next.tls() == topology.tls() ? topology : next);
  }

  Optional<String> revision(Role role) {
    return role == Role.VOTER
        ? Optional.of(desired.revisions().voters())
        : desired.revisions().observers();
  }

  String toJson() {
    return Serialization.asJson(desired.inApplyOrder());
  }

  /** Returns the kind and name of each object that differs or exists on only one side. */
  Set<String> differencesTo(RenderedCluster other) {
    var ownObjects = objects();
    var otherObjects = other.objects();
    var names = new TreeSet<>(ownObjects.keySet());
    names.addAll(otherObjects.keySet());
    names.removeIf(name -> Objects.equals(ownObjects.get(name), otherObjects.get(name)));
    return names;
  }

  /** Returns the part of every StatefulSet at a JSON pointer. */
  List<JsonNode> statefulSets(String pointer) {
    return statefulSets().map(set -> set.requiredAt(pointer)).toList();
  }

  /** Returns every StatefulSet without the part at a JSON pointer. */
  List<JsonNode> statefulSetsWithout(String pointer) {
    int slash = pointer.lastIndexOf('/');
    return statefulSets()
        .map(set -> {
          ((ObjectNode) set.requiredAt(pointer.substring(0, slash)))
              .remove(pointer.substring(slash + 1));
          return set;
        })
        .toList();
  }

  private Stream<JsonNode> statefulSets() {
    return objects().values().stream()
        .filter(object -> object.path("kind").asText().equals("StatefulSet"));
  }

  /**
   * Returns the objects by kind and name. The content hash is removed from the name of the
   * configuration ConfigMap.
   */
  private SortedMap<String, JsonNode> objects() {
    var objects = new TreeMap<String, JsonNode>();
    for (HasMetadata object : desired.inApplyOrder()) {
      String name = object.getMetadata().getName().replaceFirst("-config-.*", "-config");
      objects.put(object.getKind() + " " + name, JSON.valueToTree(object));
    }
    return objects;
  }
}
