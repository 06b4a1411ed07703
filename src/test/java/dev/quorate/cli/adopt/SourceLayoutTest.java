package dev.quorate.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.adopt.source.Sources;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.testing.GeneratedBlock;
import dev.quorate.testing.SourceKind;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that {@code adopt check} does not pass a source that it does not know in silence. */
class SourceLayoutTest {
  private static String screen(AdoptionCheck check) {
    return String.join(" ", new AdoptionScreen(check, ColorMode.PLAIN).lines())
        .replaceAll(" +", " ");
  }

  private static Sources unknownImage(SourceKind kind) {
    return Sources.of(kind)
        .server(server -> {
          server.setImage("registry.example.com/coordination:1");
          server.getEnv().removeIf(variable -> variable.getName().matches("ZOO_SERVERS|ZOO_MY_ID"));
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"PRAVEGA", "BITNAMI", "CLOUD_PIRATES", "OFFICIAL_IMAGE", "PULSAR"})
  void defaultInstallationIsRecognized(SourceKind kind) {
    assertThat(screen(Sources.of(kind).check()))
        .contains("Layout: recognized")
        .doesNotContain("does not recognize");
  }

  @Test
  void migrationGuideShowsTheCurrentOutput() throws IOException {
    var screen = new AdoptionScreen(Sources.of(SourceKind.BITNAMI).check(), ColorMode.PLAIN);
    var beginning = screen.lines().stream().takeWhile(line -> !line.equals("Warnings")).toList();

    new GeneratedBlock(Path.of("docs/how-to/migrate.md"), "adopt-check")
        .assertUpToDate("```text\n" + String.join("\n", beginning) + "```", getClass());
  }

  @Test
  void unknownLayoutCanBeAdoptedButAMigrationIsRecommended() {
    for (var source :
        List.of(
            Sources.withStartScript("", ""),
            Sources.of(SourceKind.OFFICIAL_IMAGE)
                .server(server -> server.setCommand(List.of("/own-start.sh"))),
            Sources.of(SourceKind.BITNAMI).env("ZOO_DATA_DIR", "/bitnami/zookeeper/other"))) {
      var check = source.check();

      assertThat(check.blockers()).isEmpty();
      assertThat(screen(check))
          .contains("can be adopted in place", "Layout: not recognized", "does not recognize")
          .contains("kubectl zk adopt check zk -n ns --to ensemble");
    }
  }

  @Test
  void migrationOfAnUnknownImageOnlyAsksForAReviewOfTheManifest() {
    assertThat(screen(unknownImage(SourceKind.OFFICIAL_IMAGE).checkMigrationTo("new")))
        .contains(
            "Layout: not recognized", "registry.example.com/coordination:1", "Compare the manifest")
        .doesNotContain("--to ensemble");
  }

  /** New members cannot join a single server. */
  @Test
  void singleServerIsAdvisedToMigrateOffline() {
    var source =
        Sources.withStartScript("", "").edit(statefulSet -> statefulSet.getSpec().setReplicas(1));

    assertThat(screen(source.check())).contains("#migrate-offline").doesNotContain("--to");
  }

  @Test
  void ordinalsThatDoNotStartAtZeroAreNamedFirst() {
    var source =
        Sources.of(SourceKind.BITNAMI)
            .edit(statefulSet -> statefulSet.getSpec().setOrdinals(new StatefulSetOrdinals(1)));

    for (var check : List.of(source.check(), source.checkMigrationTo("new"))) {
      assertThat(check.blockers()).first().asString().contains("spec.ordinals.start");
    }
    source.edit(statefulSet -> statefulSet.getSpec().getOrdinals().setStart(0));
    assertThat(source.check().blockers()).isEmpty();
  }
}
