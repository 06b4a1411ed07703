package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observations;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberRecords;
import dev.quorate.model.RecordKeys;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.Role;
import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Follows the image of one ensemble through reconciliations by different releases. */
class KeptImagesTest {
  private static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());
  private static final String REPOSITORY = "registry.example.com/quorate-zookeeper:";
  private static final String FIRST_IMAGE = REPOSITORY + "3.9.7-0.1.0";
  private static final String OFFICIAL_IMAGE = "docker.io/library/zookeeper:3.9.7";
  private static final OperatorDefaults FIRST = release("0.1.0");
  private static final OperatorDefaults SECOND = release("0.2.0");
  private static final OperatorDefaults SOURCE_BUILD = OperatorDefaults.builtIn();
  private static final String SPEC = "version: 3.9.7";

  private ObservedStates states = ObservedStates.justCreated(3);
  private List<ConfigMap> stored = List.of();

  @Test
  void onlyAVersionWithoutAnOfficialImageGetsTheImageOfTheRelease() {
    assertThat(reconcile(FIRST, "version: 3.9.6")).isEqualTo("docker.io/library/zookeeper:3.9.6");
    assertThat(stored.getFirst().getData()).doesNotContainKey(RecordKeys.IMAGES_JSON);
    assertThat(reconcile(FIRST, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  @Test
  void operatorUpgradeKeepsTheImage() {
    runMembers(reconcile(FIRST, SPEC));

    assertThat(reconcile(SECOND, SPEC)).isEqualTo(FIRST_IMAGE);
    assertThat(reconcile(SOURCE_BUILD, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  @Test
  void ensembleWithoutPodsKeepsTheImage() {
    reconcile(FIRST, SPEC);

    assertThat(reconcile(SECOND, SPEC + ", stopped: true")).isEqualTo(FIRST_IMAGE);
    assertThat(reconcile(SECOND, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  @Test
  void newVersionGetsTheNewImageAndARollbackTheOldOne() {
    runMembers(reconcile(FIRST, SPEC));

    assertThat(reconcile(SECOND, "version: 3.10.0")).isEqualTo(REPOSITORY + "3.10.0-0.2.0");
    assertThat(reconcile(SECOND, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  @Test
  void removingAMisspelledImageReturnsToTheKeptOne() {
    runMembers(reconcile(FIRST, SPEC));
    String misspelled = REPOSITORY + "3.9.7-0.22.0";
    assertThat(reconcile(SECOND, SPEC + ", image: '%s'".formatted(misspelled)))
        .isEqualTo(misspelled);
    states.template(Role.VOTER, template(misspelled));

    assertThat(reconcile(SECOND, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  @Test
  void lostRecordIsRebuiltFromThePodTemplate() {
    runMembers(reconcile(FIRST, SPEC));
    stored = List.of();

    assertThat(reconcile(SECOND, SPEC)).isEqualTo(FIRST_IMAGE);
    assertThat(reconcile(SECOND, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  @Test
  void imageWithTheOfficialNameIsKeptIfMembersRunIt() {
    runMembers(reconcile(SOURCE_BUILD, SPEC));

    assertThat(reconcile(FIRST, SPEC)).isEqualTo(OFFICIAL_IMAGE);
  }

  @Test
  void officialImageThatNoMemberCouldPullIsReplaced() {
    states =
        ObservedStates.justCreated(3).template(Role.VOTER, template(reconcile(SOURCE_BUILD, SPEC)));
    recordVersion(Optional.of(new ZooKeeperVersion(0, 0, 0)));

    assertThat(reconcile(FIRST, SPEC)).isEqualTo(FIRST_IMAGE);
  }

  /** Validates the spec, stores its record, and returns the desired image. */
  private String reconcile(OperatorDefaults defaults, String spec) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class,
            "{metadata: {name: zk, namespace: ns}, spec: {storage: {data: {size: 1Gi}}, %s}}",
            spec);
    var names = Ensembles.three().names();
    var observation = Observations.of(states, stored);
    var step = new ValidationStep(VALIDATOR, () -> defaults);
    var ensemble =
        ((ValidationResult.Valid) step.validateAccepted(cluster, names, observation)).ensemble();
    var plan =
        AcceptedSpec.of(cluster, names, observation)
            .recordIn(
                new PlannerFixture().plan(ensemble, ObservedStates.healthy(3)),
                ensemble,
                step.defaultsFor(cluster, names, observation));
    assertThat(plan.actions().getFirst()).matches(AcceptedSpec::isRecordedBy);
    stored = List.of((ConfigMap) ((Action.Apply) plan.actions().getFirst()).desired());
    return ensemble.image();
  }

  private void runMembers(String image) {
    states = ObservedStates.healthy(3).template(Role.VOTER, template(image));
    List.of(1, 2, 3).forEach(id -> states.version(id, "3.9.7"));
    recordVersion(Optional.empty());
  }

  private void recordVersion(Optional<ZooKeeperVersion> previous) {
    var membership =
        new RecordedMembership(
            List.of(),
            previous.isEmpty(),
            Optional.empty(),
            false,
            true,
            new ZooKeeperVersion(3, 9, 7),
            previous,
            Optional.empty(),
            false,
            MemberRecords.parse(Map.of()));
    states.membership(Probed.known(Optional.of(membership)));
  }

  private static ObservedPodTemplate template(String image) {
    return new ObservedPodTemplate(
        Yaml.parse(
            PodTemplateSpec.class,
            "{metadata: {annotations: {%s: 3.9.7}}, spec: {containers: [{name: %s, image: '%s'}]}}",
            Labels.VERSION,
            ResourceKeys.SERVER_CONTAINER,
            image),
        Map.of());
  }

  private static OperatorDefaults release(String version) {
    return OperatorDefaults.builtIn()
        .withBuiltInImages(
            Map.of(
                "3.9.7", REPOSITORY + "3.9.7-" + version,
                "3.10.0", REPOSITORY + "3.10.0-" + version));
  }
}
