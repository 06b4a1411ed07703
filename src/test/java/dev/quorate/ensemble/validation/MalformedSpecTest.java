package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.testing.ValidationCorpusFile;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the validator with malformed specs, which an outdated CRD or one without a schema lets
 * through.
 */
@Tag("slow")
class MalformedSpecTest {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final int ROUNDS = 3000;

  @Test
  void valuesOfTheWrongTypeAreReportedAndOtherFieldsAreStillValidated() {
    assertThat(
            ValidationFixture.violations(
                "replicas: [3]\npaused: maybe\nlogging: loud\nversion: 3.9.3\n"
                    + "pod: {tolerations: [{effect: {}}, {effect: NoSchedule}]}"
                    + ValidationFixture.STORAGE))
        .extracting(Violation::message)
        .containsExactlyInAnyOrder(
            "spec.replicas: [3] is not an integer; correct or remove the value",
            "spec.paused: \"maybe\" is not a boolean (true or false); correct or remove the value",
            "spec.logging: \"loud\" is not of the type that this field requires; correct or remove the value",
            "spec.pod.tolerations[0].effect: {} is not a string (put numbers and booleans in quotes);"
                + " correct or remove the value",
            "spec.version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7");
  }

  @Test
  void specThatIsNotAnObjectIsRejected() {
    var cluster =
        Serialization.unmarshal(
            "apiVersion: zookeeper.quorate.dev/v1beta1\nkind: ZookeeperCluster\n"
                + "metadata: {name: zk}\nspec: nonsense\nstatus: {conditions: 3}",
            ZookeeperCluster.class);

    assertThat(cluster.getStatus()).isNull();
    assertThat(ValidationFixture.validate(cluster, Optional.empty()))
        .isInstanceOfSatisfying(
            ValidationResult.Invalid.class,
            r ->
                assertThat(r.message())
                    .startsWith(
                        "spec: \"nonsense\" is not of the type that this field requires; correct or remove the value"));
  }

  @Test
  void clonedResourceIsRejectedLikeTheOriginal() {
    var original = ValidationFixture.cluster("replicas: three" + ValidationFixture.STORAGE);
    var copy = Serialization.clone(original);

    assertThat(ValidationFixture.validate(copy, Optional.empty()))
        .isEqualTo(ValidationFixture.validate(original, Optional.empty()))
        .isInstanceOf(ValidationResult.Invalid.class);
  }

  @Test
  void oversizedOrDeeplyNestedTemplateIsRejected() {
    assertThat(
            ValidationFixture.violations(
                "pod: {template: {metadata: {annotations: {a: %s}}}}".formatted("x".repeat(70_000))
                    + ValidationFixture.STORAGE))
        .extracting(Violation::field)
        .containsExactly("spec.pod.template");
    assertThat(
            ValidationFixture.violations(
                "pod: {template: {spec: %s}}".formatted("{a: ".repeat(100) + "b" + "}".repeat(100))
                    + ValidationFixture.STORAGE))
        .extracting(Violation::field)
        .containsExactly("spec.pod.template");
  }

  /** Randomly corrupts a resource that uses every field. A failure message includes the seed. */
  @Test
  void validatorNeverThrowsOnRandomlyCorruptedSpecs() {
    ObjectNode everything = tree("valid-everything");
    int accepted = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      var corrupted = everything.deepCopy();
      var random = new Random(seed);
      for (int i = 0; i <= random.nextInt(3); i++) {
        corrupt(corrupted, random);
      }
      accepted += validate(corrupted, seed) ? 1 : 0;
    }

    assertThat(accepted).as("some damage is harmless, most is not").isBetween(100, ROUNDS / 2);
  }

  private static boolean validate(ObjectNode resource, int seed) {
    var outcome = new ArrayList<ValidationResult>();
    assertThatCode(
            () -> {
              var cluster = Serialization.unmarshal(resource.toString(), ZookeeperCluster.class);
              outcome.add(ValidationFixture.validate(cluster, Optional.empty()));
            })
        .as("seed %d: %s", seed, resource)
        .doesNotThrowAnyException();
    return outcome.getFirst() instanceof ValidationResult.Valid;
  }

  private static void corrupt(ObjectNode resource, Random random) {
    List<JsonNode> parents = new ArrayList<>();
    collectContainerNodes(resource.path("spec"), parents);
    switch (parents.get(random.nextInt(parents.size()))) {
      case ObjectNode object when !object.isEmpty() -> {
        var names = new ArrayList<String>();
        object.fieldNames().forEachRemaining(names::add);
        object.set(names.get(random.nextInt(names.size())), randomValue(random));
      }
      case ArrayNode array when !array.isEmpty() ->
          array.set(random.nextInt(array.size()), randomValue(random));
      default -> ((ObjectNode) resource.path("spec")).set("config", randomValue(random));
    }
  }

  private static void collectContainerNodes(JsonNode node, List<JsonNode> found) {
    if (node.isContainerNode()) {
      found.add(node);
    }
    node.forEach(child -> collectContainerNodes(child, found));
  }

  private static JsonNode randomValue(Random random) {
    return switch (random.nextInt(12)) {
      case 0 -> JSON.nullNode();
      case 1 -> JSON.booleanNode(true);
      case 2 -> JSON.numberNode(random.nextInt());
      case 3 -> JSON.numberNode(1.5);
      case 4 -> JSON.numberNode(Long.MAX_VALUE);
      case 5 -> JSON.textNode("");
      case 6 -> JSON.textNode("\u0000\n ${x} ö");
      case 7 -> JSON.textNode("x".repeat(5000));
      case 8 -> JSON.textNode("1e999999999");
      case 9 -> JSON.objectNode().putNull("name");
      case 10 -> JSON.arrayNode().addNull().add("x").add(JSON.objectNode());
      default -> JSON.textNode("-1");
    };
  }

  private static ObjectNode tree(String name) {
    String text =
        ValidationCorpusFile.all()
            .filter(f -> f.name().equals(name))
            .findFirst()
            .orElseThrow()
            .after();
    return Serialization.unmarshal(text, ObjectNode.class);
  }
}
