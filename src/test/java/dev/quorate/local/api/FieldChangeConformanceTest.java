package dev.quorate.local.api;

import static dev.quorate.local.api.ClusterCrd.CLUSTERS_PATH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.Cost;
import dev.quorate.apiserver.SharedControlPlane;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.local.api.ApiUnderTest.Response;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.FieldCases;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the CRD lets users change, revert and remove every mutable spec field, and rejects
 * any change to an immutable one.
 */
@Tag("slow")
@Tag("apiserver")
@ResourceLock(SharedControlPlane.LOCK)
class FieldChangeConformanceTest {
  @RegisterExtension static final ApiUnderTest api = new ApiUnderTest();

  @BeforeAll
  static void applyCrd() throws IOException {
    ClusterCrd.apply(api, "fields");
  }

  static Stream<FieldCase> changeable() {
    return FieldCases.all().filter(field -> field.cost() != Cost.NEVER);
  }

  static Stream<FieldCase> fixed() {
    return FieldCases.of(Cost.NEVER);
  }

  /**
   * A value that the operator rejects regardless of the previous value is also rejected by the CRD.
   */
  @ParameterizedTest
  @MethodSource("changeable")
  void mutableFieldCanBeSetChangedRevertedAndRemoved(FieldCase field) {
    create(field.withValue(field.from()));

    for (var next :
        List.of(
            field.withValue(field.to()), field.withValue(field.from()), field.withFieldRemoved())) {
      var response = replace(next);
      assertThat(response.status() == 200)
          .as("%s", response.body())
          .isEqualTo(FieldCase.validate(next) instanceof ValidationResult.Valid);
    }
  }

  @ParameterizedTest
  @MethodSource("fixed")
  void immutableFieldCannotBeChangedAddedOrRemoved(FieldCase field) {
    create(field.withValue(field.from()));

    assertThat(replace(field.withValue(field.to())).message()).contains("cannot change");
    if (!isDefault(field)) {
      assertThat(replace(field.withFieldRemoved()).message()).contains("cannot change");
      api.delete(CLUSTERS_PATH + "/zk", "");
      create(field.withFieldRemoved());
      assertThat(replace(field.withValue(field.from())).message()).contains("cannot change");
    }
  }

  /** Returns whether omitting the field has the same effect as its initial value in this case. */
  private static boolean isDefault(FieldCase field) {
    return FieldCase.toEnsemble(field.withFieldRemoved())
        .equals(FieldCase.toEnsemble(field.withValue(field.from())));
  }

  private static void create(ObjectNode cluster) {
    var response = api.create(CLUSTERS_PATH, inTestNamespace(cluster).toString());
    assertThat(response.status()).as("%s", response.body()).isEqualTo(201);
  }

  private static Response replace(ObjectNode cluster) {
    var stored = api.get(CLUSTERS_PATH + "/zk");
    var next = inTestNamespace(cluster);
    next.withObject("/metadata").put("resourceVersion", stored.text("/metadata/resourceVersion"));
    return api.put(CLUSTERS_PATH + "/zk", next);
  }

  private static ObjectNode inTestNamespace(ObjectNode cluster) {
    var metadata = (ObjectNode) cluster.path("metadata");
    metadata.put("namespace", api.namespace()).remove("uid");
    return cluster;
  }
}
