package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.Cost;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.FieldCases;
import dev.quorate.testing.KubernetesBackupTool;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.zjsonpatch.JsonDiff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the objects on the API server after a spec field was set, changed, changed back and
 * removed. A value that the operator no longer applies must disappear, along with its entry in
 * managedFields.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FieldRevertTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> SERVER_GENERATED_FIELDS =
      Set.of("uid", "resourceVersion", "generation", "creationTimestamp");

  /**
   * The last applied object and its stored result. Applying the same object again would change
   * nothing.
   */
  private final Map<String, Applied> lastApplied = new HashMap<>();

  /** The objects that have changed since they were created. */
  private final Set<String> changed = new HashSet<>();

  /** The objects that the current test has recreated with a different field manager. */
  private final List<HasMetadata> restored = new ArrayList<>();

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

  @AfterEach
  void deleteRestoredObjects() {
    for (var object : restored) {
      client.resource(object).delete();
      lastApplied.remove(name(object));
      changed.remove(name(object));
    }
    restored.clear();
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  /**
   * Excludes PVC templates and adoption settings, which are immutable, fields that only the
   * operator reads, which change no object, certificates, which are random, and the owners of PVCs,
   * which {@code PvcRetentionTest} covers.
   */
  static Stream<FieldCase> appliedFields() {
    return FieldCases.all()
        .filter(field -> !field.affectsCertificate() && !field.field().path().startsWith("adopt."))
        .filter(field -> !field.affectsPvcOwners())
        // It also changes the PVC templates.
        .filter(field -> !field.field().path().startsWith("commonMetadata."))
        .filter(field -> Set.of(Cost.LIVE, Cost.ROLLING_RESTART).contains(field.cost()));
  }

  @ParameterizedTest
  @MethodSource("appliedFields")
  void revertedOrRemovedFieldLeavesNoTrace(FieldCase field) {
    var neverSet = apply(field.withFieldNeverSet());
    var set = apply(field.withValue(field.from()));
    var changed = apply(field.withValue(field.to()));

    assertThat(JsonDiff.asJson(set, changed)).isNotEmpty();
    assertThat(JsonDiff.asJson(set, apply(field.withValue(field.from())))).isEmpty();
    assertThat(JsonDiff.asJson(neverSet, apply(field.withFieldRemoved()))).isEmpty();
    assertThat(JsonDiff.asJson(neverSet, applyFromScratch(field.withFieldNeverSet()))).isEmpty();
  }

  /** A backup tool owns every field of the objects that it creates. */
  @ParameterizedTest
  @MethodSource("oneOfEachObject")
  void removedFieldLeavesNoTraceOnObjectsRestoredByABackupTool(FieldCase field) {
    var neverSet = applyFromScratch(field.withFieldNeverSet());
    var set = recreateLikeABackupTool(field.withValue(field.from()));

    assertThat(
            JsonDiff.asJson(
                withoutManagedFields(set),
                withoutManagedFields(apply(field.withValue(field.from())))))
        .isEmpty();
    assertThat(
            JsonDiff.asJson(
                withoutManagedFields(neverSet),
                withoutManagedFields(apply(field.withFieldRemoved()))))
        .isEmpty();
  }

  static Stream<FieldCase> oneOfEachObject() {
    var paths = Set.of("pod.annotations", "clientService.annotations", "config");
    return appliedFields().filter(field -> paths.contains(field.field().path()));
  }

  /** This is the state left by releases that did not take over field ownership. */
  @ParameterizedTest
  @MethodSource("oneOfEachObject")
  void removedFieldLeavesNoTraceOnRestoredObjectsAppliedWithoutTakeover(FieldCase field) {
    var neverSet = applyFromScratch(field.withFieldNeverSet());

    recreateLikeABackupTool(field.withValue(field.from()));
    desired(field.withValue(field.from()))
        .forEach(object ->
            client
                .resource(object)
                .fieldManager(Labels.MANAGER)
                .forceConflicts()
                .serverSideApply());
    assertThat(
            JsonDiff.asJson(
                withoutManagedFields(neverSet),
                withoutManagedFields(apply(field.withFieldRemoved()))))
        .isEmpty();
  }

  /**
   * Deletes the objects and recreates them with the same content but without managedFields.
   *
   * @return the objects before the deletion
   */
  private ObjectNode recreateLikeABackupTool(ObjectNode cluster) {
    var saved = applyFromScratch(cluster);
    for (var object : desired(cluster)) {
      var copy = client.resource(object).get();
      client.resource(object).delete();
      client.resource(KubernetesBackupTool.prepareForRestore(copy)).create();
      restored.add(object);
    }
    lastApplied.clear();
    return saved;
  }

  private static JsonNode withoutManagedFields(ObjectNode objects) {
    var copy = objects.deepCopy();
    copy.forEach(object -> ((ObjectNode) object.path("metadata")).remove("managedFields"));
    return copy;
  }

  /** Returns the objects as they are when they are created for the first time. */
  private ObjectNode applyFromScratch(ObjectNode cluster) {
    for (var object : desired(cluster)) {
      if (changed.remove(name(object))) {
        client.resource(object).delete();
        lastApplied.remove(name(object));
      }
    }
    return apply(cluster);
  }

  private ObjectNode apply(ObjectNode cluster) {
    var stored = JSON.createObjectNode();
    for (var object : desired(cluster)) {
      String name = name(object);
      if (!lastApplied.containsKey(name) || !lastApplied.get(name).object().equals(object)) {
        Optional<HasMetadata> live = Optional.ofNullable(client.resource(object).get());
        applier.apply(object, live, client, (_, _) -> false);
        lastApplied.put(name, new Applied(object, normalized(client.resource(object).get())));
        changed.add(name);
      }
      stored.set(name, lastApplied.get(name).stored());
    }
    return stored;
  }

  private static String name(HasMetadata object) {
    return object.getKind() + " " + object.getMetadata().getName();
  }

  private static JsonNode normalized(HasMetadata object) {
    ObjectNode tree = JSON.valueToTree(object);
    if (object instanceof Service) {
      // The cluster IP differs for each Service, so keep only whether it is "None".
      tree.withObject("/spec").remove(Set.of("clusterIPs"));
      tree.withObject("/spec").put("clusterIP", tree.at("/spec/clusterIP").asText().equals("None"));
    }
    var metadata = tree.withObject("/metadata");
    metadata.remove(SERVER_GENERATED_FIELDS);
    metadata.path("managedFields").forEach(entry -> ((ObjectNode) entry).remove("time"));
    if (tree.at("/spec/type").asText().equals("LoadBalancer")) {
      tree.at("/spec/ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
    }
    return tree;
  }

  /** Omits the per-member Services, which no spec field affects. */
  private static List<HasMetadata> desired(ObjectNode cluster) {
    ((ObjectNode) cluster.path("metadata")).put("namespace", "default");
    var ensemble = FieldCase.toEnsemble(cluster);
    var desired =
        Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
    return desired.inApplyOrder().stream()
        .filter(o -> !desired.voterServices().contains(o))
        .toList();
  }
}
