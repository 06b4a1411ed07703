package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observations;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the default ZooKeeper version applies only to ensembles that have not run yet. */
class KeptVersionTest {
  private static final ValidationStep STEP =
      new ValidationStep(
          new EnsembleValidator(ValidationTables.fromClasspath()), OperatorDefaults::builtIn);
  private static final ZooKeeperVersion PREVIOUS_DEFAULT = new ZooKeeperVersion(3, 9, 6);

  @Test
  void newEnsembleGetsAVersionWithoutKnownVulnerabilities() {
    var valid = validate("", recorded(ObservedStates.justCreated(3), false));

    assertThat(valid.ensemble().image()).isEqualTo("docker.io/library/zookeeper:3.9.7");
    assertThat(valid.advisories()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "version: 3.9.6"})
  void runningEnsembleKeepsItsVersionAndIsToldToUpgrade(String spec) {
    var states = ObservedStates.healthy(3);
    List.of(1, 2, 3).forEach(id -> states.version(id, PREVIOUS_DEFAULT.toString()));

    var valid = validate(spec, recorded(states, true));

    assertThat(valid.ensemble().version()).isEqualTo(PREVIOUS_DEFAULT);
    assertThat(valid.ensemble().image()).isEqualTo("docker.io/library/zookeeper:3.9.6");
    assertThat(OpenAdvisory.warningsByVersion(valid.advisories()))
        .containsOnlyKeys(PREVIOUS_DEFAULT);
    assertThat(valid.warnings().toString()).contains("Upgrade to 3.9.7");
  }

  @Test
  void ensembleWithoutRunningMembersKeepsItsVersion() {
    var valid = validate("", recorded(ObservedStates.justCreated(3), true));

    assertThat(valid.ensemble().image()).isEqualTo("docker.io/library/zookeeper:3.9.6");
  }

  private static ValidationResult.Valid validate(String spec, ObservedStates states) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class,
            "{metadata: {name: zk, namespace: ns}, spec: {storage: {data: {size: 1Gi}}, %s}}",
            spec);
    var observation = Observations.of(states, List.of());
    return (ValidationResult.Valid)
        STEP.validateAccepted(cluster, Ensembles.three().names(), observation);
  }

  /** Adds the membership ConfigMap that an operator with the previous default has written. */
  private static ObservedStates recorded(ObservedStates states, boolean hasRun) {
    var membership =
        new RecordedMembership(
            List.of(),
            hasRun,
            Optional.empty(),
            false,
            true,
            PREVIOUS_DEFAULT,
            hasRun ? Optional.empty() : Optional.of(new ZooKeeperVersion(0, 0, 0)),
            Optional.empty(),
            false,
            MemberRecords.parse(Map.of()),
            AccessRulesStage.NONE);
    return states.membership(Probed.known(Optional.of(membership)));
  }
}
