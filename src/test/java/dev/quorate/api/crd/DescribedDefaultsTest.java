package dev.quorate.api.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.FieldCases;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that setting a field to the default in its description has the same effect as omitting it.
 */
class DescribedDefaultsTest {
  private static final ObjectMapper YAML = new YAMLMapper();
  private static final JsonNode SPEC =
      QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath())
          .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");

  static Stream<FieldCase> fieldsWithAPlainDefault() {
    return FieldCases.all()
        .filter(field -> !field.field().isRequired())
        // No port is the same as omitting this field.
        .filter(field -> !field.field().path().equals("adopt.tlsClientPort"))
        // As in a Service, no value stands for the default distribution.
        .filter(field -> !field.field().path().equals("clientService.trafficDistribution"))
        .filter(field -> {
          Class<?> type = field.field().component().getType();
          return type == Integer.class
              || type == Boolean.class
              || type.isEnum()
              || field.field().path().equals("version");
        });
  }

  @ParameterizedTest
  @MethodSource("fieldsWithAPlainDefault")
  void omittingAFieldEqualsSettingItsDocumentedDefault(FieldCase field) throws IOException {
    var documentedDefault =
        ParsedDescription.parse(
                FieldDescriptions.schemaAt(SPEC, field.field().path()).path("description").asText())
            .defaultValue();

    assertThat(FieldCase.validate(field.withValue(YAML.readTree(documentedDefault))))
        .as("with %s", documentedDefault)
        .isEqualTo(FieldCase.validate(field.withFieldRemoved()));
  }
}
