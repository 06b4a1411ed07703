package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;

/** Test helper that validates cluster specs written as YAML. */
final class ValidationFixture {
  static final String STORAGE = "\nstorage: {data: {size: 10Gi}}";

  static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());

  private ValidationFixture() {}

  static ZookeeperCluster cluster(String spec) {
    return Serialization.unmarshal(
        "apiVersion: zookeeper.quorate.dev/v1beta1\nkind: ZookeeperCluster\n"
            + "metadata: {name: zk, namespace: ns, uid: u, generation: 1}\nspec:\n"
            + spec.indent(2),
        ZookeeperCluster.class);
  }

  static ValidationResult validate(ZookeeperCluster cluster, Optional<ZooKeeperVersion> running) {
    return VALIDATOR.validate(cluster, new ValidationContext(OperatorDefaults.builtIn(), running));
  }

  static Ensemble validEnsemble(String spec) {
    return assertValid(validate(cluster(spec), Optional.empty())).ensemble();
  }

  static List<String> warnings(String spec) {
    return warnings(spec, Optional.empty());
  }

  static List<String> warnings(String spec, Optional<ZooKeeperVersion> running) {
    return assertValid(validate(cluster(spec), running)).warnings().stream()
        .map(w -> w.reason() + " " + w.field() + ": " + w.message())
        .toList();
  }

  static List<Violation> violations(String spec) {
    return violations(spec, Optional.empty());
  }

  static List<Violation> violations(String spec, Optional<ZooKeeperVersion> running) {
    return switch (validate(cluster(spec), running)) {
      case ValidationResult.Valid _ -> List.of();
      case ValidationResult.Invalid(var violations, var _) -> violations;
    };
  }

  private static ValidationResult.Valid assertValid(ValidationResult validationResult) {
    assertThat(validationResult).isInstanceOf(ValidationResult.Valid.class);
    return (ValidationResult.Valid) validationResult;
  }
}
