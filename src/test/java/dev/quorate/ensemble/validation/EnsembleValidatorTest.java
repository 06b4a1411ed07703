package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.validEnsemble;
import static dev.quorate.ensemble.validation.ValidationFixture.violations;
import static dev.quorate.ensemble.validation.ValidationFixture.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.Ensemble.Rollout;
import dev.quorate.model.spec.LoggingSettings;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.model.spec.MaintenanceWindows;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EnsembleValidatorTest {
  private static final String MINIMAL_SPEC = "storage: {data: {size: 10Gi}}";

  @Test
  void minimalSpecGetsAllDefaults() {
    var ensemble = validEnsemble(MINIMAL_SPEC);

    assertThat(ensemble.version()).hasToString("3.9.7");
    assertThat(ensemble.image()).isEqualTo("docker.io/library/zookeeper:3.9.7");
    assertThat(ensemble.voters()).isEqualTo(3);
    assertThat(ensemble.observers().replicas()).isZero();
    assertThat(ensemble.config()).isEmpty();
    assertThat(ensemble.jvm().heapMebibytes()).isEqualTo(614);
    assertThat(ensemble.jvm().options()).isEmpty();
    assertThat(ensemble.logging())
        .isEqualTo(new LoggingSettings(LogLevel.INFO, LogFormat.TEXT, new TreeMap<>()));
    assertThat(ensemble.storage())
        .isEqualTo(
            new StorageSettings.Persistent(
                new StorageSettings.Volume(
                    "10Gi", Optional.empty(), Optional.empty(), PvcSettings.NONE),
                Optional.empty(),
                new StorageSettings.Retention(RetentionPolicy.RETAIN, RetentionPolicy.RETAIN)));
    assertThat(ensemble.access().clientService())
        .isEqualTo(Ensembles.sharedService("ClusterIP", new TreeMap<>(), new TreeMap<>()));
    assertThat(ensemble.pod().spec().terminationGracePeriodSeconds()).isEqualTo(60);
    assertThat(ensemble.pod().resources().getLimits().toString()).contains("memory=1024Mi");
    assertThat(ensemble.pod().resources().getRequests().toString())
        .contains("memory=1024Mi", "cpu=200m");
    assertThat(ensemble.rollout().progressDeadlineSeconds()).isEqualTo(900);
    assertThat(ensemble.paused()).isFalse();
    assertThat(ensemble.requests().restartAt()).isEmpty();
    assertThat(warnings(MINIMAL_SPEC)).isEmpty();
  }

  @Test
  void observersInheritThePvcRetentionOfVoters() {
    var ensemble =
        validEnsemble(
            """
            storage: {data: {size: 10Gi}, retention: {whenDeleted: Delete}}
            observers: {replicas: 1, storage: {data: {size: 5Gi}, retention: {whenScaled: Delete}}}
            """);

    assertThat(
            ensemble.observers().storage().map(s -> ((StorageSettings.Persistent) s).retention()))
        .contains(new StorageSettings.Retention(RetentionPolicy.DELETE, RetentionPolicy.DELETE));
  }

  @Test
  void allViolationsAreReportedTogether() {
    assertThat(violations("version: 3.9.3\nreplicas: 4\nconfig: {dataDir: /x}"))
        .extracting(Violation::field)
        .containsExactly("spec.version", "spec.replicas", "spec.config.dataDir", "spec.storage");
  }

  @Test
  void numberOfReportedViolationsIsLimited() {
    var spec = new StringBuilder(MINIMAL_SPEC + "\nconfig:\n");
    for (int i = 0; i < 60; i++) {
      spec.append("  server.").append(i).append(": x\n");
    }

    List<Violation> violations = violations(spec.toString());

    assertThat(violations).hasSize(21);
    assertThat(violations.getLast().message())
        .isEqualTo("spec: has 40 more errors; correct the listed errors to see the others");
  }

  @Test
  void restartAtIsReadFromTheAnnotation() {
    var cluster = ValidationFixture.cluster(MINIMAL_SPEC);
    cluster
        .getMetadata()
        .setAnnotations(Map.of("zookeeper.quorate.dev/restart-at", "2026-01-31T12:00:00Z"));

    assertThat(ValidationFixture.validate(cluster, Optional.empty()))
        .isInstanceOfSatisfying(
            ValidationResult.Valid.class,
            a -> assertThat(a.ensemble().requests().restartAt()).contains("2026-01-31T12:00:00Z"));
  }

  @Test
  void rolloutSettingsAreMappedFromTheSpec() {
    assertThat(validEnsemble(MINIMAL_SPEC).rollout())
        .isEqualTo(new Rollout(false, 0, 900, MaintenanceWindows.ALWAYS, true));
    var written =
        "\nrollout: {paused: true, canarySoakSeconds: 60, progressDeadlineSeconds: 120, windows: ["
            + "{schedule: 0 2 * * 6, duration: 1h30m}]}";
    var saturdays = new MaintenanceWindow("0 2 * * 6", Duration.ofMinutes(90), ZoneId.of("UTC"));
    assertThat(validEnsemble(MINIMAL_SPEC + written).rollout())
        .isEqualTo(new Rollout(true, 60, 120, new MaintenanceWindows(List.of(saturdays)), true));
    assertThat(warnings(MINIMAL_SPEC + written)).isEmpty();
  }

  @Test
  void resourceWithoutSpecIsRejected() {
    var cluster = ValidationFixture.cluster(MINIMAL_SPEC);
    cluster.setSpec(null);

    assertThat(ValidationFixture.validate(cluster, Optional.empty()))
        .isInstanceOfSatisfying(
            ValidationResult.Invalid.class,
            r -> assertThat(r.message()).startsWith("spec.storage: is required"));
  }
}
