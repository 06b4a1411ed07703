package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.Yaml;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the table of mistakes against the CRDs and the validator, without starting a server. */
class TableTest {
  private static final List<Case> CASES = Table.cases();

  @ParameterizedTest
  @MethodSource("dev.quorate.mistakes.Schema#all")
  void everySpecFieldHasARow(Schema schema) {
    String kind = schema.kind();
    var fields = schema.fields().stream().map(Schema.Field::path).toList();
    var rows = CASES.stream().filter(c -> c.setup().kind().equals(kind)).map(Case::field).toList();

    assertThat(fields)
        .filteredOn(field -> !rows.contains(field))
        .as("fields of %s without a row in %s", kind, Table.FILE)
        .isEmpty();
    assertThat(rows)
        .filteredOn(row -> fields.stream().noneMatch(field -> (field + ".").startsWith(row + ".")))
        .as("rows without a field in %s", kind)
        .isEmpty();
  }

  @Test
  void everyMistakeChangesTheSpec() {
    assertThat(CASES)
        .filteredOn(one -> one.wrongSpec().equals(one.setup().specFor(one.check())))
        .isEmpty();
  }

  /** Without these two fields, a pod would turn to a cloud and to its metadata service. */
  @ParameterizedTest
  @CsvSource({"s3, $S3", "azure, $AZURE/quorate", "gcs, $GCS"})
  void everyBucketIsOnATestServer(String section, String server) {
    assertThat(CASES)
        .filteredOn(one -> one.applies() && one.outcome().type() != Outcome.Type.REJECTED)
        .flatExtracting(one -> one.wrongSpec().findValues(section))
        .isNotEmpty()
        .allSatisfy(bucket -> {
          assertThat(bucket.path("endpoint").asText()).endsWith("://" + server);
          assertThat(bucket.path("secretName").asText()).isNotEmpty();
        });
  }

  /** A wrong value that the validator starts to reject would no longer test what its row says. */
  @Test
  void validatorRejectsOnlyTheValuesThatTheTableCallsInvalid() {
    var softly = new SoftAssertions();
    for (var one : CASES) {
      if (one.setup().isCluster()
          && one.applies()
          && one.outcome().type() != Outcome.Type.REJECTED) {
        var result = validate(one.wrongSpec());
        softly
            .assertThat(result instanceof ValidationResult.Valid)
            .as("%s is valid: %s", one, result instanceof ValidationResult.Valid ? "" : result)
            .isEqualTo(!one.outcome().texts().contains("InvalidSpec"));
      }
    }
    softly.assertAll();
  }

  private static ValidationResult validate(ObjectNode spec) {
    String json =
        Specs.manifest(Setup.CLUSTER, Sandbox.ENSEMBLE, spec)
            .toString()
            .replaceAll("\\$(S3|AZURE|GCS)", "127.0.0.1:9000")
            .replace("$NAMESPACE", "shop");
    var manifest = Yaml.parse(ObjectNode.class, "%s", json);
    manifest.withObjectProperty("metadata").put("namespace", "shop").put("uid", "u");
    return FieldCase.validate(manifest);
  }
}
