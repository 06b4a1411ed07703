package dev.quorate.api.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.Change;
import dev.quorate.api.Cost;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.validation.context.ValidationTables;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that every spec field declares the cost of a change exactly once. */
class ChangeCostAnnotationTest {

  private record PartlyAnnotatedSpec(
      @Change(Cost.LIVE) String annotated,
      String forgotten,
      Map<String, String> forgottenMap,
      Inner section) {}

  private record Inner(@Change(Cost.NEVER) Integer annotated, Boolean forgotten) {}

  @Test
  void fieldWithoutAChangeCostIsDetected() {
    assertThat(SpecFields.findFieldsWithoutCost(PartlyAnnotatedSpec.class))
        .containsExactly("forgotten", "forgottenMap", "section.forgotten");
  }

  @Test
  void everySpecFieldDeclaresAChangeCost() {
    assertThat(SpecFields.findFieldsWithoutCost(ZookeeperClusterSpec.class)).isEmpty();
    assertThat(SpecFields.leafFields()).hasSizeGreaterThan(50);
  }

  /**
   * The cost of changing an object follows from its fields. Only adding or removing the object can
   * have a different cost.
   */
  @Test
  void onlyLogVolumeObjectsDeclareTheirOwnChangeCost() {
    assertThat(SpecFields.all())
        .filteredOn(field -> field.isObject() && field.cost().isPresent())
        .extracting(SpecField::path)
        .containsExactly("observers.storage.log", "storage.log");
  }

  @Test
  void statusFieldsDeclareNoChangeCost() {
    assertThat(SpecFields.flatten(SpecFields.of(ZookeeperClusterStatus.class)))
        .filteredOn(field -> field.cost().isPresent())
        .isEmpty();
  }

  @Test
  void everyFieldDescriptionEndsWithItsChangeCost() {
    var spec =
        QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath())
            .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");

    assertThat(SpecFields.leafFields()).allMatch(field -> field.costSentence().isPresent());
    assertThat(SpecFields.all())
        .filteredOn(field -> field.costSentence().isPresent())
        .allSatisfy(field -> {
          var text = description(spec, field.path());
          assertThat(text)
              .isEqualTo(
                  ParsedDescription.withoutCost(text) + " " + field.costSentence().orElseThrow());
        });
    assertThat(description(spec, "jvm")).endsWith("Changing its fields causes a rolling restart.");
    assertThat(description(spec, "storage")).doesNotContain("Changing");
    assertThat(description(spec, "storage.log"))
        .endsWith("Adding or removing this object is not allowed after creation.");
    assertThat(description(spec, "observers.pod.labels"))
        .endsWith("Changing this field causes a rolling restart of the observers.");
  }

  private static String description(JsonNode spec, String path) {
    return FieldDescriptions.schemaAt(spec, path).path("description").asText();
  }
}
