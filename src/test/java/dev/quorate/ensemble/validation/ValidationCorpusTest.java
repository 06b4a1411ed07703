package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.ValidationCorpusFile;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the validator returns exactly the messages that each file of the validation corpus
 * expects.
 */
class ValidationCorpusTest {

  static Stream<ValidationCorpusFile> files() {
    return ValidationCorpusFile.all();
  }

  @Test
  void corpusHasEnoughValidAndInvalidFiles() {
    assertThat(files().filter(ValidationCorpusFile::isInvalid)).hasSizeGreaterThan(100);
    assertThat(files().filter(f -> !f.isInvalid())).hasSizeGreaterThan(15);
  }

  @ParameterizedTest
  @MethodSource("files")
  void validatorReturnsTheMessagesThatTheFileExpects(ValidationCorpusFile file) {
    var cluster = Serialization.unmarshal(file.after(), ZookeeperCluster.class);
    var running = file.runningVersion().flatMap(ZooKeeperVersion::parse);

    ValidationResult validationResult = ValidationFixture.validate(cluster, running);

    assertThat(messages(validationResult)).isEqualTo(file.expectedFromOperator());
    assertThat(warnings(validationResult)).isEqualTo(file.expectedWarnings());
  }

  private static List<String> messages(ValidationResult validationResult) {
    return switch (validationResult) {
      case ValidationResult.Valid _ -> List.of("accepted");
      case ValidationResult.Invalid(var violations, var _) ->
          violations.stream().map(Violation::message).toList();
    };
  }

  private static List<String> warnings(ValidationResult validationResult) {
    return switch (validationResult) {
      case ValidationResult.Valid(_, var warnings, _) ->
          warnings.stream().map(w -> w.reason() + " " + w.field() + ": " + w.message()).toList();
      case ValidationResult.Invalid _ -> List.of();
    };
  }
}
