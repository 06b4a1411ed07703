package dev.quorate.execute;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.Cost;
import dev.quorate.desired.DesiredResources;
import dev.quorate.desired.config.Scripts;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.Labels;
import dev.quorate.testing.Backup;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.FieldCases;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.zjsonpatch.JsonDiff;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The objects on the API server after a field was set, changed, changed back and removed: what a
 * writer of fields gives up has to go, and so has its claim on them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FieldReturnTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> OF_THE_SERVER =
      Set.of("uid", "resourceVersion", "generation", "creationTimestamp");

  /** What was applied last, and what came of it: the same once more would change nothing. */
  private final Map<String, Applied> last = new HashMap<>();

  /** Objects that have changed since they were made. */
  private final Set<String> changed = new HashSet<>();

  private record Applied(HasMetadata object, JsonNode stored) {}

  private ApiServer server;
  private KubernetesClient client;
  private ResourceApplier applier;

  @BeforeAll
  void start() {
    server = ApiServer.start();
    client = server.client();
    applier = new ResourceApplier(Labels.MANAGER);
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  /**
   * Claim templates and an adoption cannot change, what only the operator reads changes no object,
   * and certificates are random.
   */
  static Stream<FieldCase> applied() {
    return FieldCases.all()
        .filter(field -> !field.isInCertificate() && !field.field().path().startsWith("adopt."))
        .filter(field -> Set.of(Cost.LIVE, Cost.ROLLING_RESTART).contains(field.cost()));
  }

  @ParameterizedTest
  @MethodSource("applied")
  void leavesNothingBehind(FieldCase field) {
    var never = apply(field.neverSet());
    var set = apply(field.with(field.from()));
    var changed = apply(field.with(field.to()));

    assertThat(JsonDiff.asJson(set, changed)).isNotEmpty();
    assertThat(JsonDiff.asJson(set, apply(field.with(field.from())))).isEmpty();
    assertThat(JsonDiff.asJson(never, apply(field.removed()))).isEmpty();
    assertThat(JsonDiff.asJson(never, fresh(field.neverSet()))).isEmpty();
  }

  /** A backup tool owns every field of what it has made. */
  @ParameterizedTest
  @MethodSource("oneOfEachObject")
  void leavesNothingBehindWhereAnotherClientMadeTheObjects(FieldCase field) {
    var never = fresh(field.neverSet());
    var set = restore(field.with(field.from()));

    assertThat(JsonDiff.asJson(unowned(set), unowned(apply(field.with(field.from()))))).isEmpty();
    assertThat(JsonDiff.asJson(unowned(never), unowned(apply(field.removed())))).isEmpty();
  }

  static Stream<FieldCase> oneOfEachObject() {
    var paths = Set.of("pod.annotations", "clientService.annotations", "config");
    return applied().filter(field -> paths.contains(field.field().path()));
  }

  /** As releases that took nothing over have left it. */
  @ParameterizedTest
  @MethodSource("oneOfEachObject")
  void leavesNothingBehindWhereItWasOnlyAppliedSince(FieldCase field) {
    var never = fresh(field.neverSet());

    restore(field.with(field.from()));
    desired(field.with(field.from()))
        .forEach(object ->
            client
                .resource(object)
                .fieldManager(Labels.MANAGER)
                .forceConflicts()
                .serverSideApply());
    assertThat(JsonDiff.asJson(unowned(never), unowned(apply(field.removed())))).isEmpty();
  }

  /**
   * Deletes the objects and creates them with what they had, but without owners of fields.
   *
   * @return what they had
   */
  private ObjectNode restore(ObjectNode cluster) {
    var saved = fresh(cluster);
    for (var object : desired(cluster)) {
      var copy = client.resource(object).get();
      client.resource(object).delete();
      client.resource(Backup.restorable(copy)).create();
    }
    last.clear();
    return saved;
  }

  private static JsonNode unowned(ObjectNode objects) {
    var copy = objects.deepCopy();
    copy.forEach(object -> ((ObjectNode) object.path("metadata")).remove("managedFields"));
    return copy;
  }

  /** The objects as they are when nothing was there before. */
  private ObjectNode fresh(ObjectNode cluster) {
    for (var object : desired(cluster)) {
      if (changed.remove(name(object))) {
        client.resource(object).delete();
        last.remove(name(object));
      }
    }
    return apply(cluster);
  }

  private ObjectNode apply(ObjectNode cluster) {
    var stored = JSON.createObjectNode();
    for (var object : desired(cluster)) {
      String name = name(object);
      if (!last.containsKey(name) || !last.get(name).object().equals(object)) {
        Optional<HasMetadata> live = Optional.ofNullable(client.resource(object).get());
        applier.apply(object, live, client, (_, _) -> false);
        last.put(name, new Applied(object, settled(client.resource(object).get())));
        changed.add(name);
      }
      stored.set(name, last.get(name).stored());
    }
    return stored;
  }

  private static String name(HasMetadata object) {
    return object.getKind() + " " + object.getMetadata().getName();
  }

  private static JsonNode settled(HasMetadata object) {
    ObjectNode tree = JSON.valueToTree(object);
    if (object instanceof Service) {
      // Allocated once per Service; "None" is not.
      tree.withObject("/spec").remove(Set.of("clusterIPs"));
      tree.withObject("/spec").put("clusterIP", tree.at("/spec/clusterIP").asText().equals("None"));
    }
    var metadata = tree.withObject("/metadata");
    metadata.remove(OF_THE_SERVER);
    metadata.path("managedFields").forEach(entry -> ((ObjectNode) entry).remove("time"));
    if (tree.at("/spec/type").asText().equals("LoadBalancer")) {
      tree.at("/spec/ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
    }
    return tree;
  }

  /** Without the Services of single voters, in which no field of the specification shows. */
  private static List<HasMetadata> desired(ObjectNode cluster) {
    ((ObjectNode) cluster.path("metadata")).put("namespace", "default");
    var ensemble = FieldCase.ensemble(cluster);
    var desired = DesiredResources.of(ensemble, Topologies.formed(ensemble), Scripts.shipped());
    return desired.inApplyOrder().stream().filter(o -> !desired.ofVoters().contains(o)).toList();
  }
}
