package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.object.PropertiesText;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.ClientServiceSettings;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.LoggingSettings;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RevisionTest {
  private static final Path SHIPPED_REVISIONS =
      Path.of("src/test/resources/desired/shipped-revisions.txt");

  static Stream<Arguments> changeThatNeedsARestartChangesTheRevision() {
    return Stream.of(
        Arguments.of("version", Ensembles.of(3).version("3.8.6")),
        Arguments.of("image", Ensembles.of(3).image("example.org/zookeeper:3.9.5")),
        Arguments.of("config", Ensembles.of(3).config("snapCount", "5000")),
        Arguments.of("property", Ensembles.of(3).config("jute.maxbuffer", "2000000")),
        Arguments.of("heap", Ensembles.of(3).jvm(513)),
        Arguments.of("logging", Ensembles.of(3).logging(jsonLogging())),
        Arguments.of("pod label", Ensembles.of(3).pod(p -> p.label("team", "x"))),
        Arguments.of("pod annotation", Ensembles.of(3).pod(p -> p.annotation("a", "b"))),
        Arguments.of("grace", Ensembles.of(3).pod(p -> p.terminationGracePeriodSeconds(90))),
        Arguments.of(
            "overlay", Ensembles.of(3).pod(p -> p.template("spec: {runtimeClassName: x}"))),
        Arguments.of("restart", Ensembles.of(3).restartAt("2026-01-01T00:00:00Z")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void changeThatNeedsARestartChangesTheRevision(String description, Ensembles changed) {
    assertThat(revision(changed.build())).isNotEqualTo(revision(Ensembles.three()));
  }

  static Stream<Arguments> changeThatNeedsNoRestartKeepsTheRevision() {
    return Stream.of(
        Arguments.of("more voters", Ensembles.of(5)),
        Arguments.of("a larger volume", Ensembles.of(3).storage(Ensembles.persistent("20Gi"))),
        Arguments.of("retention", Ensembles.of(3).storage(storageWithDeletePolicy())),
        Arguments.of("client Service", Ensembles.of(3).clientService(loadBalancer())),
        Arguments.of("pause", Ensembles.of(3).paused()),
        Arguments.of("the resource made anew", Ensembles.of(3).uid("another")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void changeThatNeedsNoRestartKeepsTheRevision(String description, Ensembles changed) {
    assertThat(revision(changed.build())).isEqualTo(revision(Ensembles.three()));
  }

  @Test
  void endOfTheBootstrapKeepsTheRevision() {
    var ensemble = Ensembles.three();
    var forming = desired(ensemble, Topologies.forming(ensemble));
    var formed = desired(ensemble, Topologies.formed(ensemble));

    assertThat(forming.revisions().voters()).isEqualTo(formed.revisions().voters());
    assertThat(forming.configuration()).isEqualTo(formed.configuration());
    assertThat(forming.voters()).isNotEqualTo(formed.voters());
  }

  @Test
  void historyReachesThePodsAndKeepsTheRevision() {
    var ensemble = Ensembles.three();
    var formed = Topologies.formed(ensemble);
    var data =
        new Topology.StoredData(
            Optional.of("zk-1 first"),
            false,
            false,
            Optional.empty(),
            formed.data().lastRunningVersion(),
            false,
            formed.data().memberRecords());

    var recovered =
        desired(
            ensemble,
            new Topology(
                3,
                0,
                formed.servers(),
                true,
                1,
                formed.addresses(),
                formed.security(),
                data,
                PodDnsMode.POD_ADDRESS));

    assertThat(recovered.voters().getSpec().getTemplate().getMetadata().getAnnotations())
        .containsEntry(Labels.HISTORY, "zk-1 first");
    assertThat(recovered.revisions().voters()).isEqualTo(revision(ensemble));
  }

  @Test
  void changingTheFrozenScriptsChangesTheRevision() {
    var ensemble = Ensembles.three();
    var topology = Topologies.formed(ensemble);

    assertThat(
            Renderings.of(ensemble, topology, memberScripts("start", "other")).revisions().voters())
        .isNotEqualTo(
            Renderings.of(ensemble, topology, memberScripts("start", "start"))
                .revisions()
                .voters());
  }

  @Test
  void changingTheCurrentScriptsKeepsTheRevisionAndReachesNewPods() {
    var topology = Topologies.formed(Ensembles.three());
    var before = Renderings.of(Ensembles.three(), topology, memberScripts("first", "first"));
    var after = Renderings.of(Ensembles.three(), topology, memberScripts("added", "first"));

    assertThat(after.revisions()).isEqualTo(before.revisions());
    assertThat(after.configuration().getData().get("start.sh")).contains("added");
    assertThat(after.voters()).isNotEqualTo(before.voters());
  }

  @Test
  void podTemplateHasTheRevisionAnnotation() {
    var desired = desired(Ensembles.three(), Topologies.formed(Ensembles.three()));

    assertThat(desired.voters().getSpec().getTemplate().getMetadata().getAnnotations())
        .containsEntry("zookeeper.quorate.dev/revision", desired.revisions().voters());
    assertThat(desired.revisions().voters()).matches("[a-z0-9]{10}");
  }

  /**
   * Uses the real scripts. If a revision changes here, an operator upgrade causes a rolling restart
   * of every ensemble.
   */
  @Test
  void revisionsEqualThoseOfTheReleasedOperator() throws IOException {
    var revisions = new TreeMap<String, String>();
    for (var golden : DesiredResourcesCase.all()) {
      revisions.put(
          golden.name(),
          Renderings.of(golden.ensemble(), golden.topology(), MemberScripts.fromClasspath())
              .revisions()
              .voters());
    }
    var text = PropertiesText.render(revisions);
    if (Boolean.getBoolean("quorate.refresh")) {
      Files.writeString(SHIPPED_REVISIONS, text);
    }
    assertThat(Files.readString(SHIPPED_REVISIONS))
        .as(
            "revisions; other ones restart the members of every cluster at the next upgrade. If that is"
                + " wanted, say so in CHANGELOG.md and run: ./mvnw -q test -Dtest=RevisionTest"
                + " -Dquorate.refresh=true")
        .isEqualTo(text);
  }

  private static MemberScripts memberScripts(String start, String revisionInput) {
    return new MemberScripts(
        new TreeMap<>(Map.of("start.sh", start)),
        new TreeMap<>(Map.of("start.sh", revisionInput)),
        "stub");
  }

  private static String revision(Ensemble ensemble) {
    return desired(ensemble, Topologies.formed(ensemble)).revisions().voters();
  }

  private static DesiredResources desired(Ensemble ensemble, Topology topology) {
    return Renderings.of(ensemble, topology, DesiredResourcesCase.SCRIPTS);
  }

  private static LoggingSettings jsonLogging() {
    return new LoggingSettings(LogLevel.INFO, LogFormat.JSON, new TreeMap<>());
  }

  private static ClientServiceSettings loadBalancer() {
    return Ensembles.sharedService(
        "LoadBalancer", new TreeMap<>(Map.of("a", "b")), new TreeMap<>(Map.of("c", "d")));
  }

  private static StorageSettings storageWithDeletePolicy() {
    return new StorageSettings.Persistent(
        new StorageSettings.Volume("10Gi", Optional.empty(), Optional.empty(), PvcSettings.NONE),
        Optional.empty(),
        new StorageSettings.Retention(RetentionPolicy.DELETE, RetentionPolicy.DELETE));
  }
}
