package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.testing.ArgoHealth;
import dev.quorate.testing.GoldenFile;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.KubectlWait;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the status of each case with a golden file, and checks what generic Kubernetes tools
 * conclude from it.
 */
class StatusGoldenTest {
  private static final Path FOLDER = Path.of("src/test/resources/status");

  /** The file of this case has the whole status. The others have only what differs from it. */
  private static final String BASELINE = "ready";

  private static final ObjectNode READY = ComputedStatuses.of(BASELINE);

  static Stream<StatusCase> cases() {
    return StatusCases.all();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void statusMatchesTheGoldenFile(StatusCase statusCase) throws Exception {
    ObjectNode status = ComputedStatuses.of(statusCase.name());
    var shown = statusCase.name().equals(BASELINE) ? status : differencesFromBaseline(status);
    new GoldenFile(FOLDER.resolve(statusCase.name() + ".yaml"))
        .assertUpToDate(Serialization.asYaml(shown), StatusGoldenTest.class);
  }

  /** Omits equal fields, and equal items of equally long lists. A missing field becomes null. */
  private static ObjectNode differencesFromBaseline(ObjectNode status) {
    var differences = status.deepCopy();
    for (var field : READY.properties()) {
      var baseline = field.getValue();
      var value = status.get(field.getKey());
      if (baseline.equals(value)) {
        differences.remove(field.getKey());
      } else if (value == null) {
        differences.putNull(field.getKey());
      } else if (value.isArray() && value.size() == baseline.size()) {
        var items = differences.putArray(field.getKey());
        IntStream.range(0, value.size())
            .filter(i -> !value.get(i).equals(baseline.get(i)))
            .forEach(i -> items.add(value.get(i)));
      }
    }
    return differences;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void toolsDeriveTheExpectedHealth(StatusCase statusCase) {
    JsonNode resource = StatusCase.resource(statusCase.status());

    assertThat(Kstatus.of(resource)).as("kstatus").isEqualTo(statusCase.kstatus());
    assertThat(KubectlWait.forCondition("Ready", resource))
        .as("kubectl wait --for=condition=Ready")
        .isEqualTo(statusCase.kubectl());
    assertThat(ArgoHealth.of(resource)).as("Argo CD").isEqualTo(statusCase.argo());
  }

  /** A generation that the operator has not seen yet must never look complete. */
  @ParameterizedTest
  @MethodSource("cases")
  void unobservedGenerationIsInProgress(StatusCase statusCase) {
    var resource = StatusCase.resource(statusCase.status());
    var next = resource.deepCopy();
    ((ObjectNode) next.get("metadata")).put("generation", StatusCase.GENERATION + 1);

    assertThat(Kstatus.of(next)).isEqualTo(Kstatus.IN_PROGRESS);
    assertThat(KubectlWait.forCondition("Ready", next)).isEqualTo(KubectlWait.WAITS);
    assertThat(ArgoHealth.of(next)).isEqualTo(ArgoHealth.PROGRESSING);
  }

  /** Otherwise the status would be written in steady state. */
  @ParameterizedTest
  @MethodSource("cases")
  void repeatedReconciliationLeavesTheStatusUnchanged(StatusCase statusCase) {
    ZookeeperClusterStatus status = statusCase.status();

    assertThat(
            new StatusComputer()
                .compute(
                    status,
                    StatusCase.GENERATION,
                    statusCase.summary(),
                    StatusCase.NOW.plusSeconds(3600)))
        .isEqualTo(status);
    assertThat(StatusEvents.of(status, status, statusCase.summary(), List.of(), Set.of()))
        .isEmpty();
  }

  @Test
  void everyGoldenFileBelongsToACase() throws Exception {
    try (var files = Files.list(FOLDER)) {
      assertThat(files.map(f -> f.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(cases().map(c -> c.name() + ".yaml").toList());
    }
  }
}
