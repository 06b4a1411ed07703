package dev.quorate.artefacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosted workflows cannot run here; what can be read of them is held against what does run. */
class WorkflowTest {
  private static final String TESTS = "ci.yaml";
  private static final Pattern COMMAND = Pattern.compile("\\./mvnw (?:-\\S+ )*verify");

  private static JsonNode workflow(String file) throws IOException {
    return new YAMLMapper().readTree(Path.of(".github", "workflows", file).toFile());
  }

  private static Stream<JsonNode> steps(String file) throws IOException {
    return StreamSupport.stream(workflow(file).path("jobs").spliterator(), false)
        .flatMap(job -> StreamSupport.stream(job.path("steps").spliterator(), false));
  }

  @ParameterizedTest
  @ValueSource(strings = {TESTS, "release.yaml"})
  void everyActionIsPinnedByCommit(String file) throws IOException {
    var actions = steps(file).filter(s -> s.has("uses")).map(s -> s.path("uses").asText()).toList();
    assertThat(actions).isNotEmpty().allMatch(a -> a.matches("[\\w.-]+/[\\w.-]+@[0-9a-f]{40}"));
  }

  @Test
  void itRunsTheSameLayersAsTheLocalRun() throws IOException {
    var kind = Files.readString(Path.of("dev", "kind"));
    var hosted =
        steps(TESTS)
            .map(s -> s.path("run").asText().replace("dev/kind", kind))
            .flatMap(WorkflowTest::commands)
            .toList();
    var local =
        commands(
                Files.readString(Path.of(".ci", "run")) + Files.readString(Path.of("dev", "image")))
            .map(command -> command.replace(" -o", ""))
            .toList();
    assertThat(hosted).containsExactlyInAnyOrderElementsOf(local);
  }

  private static Stream<String> commands(String script) {
    return COMMAND.matcher(script).results().map(r -> r.group());
  }

  @ParameterizedTest
  @ValueSource(strings = {TESTS, "release.yaml"})
  void mayOnlyReadWhereNoJobSaysMore(String file) throws IOException {
    assertThat(workflow(file).path("permissions").properties())
        .extracting(e -> e.getKey() + ": " + e.getValue().asText())
        .isEqualTo(List.of("contents: read"));
  }

  @ParameterizedTest
  @ValueSource(strings = {TESTS, "release.yaml"})
  void everyJobEnds(String file) throws IOException {
    assertThat(workflow(file).path("jobs"))
        .isNotEmpty()
        .allMatch(job -> job.path("timeout-minutes").asInt() > 0);
  }
}
