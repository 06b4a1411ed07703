package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.bundle.ObjectRedactor;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which spec stays in effect while the current one is rejected. */
class AcceptedSpecTest {
  private static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());
  private static final String TYPO = "config: {tickTime: soon}";

  private static ZookeeperCluster cluster(String spec) {
    return Yaml.parse(
        ZookeeperCluster.class,
        "{metadata: {name: zk, namespace: ns}, spec: {storage: {data: {size: 1Gi}}, %s}}",
        spec);
  }

  private static ValidationResult validate(ZookeeperCluster cluster) {
    return VALIDATOR.validate(
        cluster, new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
  }

  private static Plan plan(Ensemble ensemble) {
    return new PlannerFixture().plan(ensemble, ObservedStates.healthy(3));
  }

  private static Optional<ConfigMap> recordOf(String spec) {
    var plan =
        new AcceptedSpec(cluster(spec), Optional.empty())
            .recordIn(plan(Ensembles.three()), Ensembles.three());
    return Optional.of((ConfigMap) ((Action.Apply) plan.actions().getFirst()).desired());
  }

  private static Optional<Ensemble> inEffect(ZookeeperCluster current, Optional<ConfigMap> stored) {
    var violations = ((ValidationResult.Invalid) validate(current)).violations();
    return new AcceptedSpec(current, stored)
        .find(violations, AcceptedSpecTest::validate)
        .map(found -> found.valid().ensemble());
  }

  private static Ensemble ensemble(String spec) {
    return ((ValidationResult.Valid) validate(cluster(spec))).ensemble();
  }

  @Test
  void noPartOfARejectedEditIsInEffect() {
    var accepted =
        "tls: {clients: Required}, jvm: {heap: 1Gi}, pod: {resources: {limits: {memory: 2Gi}}, tolerations: [{operator: Exists}]}";
    assertThat(inEffect(cluster(TYPO + ", applications: {namespaces: [shop]}"), recordOf(accepted)))
        .contains(ensemble(accepted));
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "maybe"})
  void pauseOfARejectedEditIsInEffect(String paused) {
    assertThat(inEffect(cluster(TYPO + ", paused: " + paused), recordOf("")))
        .contains(ensemble("paused: true"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TYPO,
        "config: {jute.maxbuffer: big}",
        "config: {dataDir: /x}",
        "version: '2.0'",
        "image: 'a b'",
        "jvm: {options: [-Xmx1g]}",
        "jvm: {heap: 1Ki}",
        "logging: {level: [1]}",
        "rollout: {canarySoakSeconds: -1}"
      })
  void rejectedFieldIsLeftOutAfterAnOperatorUpgrade(String mistake) {
    var spec = "tls: {clients: Required}, " + mistake;
    var expected = ensemble("tls: {clients: Required}");
    assertThat(inEffect(cluster(spec), Optional.empty())).contains(expected);
    assertThat(inEffect(cluster(spec), recordOf(spec))).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tls: {clients: Required, names: ['a b']}", "tls: 5", "replicas: 4"})
  void accessAndMembersAreNeverGuessed(String mistake) {
    assertThat(inEffect(cluster(mistake), Optional.empty())).isEmpty();
  }

  @Test
  void rejectedAnnotationIsLeftOut() {
    var current = cluster("");
    current.getMetadata().setAnnotations(Map.of(Labels.RENEW_AUTHORITIES, "soon"));
    assertThat(inEffect(current, recordOf(""))).contains(ensemble(""));
  }

  @Test
  void damagedRecordCountsAsMissing() {
    var stored = recordOf("replicas: 5");
    stored.orElseThrow().getData().put("spec.json", "{");
    assertThat(inEffect(cluster(TYPO), stored)).contains(ensemble(""));
  }

  @Test
  void unknownKeyInTheRecordIsIgnored() {
    var stored = recordOf("replicas: 5");
    stored.orElseThrow().getData().put("images.json", "{\"3.9.7\": \"example.com/zk:1\"}");
    assertThat(inEffect(cluster(TYPO), stored)).contains(ensemble("replicas: 5"));
  }

  @Test
  void configMapOfSomethingElseIsNeitherReadNorWritten() {
    var stored = recordOf("replicas: 5");
    stored.orElseThrow().getMetadata().setLabels(Map.of());
    var plan = plan(Ensembles.three());
    assertThat(inEffect(cluster(TYPO), stored)).contains(ensemble(""));
    assertThat(new AcceptedSpec(cluster(""), stored).recordIn(plan, Ensembles.three()))
        .isEqualTo(plan);
  }

  @Test
  void specOfAPausedEnsembleIsNotRecorded() {
    var paused = Ensembles.of(3).paused().build();
    assertThat(
            new AcceptedSpec(cluster(""), Optional.empty())
                .recordIn(plan(paused), paused)
                .actions())
        .isEmpty();
  }

  @Test
  void supportBundleMasksSecretsInTheRecord() {
    var stored =
        recordOf(
                "pod: {template: {spec: {containers: [{name: agent, env: [{name: API_TOKEN, value: hunter2}]}]}}}")
            .orElseThrow();
    assertThat(stored.getData().get("spec.json")).contains("hunter2");
    assertThat(ObjectRedactor.toRedactedYaml(stored))
        .contains("API_TOKEN")
        .doesNotContain("hunter2", "revisions.json");
  }

  @Test
  void revisionInputsAreReadBack() {
    assertThat(new AcceptedSpec(cluster(""), recordOf("")).revisionInputs())
        .isNotEmpty()
        .isEqualTo(PlannerFixture.revisions(Ensembles.three()).inputs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "[]", "{\"a\": null}", "{\"a\": {\"b\": []}}"})
  void damagedRevisionInputsCountAsMissing(String json) {
    var stored = recordOf("");
    stored.orElseThrow().getData().put("revisions.json", json);
    assertThat(new AcceptedSpec(cluster(""), stored).revisionInputs()).isEmpty();
  }
}
