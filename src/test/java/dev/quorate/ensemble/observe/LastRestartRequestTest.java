package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastRestartRequestTest {
  @Test
  void finishedRestartKeepsItsValue() {
    assertThat(find(template("b", "2"), pod(0, "b", "2"), pod(1, "b", "2"))).contains("2");
  }

  @Test
  void unfinishedRestartReturnsToThePreviousValue() {
    assertThat(find(template("b", "2"), pod(1, "b", "2"), pod(0, "a", "1"))).contains("1");
    assertThat(find(template("a", "1"), pod(1, "b", "2"), pod(0, "a", "1"))).contains("1");
  }

  @Test
  void stoppedEnsembleKeepsTheValueOfItsTemplate() {
    assertThat(find(template("b", "2"))).contains("2");
  }

  @Test
  void annotatingAPodRequestsNothing() {
    assertThat(find(template("b", "2"), pod(0, "b", "edited"))).contains("2");
  }

  @Test
  void newEnsembleHasNoValue() {
    assertThat(find()).isEmpty();
  }

  private static Optional<String> find(HasMetadata... objects) {
    return LastRestartRequest.of(
        new ResourceNames("default", "zk", "cluster.local"),
        new LiveObjects("zk", List.of(objects)));
  }

  private static HasMetadata template(String revision, String restartAt) {
    return new StatefulSetBuilder()
        .withMetadata(new ObjectMetaBuilder().withName("zk").build())
        .withNewSpec()
        .withNewTemplate()
        .withMetadata(annotated(revision, restartAt).build())
        .endTemplate()
        .endSpec()
        .build();
  }

  /** A pod with a higher ordinal is younger. */
  private static HasMetadata pod(int ordinal, String revision, String restartAt) {
    return new PodBuilder()
        .withMetadata(
            annotated(revision, restartAt)
                .withName("zk-" + ordinal)
                .withCreationTimestamp("2026-01-31T12:00:0%dZ".formatted(ordinal))
                .addToLabels(Labels.ROLE, "voter")
                .build())
        .build();
  }

  private static ObjectMetaBuilder annotated(String revision, String restartAt) {
    return new ObjectMetaBuilder()
        .addToAnnotations(Labels.REVISION, revision)
        .addToAnnotations(Labels.RESTART_AT, restartAt);
  }
}
